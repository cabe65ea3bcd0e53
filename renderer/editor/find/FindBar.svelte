<!-- The find and replace bar, with a match count. -->
<script lang="ts">
  import { SearchQuery } from '@codemirror/search';
  import { runScopeHandlers, type EditorView } from '@codemirror/view';
  import { onMount } from 'svelte';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import Icon from '../../ui/Icon.svelte';
  import type { IconName } from '../../ui/icons.ts';
  import {
    closeFind,
    findNearest,
    findNext,
    findPrevious,
    queryOf,
    replaceAll,
    replaceNext,
    setQuery,
    type ReplaceHint,
  } from './find-commands.ts';
  import { countMatches, type MatchCount } from './matches.ts';

  let { view }: { view: EditorView } = $props();
  const t = $derived({ ...i18n.messages.editor.search, ...i18n.messages.findBar });
  let query = $derived(queryOf(view.state));
  let count = $state.raw<MatchCount | null>(null);
  let isReplacing = $state(false);
  let hint = $state<ReplaceHint | null>(null);
  let timer: ReturnType<typeof setTimeout> | undefined;

  const result = $derived.by(() => {
    if (!query.valid) return query.search === '' ? '' : t.invalid;
    if (count === null) return '';
    return count.total === 0 ? t.none : t.count(count.current, `${count.total}${count.hasMore ? '+' : ''}`);
  });

  /** Counting scans the whole note, so it is debounced. */
  export function refresh(): void {
    query = queryOf(view.state);
    clearTimeout(timer);
    timer = setTimeout(() => (count = query.valid ? countMatches(view.state, query) : null), pauseMs());
  }

  const pauseMs = (): number => (view.state.doc.length < 100_000 ? 0 : 250);

  onMount(() => {
    refresh();
    return () => clearTimeout(timer);
  });

  function change(part: Partial<ConstructorParameters<typeof SearchQuery>[0]>): void {
    const { search, replace, caseSensitive, wholeWord, regexp } = query;
    // Backslashes are literal, except in a regular expression.
    const literal = !(part.regexp ?? regexp);
    const next = new SearchQuery({ search, replace, caseSensitive, wholeWord, regexp, literal, ...part });
    view.dispatch({ effects: setQuery.of(next) });
    hint = null;
    if (part.replace === undefined) findNearest(view);
  }

  function keydown(event: KeyboardEvent): void {
    const { target, key, shiftKey, isComposing } = event;
    if (isComposing) return;
    const field = key === 'Enter' && target instanceof HTMLInputElement ? target.name : null;
    const scopes = target instanceof HTMLButtonElement ? ['search-panel', 'search-button'] : ['search-panel'];
    if (field === 'replace') hint = replaceNext(view);
    else if (field !== null) (shiftKey ? findPrevious : findNext)(view);
    else if (!scopes.some((scope) => runScopeHandlers(view, event, scope))) return;
    event.preventDefault();
  }
</script>

{#snippet action(label: string, icon: IconName, run: (view: EditorView) => boolean)}
  <button type="button" class="button quiet square" aria-label={label} title={label} onclick={() => run(view)}>
    <Icon name={icon} />
  </button>
{/snippet}

{#snippet option(label: string, icon: IconName, name: 'caseSensitive' | 'wholeWord' | 'regexp')}
  <button
    type="button"
    class="button quiet square"
    aria-label={label}
    title={label}
    aria-pressed={query[name]}
    onclick={() => change({ [name]: !query[name] })}
  >
    <Icon name={icon} />
  </button>
{/snippet}

<!-- svelte-ignore a11y_no_noninteractive_element_interactions -->
<div class="find" role="search" aria-label={t.Find} data-testid="find-bar" onkeydown={keydown}>
  <label class="input">
    <Icon name="search" size={16} />
    <input
      name="search"
      aria-label={t.Find}
      placeholder={t.Find}
      autocomplete="off"
      spellcheck="false"
      value={query.search}
      oninput={(event) => change({ search: event.currentTarget.value })}
    />
    <span class="hint" role="status" data-testid="find-count">{result}</span>
  </label>
  <div>
    {@render action(t.previous, 'up', findPrevious)}
    {@render action(t.next, 'down', findNext)}
    {@render option(t['match case'], 'letterCase', 'caseSensitive')}
    {@render option(t['by word'], 'word', 'wholeWord')}
    {@render option(t.regexp, 'pattern', 'regexp')}
    <button type="button" class="button quiet" aria-expanded={isReplacing} onclick={() => (isReplacing = !isReplacing)}>
      {t.showReplace}
    </button>
    {@render action(t.close, 'close', closeFind)}
  </div>
  {#if isReplacing}
    <label class="input">
      <Icon name="pen" size={16} />
      <input
        name="replace"
        aria-label={t.Replace}
        placeholder={t.Replace}
        autocomplete="off"
        spellcheck="false"
        value={query.replace}
        oninput={(event) => change({ replace: event.currentTarget.value })}
        {@attach (field: HTMLElement) => field.focus()}
      />
    </label>
    <div class="replace">
      <button type="button" class="button" onclick={() => (hint = replaceNext(view))}>{t.replace}</button>
      <button type="button" class="button" onclick={() => (hint = replaceAll(view))}>{t['replace all']}</button>
    </div>
    {#if hint !== null && count?.total !== 0}<p class="hint left" role="status">{t[hint]}</p>{/if}
  {/if}
</div>

<style>
  .find {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 6px 8px;
    padding: 0 var(--end) 8px var(--start);
    background: var(--paper);
  }
  .find > * {
    display: flex;
    align-items: center;
  }
  label {
    gap: 8px;
    min-height: 34px;
    padding: 0 10px;
    border-radius: var(--radius-small);
    color: var(--ink-3);
  }
  label:focus-within {
    box-shadow: inset 0 0 0 2px var(--accent);
  }
  input {
    flex: 1;
    min-width: 0;
    height: 32px;
    padding: 0;
    border: 0;
    outline: 0;
    background: none;
    color: var(--ink);
  }
  input::placeholder {
    color: var(--ink-3);
  }
  .hint {
    font-variant-numeric: tabular-nums;
    white-space: nowrap;
  }
  .left {
    grid-column: 1 / -1;
    margin: 0;
    white-space: normal;
  }
  .replace {
    gap: 6px;
  }
</style>
