<!-- A row in the note list. A search result shows its match instead of the opening words. -->
<script lang="ts">
  import type { HTMLButtonAttributes } from 'svelte/elements';
  import type { NoteLine, SearchHit } from '../../../src/api/contract.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { previewBelowTitle } from '../../review/plain-preview.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { seenComments } from '../../state/notes/seen-comments.svelte.ts';
  import { sharedLabel, visitorCount } from '../../state/notes/shares-state.svelte.ts';
  import Icon from '../../ui/Icon.svelte';
  import Faces from '../../ui/people/Faces.svelte';
  import { trimToFirstMatch } from '../frame/search/split-by-matches.ts';
  import MarkedText from '../frame/search/MarkedText.svelte';

  interface Props extends HTMLButtonAttributes {
    line: NoteLine;
    /** Null if the time is unknown. */
    time: string | null;
    hit: SearchHit | null;
    hasMenu: boolean;
  }
  let { line, time, hit, hasMenu, ...attributes }: Props = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const people = $derived(app.presence.peopleIn(line.note));
  const links = $derived(app.shares.linksOf(line.note));
  const waits = $derived(app.shares.linksAwaiting(line.note).length > 0);
  const isOpen = $derived(app.panes.shows(line.note) && app.navigation.screen === 'notes');
  // Any note change updates every row, so only reparse when the title or preview differs.
  const { title, preview } = $derived(line);
  const firstWords = $derived(previewBelowTitle({ title, preview }));
</script>

<button
  id="row-{line.note}"
  type="button"
  aria-current={isOpen && line.note === app.notes.selected ? 'page' : undefined}
  data-testid="note-item"
  data-note={line.note}
  class={{
    'is-open': isOpen,
    'has-menu': hasMenu,
    'is-hit': Boolean(hit?.match),
    'is-shared': links.length > 0 || waits,
  }}
  {...attributes}
>
  <strong dir="auto">
    {#if !isOpen && app.unread.has(line)}
      <i role="img" aria-label={t.forMe.unread} title={t.forMe.unread} data-testid="unread"></i>
    {/if}<MarkedText
      text={line.title || t.notes.untitled}
      matches={hit?.line.title === line.title ? hit.titleMatches : []}
    />
  </strong>
  {#if !isOpen && app.unsent.has(line.note)}
    <b class="unsent" role="img" aria-label={t.notes.hasUnsent} title={t.notes.hasUnsent} data-testid="unsent-words">
      <Icon name="pen" size={16} />
    </b>
  {:else if !isOpen && seenComments.hasUnseen(line)}
    <b role="img" aria-label={t.comments.unseen} title={t.comments.unseen} data-testid="unseen-comments">
      <Icon name="comment" />
    </b>
  {:else if people.length > 0}
    {const names = $derived(t.presence.inNote(people.map(({ name }) => name)))}
    <b role="img" aria-label={names} title={names} data-testid="people-in-note">
      <Faces {people} size={20} most={3} />
    </b>
  {:else if time !== null}
    <time>{time}</time>
  {/if}
  {#if hit?.match}
    <span><MarkedText {...trimToFirstMatch(hit.match.context, hit.match.contextMatches)} /></span>
  {:else}
    <span>{firstWords || t.notes.noText}</span>
  {/if}
  {#if links.length > 0}
    {const visitors = $derived(visitorCount(links))}
    <small role="img" aria-label={sharedLabel(links)} title={sharedLabel(links)} data-testid="shared-note">
      {#if visitors > 0}{visitors}{/if}<Icon name="phone" size={15} />
    </small>
  {:else if waits}
    <small
      class="waits"
      role="img"
      aria-label={t.sharing.waiting.title}
      title={t.sharing.waiting.title}
      data-testid="waiting-note"
    >
      …<Icon name="phone" size={15} />
    </small>
  {/if}
</button>

<style>
  button {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    column-gap: 8px;
    width: 100%;
    padding: 6px 8px;
    border: 0;
    border-radius: var(--radius-small);
    background: none;
    text-align: start;
  }
  button:is(:hover, .has-menu) {
    --ink-3: var(--ink-2);
    background: var(--hover);
  }
  .is-open {
    box-shadow: 0 0 0 1px var(--line);
  }
  button[aria-current] {
    background: var(--raised);
    box-shadow:
      0 0 0 1px var(--hair),
      0 1px 2px rgb(0 0 0 / 4%);
  }
  button[aria-pressed='true'] {
    --ink-3: var(--ink-2);
    background: var(--accent-soft);
    box-shadow: inset 0 0 0 1px var(--paper-2);
  }
  button:focus-visible {
    outline-offset: -2px;
  }
  strong,
  span {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  strong {
    font-weight: 600;
  }
  i {
    display: inline-block;
    width: 7px;
    height: 7px;
    margin-block-end: 1px;
    margin-inline-end: 6px;
    border-radius: 50%;
    background: var(--accent);
  }
  b {
    display: flex;
    align-items: center;
    color: var(--accent);
  }
  b:not(.unsent) :global(svg) {
    fill: currentcolor;
  }
  time {
    color: var(--ink-3);
    font-size: 11.5px;
    line-height: 20px;
  }
  span {
    grid-column: 1 / -1;
    color: var(--ink-3);
    font-size: 12.5px;
  }
  .is-shared > span {
    grid-column: 1;
  }
  small {
    display: flex;
    align-items: center;
    justify-self: end;
    color: var(--accent);
    font-size: 12px;
    font-weight: 600;
  }
  small.waits {
    color: var(--warn);
  }
  /* Use single-line rows below a long tag tree, or in a short window. */
  @container note-list (max-height: 400px) {
    button:not(.is-hit) {
      grid-auto-flow: column;
    }
    button:not(.is-hit) > strong {
      font-weight: 500;
    }
    button:not(.is-hit) > span {
      display: none;
    }
  }
</style>
