<!-- Finds notes and commands from every screen. -->
<script lang="ts">
  import { tick } from 'svelte';
  import type { SearchHit } from '../../../../src/api/contract.ts';
  import { isolate } from '../../../../src/api/shared/isolation.ts';
  import { CrossGroupSearch } from '../../../state/group/cross-group-search.svelte.ts';
  import Dialog from '../../../ui/dialogs/Dialog.svelte';
  import Icon from '../../../ui/Icon.svelte';
  import { indexAfterKey } from '../../../ui/input/navigation-keys.ts';
  import { opensToSide, isShortcut, shortcutName } from '../../../ui/input/shortcuts.ts';
  import { watch } from '../../../ui/watch.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { isNoteAddress } from '../../../client/note-address.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { previewBelowTitle } from '../../../review/plain-preview.ts';
  import { isApplicable, commandForKey } from '../../commands/commands.ts';
  import { isName } from './command-words.ts';
  import { commandsFor } from './palette-commands.ts';
  import MarkedText from './MarkedText.svelte';
  import { searchChips } from './search-chips.ts';

  const app = useApp();
  const t = $derived(i18n.messages);
  const id = $props.id();
  const allHitsKey = 'Mod-Enter';
  let input: HTMLInputElement;
  let list: HTMLElement;
  let typed = $state('');

  const answer = $derived(app.search.answer);
  const prompt = $derived(app.search.isBeside ? t.panes.choose : t.search.placeholder);
  const isQuery = $derived(answer.query.trim() !== '');
  const commands = $derived(app.search.isOpen ? commandsFor(app, answer.query) : []);
  const elsewhere = new CrossGroupSearch(app.groups);
  const offersElsewhere = $derived(
    isQuery &&
      !app.search.isBeside &&
      !app.projector.isOn &&
      elsewhere.answers === null &&
      app.groups.openOthers.length > 0,
  );
  const hitsElsewhere = $derived(
    (elsewhere.answers ?? []).flatMap(({ folder, hits }) => (hits ?? []).map((hit) => ({ folder, hit }))),
  );
  /** The number of options that belong to the shown group. */
  const ownCount = $derived(answer.hits.length + commands.length);
  const count = $derived(ownCount + (offersElsewhere ? 1 : hitsElsewhere.length));
  /** The index of the selected option. The notes come first, then the commands, then the other groups. */
  let selected = $state(0);

  $effect(() => {
    if (app.search.isOpen) input.value = typed = '';
    else elsewhere.clear();
  });

  // The first hit from another group replaces the selected row that triggered the search.
  watch(
    () => hitsElsewhere,
    ({ length }) => {
      if (length > 0) void select(selected);
    },
  );

  watch(
    () => [answer, isQuery],
    () => {
      const { query, hits } = answer;
      // Scrolling makes the browser lay out the whole window.
      if (app.search.isOpen) list.scrollTop = 0;
      elsewhere.clear();
      // An exact command name ranks above notes that merely mention it.
      const isCommand = isQuery && isName(query, commands[0]?.label ?? '');
      void select(isCommand && !hits.some(({ line }) => isName(query, line.title)) ? hits.length : 0);
    },
  );

  function find(): void {
    typed = input.value;
    app.search.find(typed);
  }

  function applyChip(query: string): void {
    input.value = query;
    input.focus();
    find();
  }

  /** Some e-mail programs do not make a `raftpad://` link clickable. */
  function openPastedLink(event: ClipboardEvent): void {
    const link = event.clipboardData?.getData('text/plain') ?? '';
    if (!isNoteAddress(link)) return;
    event.preventDefault();
    app.search.close();
    app.openLink(link);
  }

  function onKey(event: KeyboardEvent): void {
    // Leave these keys to the IME during composition.
    if (event.isComposing) return;
    const next = indexAfterKey(event, selected, count, 'options');
    if (next !== undefined) void select(next);
    else if (isShortcut(event, allHitsKey)) void showAllHits();
    else if (event.key === 'Enter') void runSoon(() => selected, opensToSide(event));
    else if (event.key === 'Escape') app.search.close();
    else if (commandForKey(event) === 'new-note' && isApplicable(app, 'new-note'))
      void runSoon(() => answer.hits.length + commands.findIndex(({ id }) => id === 'new-note'));
    else return;
    event.preventDefault();
    event.stopPropagation();
  }

  async function showAllHits(): Promise<void> {
    const text = input.value.trim();
    if (text === '' || app.member.cluster === null || app.projector.isOn) return;
    app.search.close();
    app.listFilter.set({ type: 'search', text });
    app.navigation.show('notes');
    // Closing returns the focus to the page, which would hide the sidebar of a narrow window again.
    await tick();
    app.sidebar.isShown = true;
    app.listFilter.wantsFocus = true;
  }

  async function select(index: number): Promise<void> {
    selected = index;
    await tick();
    if (app.search.isOpen) list.querySelector('[aria-selected=true]')?.scrollIntoView({ block: 'nearest' });
  }

  /** The user may press Enter before the search for the last keystroke has finished. */
  async function runSoon(index: () => number, isBeside = false): Promise<void> {
    await app.search.settled();
    await tick();
    await run(index(), isBeside);
  }

  async function run(index: number, isBeside = false): Promise<void> {
    if (index >= ownCount) return await runElsewhere(index - ownCount);
    const hit = answer.hits[index];
    const command = commands[index - answer.hits.length];
    app.search.close();
    // Closing returns the focus to the element that had it. After that, the opened note can take it.
    await tick();
    if (hit === undefined) command?.run();
    else app.navigation.openNote(hit.line.note, hit.match?.place, { isBeside: isBeside || app.search.isBeside });
  }

  async function runElsewhere(position: number): Promise<void> {
    if (offersElsewhere) return elsewhere.find(answer.query);
    const found = hitsElsewhere[position];
    if (found === undefined) return;
    const { line, match } = found.hit;
    app.search.close();
    await app.closing.switchTo(found.folder, { type: 'note', note: line.note, place: [...(match?.place ?? [])] });
  }
</script>

{#snippet noteOption({ line, titleMatches, match }: SearchHit, index: number)}
  {const context = $derived(match?.context ?? previewBelowTitle(line))}
  <!-- svelte-ignore a11y_click_events_have_key_events, a11y_interactive_supports_focus -->
  <div
    class="option"
    role="option"
    id="{id}-{index}"
    aria-selected={index === selected}
    data-testid="search-hit"
    onpointermove={() => (selected = index)}
    onclick={(event) => void run(index, opensToSide(event))}
  >
    <Icon name="note" />
    <b><MarkedText text={line.title || t.notes.untitled} matches={titleMatches} /></b>
    {#if line.changedAtMs > 0}
      <time>
        {i18n.isJustNow(line.changedAtMs) ? t.window.now : i18n.shortTime(line.changedAtMs)}
      </time>
    {/if}
    {#if context !== ''}
      <span><MarkedText text={context} matches={match?.contextMatches ?? []} /></span>
    {/if}
  </div>
{/snippet}

<!-- Escape closes the dialog without a mouse. -->
<Dialog
  title={t.search.title}
  hidesTitle
  isOpen={app.search.isOpen}
  class="palette"
  data-testid="search-palette"
  onmousedown={({ target, currentTarget }) => {
    // Only clicks on the backdrop target the dialog element itself.
    if (target === currentTarget) app.search.close();
  }}
  onclose={({ currentTarget }: { currentTarget: HTMLDialogElement }) => {
    // The event is asynchronous, so the palette may have reopened.
    if (!currentTarget.open) app.search.close();
  }}
>
  <label>
    <Icon name="search" size={20} />
    <input
      bind:this={input}
      type="text"
      role="combobox"
      aria-label={prompt}
      aria-expanded="true"
      aria-autocomplete="list"
      aria-controls="{id}-list"
      aria-activedescendant={selected >= count ? undefined : `${id}-${selected}`}
      placeholder={prompt}
      maxlength="200"
      autocomplete="off"
      spellcheck="false"
      data-testid="search-input"
      oninput={(event) => {
        if (!(event instanceof InputEvent && event.isComposing)) find();
      }}
      oncompositionend={find}
      onpaste={openPastedLink}
      onkeydown={onKey}
    />
    <kbd>Esc</kbd>
  </label>
  <div class="chips" role="group" aria-label={t.days.filters}>
    {#if app.member.cluster !== null && !app.projector.isOn}
      {#each searchChips(typed, i18n.currentDay, i18n.formats.firstWeekday) as { id: chip, isOn, toggled } (chip)}
        <button
          type="button"
          class="button quiet"
          aria-pressed={isOn}
          data-testid="search-chip-{chip}"
          onclick={() => applyChip(toggled)}
        >
          {t.days.chips[chip]}
        </button>
      {/each}
    {/if}
  </div>

  <!-- The input keeps the focus, and names the selected option with `aria-activedescendant`. -->
  <!-- svelte-ignore a11y_click_events_have_key_events, a11y_interactive_supports_focus -->
  <div
    class="results"
    role="listbox"
    id="{id}-list"
    aria-label={t.search.results}
    bind:this={list}
    onmousedown={(event) => event.preventDefault()}
  >
    {#if answer.hits.length > 0}
      <div role="group" aria-labelledby="{id}-notes">
        <div class="caption" id="{id}-notes">{isQuery ? t.search.notes : t.search.recent}</div>
        {#each answer.hits as hit, index (hit.line.note)}
          {@render noteOption(hit, index)}
        {/each}
      </div>
    {:else if app.projector.isOn}
      <p class="none">{t.live.textsHidden}</p>
    {:else if isQuery}
      <p class="none">{answer.failure === null ? t.search.none(answer.query.trim()) : t.failures[answer.failure]}</p>
    {/if}
    {#if commands.length > 0}
      <div role="group" aria-labelledby="{id}-commands">
        <div class="caption" id="{id}-commands">{t.search.commands}</div>
        {#each commands as { id: command, icon, label, shortcut }, position (command)}
          {const index = $derived(answer.hits.length + position)}
          <div
            class="option"
            role="option"
            id="{id}-{index}"
            aria-selected={index === selected}
            data-testid="search-command"
            data-command={command}
            onpointermove={() => (selected = index)}
            onclick={() => void run(index)}
          >
            <Icon name={icon} /><b>{label}</b>
            {#if shortcut !== null}<kbd>{shortcut}</kbd>{/if}
          </div>
        {/each}
      </div>
    {/if}
    {#if offersElsewhere}
      <div
        class="option"
        role="option"
        id="{id}-{ownCount}"
        aria-selected={selected === ownCount}
        data-testid="search-elsewhere"
        onpointermove={() => (selected = ownCount)}
        onclick={() => void run(ownCount)}
      >
        <Icon name="search" /><b>{t.groups.search}</b>
      </div>
    {/if}
    {#each elsewhere.answers ?? [] as { folder, hits, failure } (folder)}
      {const first = $derived(ownCount + hitsElsewhere.findIndex((each) => each.folder === folder))}
      {const outcome = $derived(
        failure !== null ? t.failures[failure] : hits === null ? t.groups.searching : t.groups.nothingFound,
      )}
      <div role="group" aria-labelledby="{id}-{folder}" data-testid="hits-elsewhere">
        <div class="caption" id="{id}-{folder}">
          {isolate(app.groups.nameOf(folder))}{hits?.length ? '' : ` · ${outcome}`}
        </div>
        {#each hits ?? [] as hit, position (hit.line.note)}
          {@render noteOption(hit, first + position)}
        {/each}
      </div>
    {/each}
  </div>

  <footer>
    <span><kbd>↑ ↓</kbd>{t.search.choose}</span>
    <span><kbd>Enter</kbd>{t.search.open}</span>
    {#if isQuery && answer.hits.length > 0}
      <button type="button" class="link" data-testid="all-hits" onclick={() => void showAllHits()}>
        <kbd>{shortcutName(allHitsKey)}</kbd>{t.list.allHits}
      </button>
    {:else}
      <span class="operators">{t.list.operators}</span>
    {/if}
    <span class="visually-hidden" role="status">
      {isQuery ? t.search.found(answer.hits.length + hitsElsewhere.length) : ''}
    </span>
  </footer>
</Dialog>

<style>
  :global(.palette) {
    width: min(620px, calc(100vw - 48px));
    max-width: none;
    max-height: min(560px, calc(100vh - 100px));
    margin-top: 76px;
    padding: 0;
    overflow: hidden;
  }
  :global(.palette[open]) {
    display: grid;
    grid-template-rows: auto auto minmax(0, 1fr) auto;
    animation: appear 0.14s;
  }
  :global(.palette::backdrop) {
    background: rgb(31 30 26 / 22%);
  }
  @media (prefers-color-scheme: dark) {
    :global(.palette::backdrop) {
      background: rgb(0 0 0 / 48%);
    }
  }
  @keyframes appear {
    from {
      opacity: 0;
    }
  }
  label {
    display: flex;
    align-items: center;
    gap: 12px;
    height: 58px;
    padding: 0 18px;
    border-bottom: 1px solid var(--hair);
    color: var(--ink-3);
  }
  input {
    flex: 1;
    min-width: 0;
    border: 0;
    outline: 0;
    background: none;
    color: var(--ink);
    font-size: 18px;
    letter-spacing: -0.01em;
  }
  input::placeholder {
    color: var(--ink-3);
    opacity: 1;
  }
  .chips {
    display: flex;
    flex-wrap: wrap;
    gap: 4px 6px;
    padding: 8px 14px 0;
  }
  .chips > button {
    border-radius: 16px;
    box-shadow: inset 0 0 0 1px var(--line);
    font-size: 12.5px;
  }
  .chips > [aria-pressed='true'] {
    background: var(--accent-soft);
    box-shadow: none;
    color: var(--accent);
  }
  .results {
    overflow-y: auto;
    padding: 4px 8px 8px;
  }
  .caption {
    padding: 10px 10px 4px;
    font-size: 11.5px;
  }
  .none {
    padding: 14px 10px 6px;
    color: var(--ink-2);
    overflow-wrap: anywhere;
  }
  .option {
    display: grid;
    grid-template-columns: 20px minmax(0, 1fr) auto;
    align-items: center;
    column-gap: 12px;
    min-height: 36px;
    padding: 8px 10px;
    border-radius: 9px;
    color: var(--ink-3);
    cursor: pointer;
  }
  .option > b {
    color: var(--ink);
    font-weight: 600;
  }
  .option > time {
    font-size: 11.5px;
  }
  .option > span {
    grid-column: 2 / -1;
    font-size: 12.5px;
  }
  .option > :is(b, span) {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .option[aria-selected='true'] {
    background: var(--accent-soft);
    color: var(--ink-2);
  }
  .option[aria-selected='true'] > :global(svg) {
    color: var(--accent);
  }
  footer {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0 16px;
    min-height: 38px;
    padding: 2px 18px;
    border-top: 1px solid var(--hair);
    color: var(--ink-3);
    font-size: 11.5px;
  }
  footer > :is(.link, .operators) {
    margin-inline-start: auto;
    white-space: pre;
    text-decoration: none;
  }
  footer kbd {
    margin-inline-end: 5px;
  }
</style>
