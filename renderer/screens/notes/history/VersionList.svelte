<!-- A note's versions, grouped by day. The list is a single Tab stop, with arrow key navigation. -->
<script lang="ts">
  import type { VersionLine } from '../../../../src/api/contract.ts';
  import { indexAfterKey } from '../../../ui/input/navigation-keys.ts';
  import Face from '../../../ui/people/Face.svelte';
  import { VirtualList } from '../../../ui/virtual-list.svelte.ts';
  import PersonName from '../../../ui/people/PersonName.svelte';
  import { watch } from '../../../ui/watch.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { authorName, authorWithHost } from '../../../review/author-name.ts';
  import { plainPreview } from '../../../review/plain-preview.ts';
  import type { HistoryState } from './history-state.svelte.ts';
  import { authorNames, distinctAuthors, describeChange, describeDecision } from './version-words.ts';

  interface Props {
    history: HistoryState;
    versions: readonly VersionLine[];
    /** Whether to mark uncommitted versions. False during the normal, brief wait for a commit. */
    marksWaiting: boolean;
  }
  let { history, versions, marksWaiting }: Props = $props();

  const app = useApp();
  const t = $derived(i18n.messages);
  const position = $derived(history.position);
  const virtual = new VirtualList({
    items: () => versions,
    keyOf: ({ index }) => String(index),
    estimatedRowPx: 72,
    alwaysRendered: () => [position],
  });

  watch(
    () => position,
    (selected) => virtual.reveal(selected),
  );

  const dayOf = ({ atMs }: VersionLine): string => (atMs === 0 ? t.history.unknownTime : i18n.day(atMs));

  async function keydown(event: KeyboardEvent, place: number): Promise<void> {
    const next = indexAfterKey(event, place, versions.length, 'list') ?? -1;
    const version = versions[next];
    if (version === undefined) return;
    event.preventDefault();
    history.select(version);
    (await virtual.reveal(next))?.querySelector('button')?.focus();
  }
</script>

<ol>
  {#each virtual.rows as { item: version, index: place, attributes } (version.index)}
    {const { authors, atMs, what } = $derived(version)}
    {const newer = $derived(versions[place - 1])}
    <li aria-posinset={place + 1} aria-setsize={versions.length} {...attributes}>
      {#if newer === undefined || dayOf(newer) !== dayOf(version)}<h3>{dayOf(version)}</h3>{/if}
      <button
        type="button"
        data-testid="version"
        aria-current={place === position ? 'true' : undefined}
        tabindex={place === Math.max(0, position) ? 0 : -1}
        onclick={() => history.select(version)}
        onkeydown={(event) => void keydown(event, place)}
      >
        <span class="faces">
          {#each distinctAuthors(authors).slice(0, 2) as author, i (i)}
            <Face
              name={authorName(author)}
              isVisitor={author.visitor !== undefined}
              color={app.member.colorOf(author.member, author.name)}
              initials={app.member.initialsOf(author.member, author.name)}
              size={22}
            />
          {/each}
        </span>
        <b title={i18n.fullList(authors.map(authorWithHost))}><PersonName name={authorNames(version, app.member)} /></b>
        {#if atMs > 0}<time>{i18n.isJustNow(atMs) ? t.window.now : i18n.timeOfDay(atMs)}</time>{/if}
        <small>
          {#if marksWaiting && version.waiting}{t.history.waitingVersion}{/if}
          {#if what.type === 'changed'}
            {describeDecision(what)}
            {#if what.sameText}
              {#if what.closed === undefined}{t.comments.closed.inHistory.sameText}{/if}
            {:else}
              {#if what.heading !== ''}{t.history.below(plainPreview(what.heading))}{/if}
              {#if what.removed.lines > 0}<del>−&nbsp;{describeChange(what.removed)}</del>{/if}
              {#if what.added.lines > 0}<ins>+&nbsp;{describeChange(what.added)}</ins>{/if}
              {#if what.added.lines + what.removed.lines === 0}{t.history.spacing}{/if}
              {#if what.otherPlaces > 0}{t.history.otherPlaces(what.otherPlaces)}{/if}
            {/if}
          {:else}
            {t.history[what.type]}
          {/if}
        </small>
      </button>
    </li>
  {/each}
</ol>

<style>
  h3 {
    padding: 10px 8px 4px;
    color: var(--ink-3);
    font-size: 11.5px;
    font-weight: 600;
  }
  h3::first-letter {
    text-transform: uppercase;
  }
  li button {
    display: grid;
    grid-template-columns: 24px minmax(0, 1fr) auto;
    gap: 2px 10px;
    width: 100%;
    padding: 8px;
    border: 0;
    border-radius: var(--radius-small);
    outline-offset: -2px;
    background: none;
    font-size: 13px;
    text-align: start;
    overflow-wrap: anywhere;
  }
  li button:hover {
    background: var(--hover);
  }
  li button[aria-current] {
    --ink-3: var(--ink-2);
    background: var(--accent-soft);
  }
  .faces {
    display: grid;
    grid-auto-rows: 18px;
    grid-row: span 2;
  }
  b {
    font-weight: 600;
  }
  time {
    color: var(--ink-3);
    font-size: 11.5px;
    line-height: 20px;
  }
  small {
    display: -webkit-box;
    grid-column: 2 / -1;
    overflow: hidden;
    color: var(--ink-3);
    font-size: 12.5px;
    -webkit-box-orient: vertical;
    -webkit-line-clamp: 2;
    line-clamp: 2;
  }
  ins {
    color: var(--accent);
    text-decoration: none;
  }
  del {
    color: var(--danger);
    text-decoration: none;
  }
  /* Below the text, the list is wide but short, so each version takes one line. */
  :global(.note-pane.narrow) h3 {
    padding-block: 0 2px;
  }
  :global(.note-pane.narrow) li button {
    grid-template-columns: auto fit-content(35%) minmax(0, 1fr) auto;
    align-items: center;
    padding-block: 5px;
  }
  :global(.note-pane.narrow) .faces {
    display: flex;
    grid-row: 1;
  }
  :global(.note-pane.narrow) small {
    grid-area: 1 / 3;
    -webkit-line-clamp: 1;
    line-clamp: 1;
  }
</style>
