<!-- The searchable note list, for links that share a tag or all notes. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { on } from 'svelte/events';
  import type { SearchHit } from '../../src/api/contract.ts';
  import { i18n } from '../i18n/i18n.svelte.ts';
  import { plainPreview } from '../review/plain-preview.ts';
  import MarkedText from '../screens/frame/search/MarkedText.svelte';
  import Icon from '../ui/Icon.svelte';
  import { gridKeys } from '../ui/input/grid-keys.ts';
  import { leadsToResults } from '../ui/input/list-keys.ts';
  import Faces from '../ui/people/Faces.svelte';
  import { VirtualList } from '../ui/virtual-list.svelte.ts';
  import TopBar from './frame/TopBar.svelte';
  import type { VisitState } from './state/visit-state.svelte.ts';

  let { visit }: { visit: VisitState } = $props();

  const t = $derived(i18n.messages);
  const scope = $derived(visit.link.welcome?.scope);
  const answer = $derived(visit.search.answer.query.trim() === '' ? null : visit.search.answer);
  const rows = $derived(answer?.hits.flatMap(asItIsNow) ?? listed());
  const virtual = new VirtualList({ items: () => rows, keyOf: ({ line }) => line.note, estimatedRowPx: 70 });
  let list = $state.raw<HTMLElement | null>(null);
  let scroller: HTMLElement;

  onMount(() => {
    if (visit.listPosition !== null) void virtual.restore(scroller, visit.listPosition);
    return on(window, 'popstate', rememberPosition, { capture: true });
  });

  /** Call this before a note replaces the list, which can't be measured afterwards. */
  function rememberPosition(): void {
    visit.listPosition = virtual.positionIn(scroller);
  }

  function open({ line, match }: SearchHit): void {
    rememberPosition();
    visit.show(line.note, match?.place);
  }

  /** A result keeps its place, but its note may have been renamed, paused or unshared since the search. */
  function asItIsNow(hit: SearchHit): SearchHit | [] {
    const line = visit.notes.find(hit.line.note);
    if (line === null) return [];
    return { ...hit, line, titleMatches: line.title === hit.line.title ? hit.titleMatches : [] };
  }

  function listed(): SearchHit[] {
    const lines = [...(visit.notes.notes ?? [])].sort((a, b) => Number(b.pinned) - Number(a.pinned));
    return lines.map((line) => ({ line, titleMatches: [], match: null }));
  }
</script>

<TopBar {visit}>
  <p class="host one-line">{t.visitorPage.sharedBy(visit.link.welcome?.hostName ?? '')}</p>
</TopBar>

<div class="list" data-testid="shared-notes" bind:this={scroller}>
  <h1 class="title" dir="auto">{scope?.type === 'tag' ? `#${scope.tag}` : t.visitorPage.allNotes}</h1>
  <label class="search">
    <Icon name="search" />
    <input
      class="input"
      type="search"
      maxlength="200"
      aria-label={t.visitorPage.search}
      placeholder={t.visitorPage.search}
      data-testid="search"
      bind:value={visit.query}
      {@attach leadsToResults(() => list)}
    />
  </label>
  <ul bind:this={list} {@attach gridKeys}>
    {#each virtual.rows as { item, index, attributes } (item.line.note)}
      {const { line, titleMatches, match } = $derived(item)}
      <li aria-posinset={index + 1} aria-setsize={rows.length} {...attributes}>
        <button type="button" data-testid="note-item" onclick={() => open(item)}>
          <span class="first">
            {#if line.pinned}<Icon name="pin" size={15} />{/if}
            <b class="one-line" dir="auto">
              <MarkedText text={line.title || t.notes.untitled} matches={titleMatches} />
            </b>
            <Faces people={visit.presence.peopleIn(line.note)} size={20} most={3} />
            {#if line.changedAtMs > 0}<small>{i18n.shortTime(line.changedAtMs)}</small>{/if}
          </span>
          <span class="preview one-line" dir="auto">
            {#if line.paused}
              {t.visitorPage.paused.preview}
            {:else if match === null}
              {plainPreview(line.preview) || t.notes.noText}
            {:else}
              <MarkedText text={match.context} matches={match.contextMatches} />
            {/if}
          </span>
          {#if visit.unsent.isHeldIn(line)}
            <span class="unsent" data-testid="unsent-mark">
              <Icon name="warning" size={15} />{t.visitorPage.unsent.title}
            </span>
          {/if}
        </button>
      </li>
    {/each}
  </ul>
  <p class="none" role="status">
    {#if answer !== null && answer.failure !== null}
      {answer.failure === 'disconnected' ? t.visitorPage.saved.notConnected : t.failures[answer.failure]}
    {:else if rows.length === 0}
      {answer === null ? t.visitorPage.noNotes : t.search.none(answer.query)}
    {/if}
  </p>
</div>

<style>
  .host {
    flex: 1;
    padding-inline-start: 14px;
    color: var(--ink-3);
    font-size: 13px;
  }
  .list {
    display: grid;
    grid-template-columns: minmax(0, 680px);
    align-content: start;
    justify-content: center;
    gap: 14px;
    padding: 20px;
    overflow-y: auto;
  }
  .search {
    position: relative;
    color: var(--ink-3);
  }
  .search > :global(svg) {
    position: absolute;
    inset: 13px;
  }
  input {
    padding-inline-start: 40px;
  }
  li + li {
    border-top: 1px solid var(--hair);
  }
  li > button {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    width: 100%;
    padding: 12px 0;
    border: 0;
    background: none;
    text-align: start;
  }
  .first {
    display: flex;
    align-items: center;
    gap: 6px;
    color: var(--ink-3);
  }
  b {
    flex: 1;
    color: var(--ink);
    font-size: 16px;
    font-weight: 600;
  }
  small {
    font-size: 12.5px;
    white-space: nowrap;
  }
  .unsent {
    display: flex;
    align-items: center;
    gap: 6px;
    color: var(--warn);
    font-size: 13px;
    font-weight: 600;
  }
  .preview,
  .none {
    color: var(--ink-2);
    font-size: 14px;
    overflow-wrap: anywhere;
  }
</style>
