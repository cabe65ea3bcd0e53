<!-- The pinned notes, and then the others by day. The arrow keys open the note above or below. -->
<script lang="ts">
  import { tick, untrack } from 'svelte';
  import { isShortcut } from '../../../ui/input/shortcuts.ts';
  import Spinner from '../../../ui/feedback/Spinner.svelte';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { groupNotes, type NoteGroup } from '../../../state/notes/note-list.ts';
  import { seenComments } from '../../../state/notes/seen-comments.svelte.ts';
  import Icon from '../../../ui/Icon.svelte';
  import { plainPreview } from '../../notes/plain-preview.ts';
  import TagBar from '../../notes/organizing/TagBar.svelte';
  import PeopleDots from '../../notes/presence/PeopleDots.svelte';
  import NoteMenu from './NoteMenu.svelte';

  const app = useApp();
  const t = $derived(i18n.messages);
  const filter = $derived(app.tagFilter.active);
  const source = $derived(filter?.query ?? app.notes);
  const notes = $derived.by(() => {
    if (filter === null) return app.notes.notes;
    if (filter.query.answer === null) return null;
    const tagged = new Set(filter.query.answer.notes);
    return app.notes.notes?.filter(({ note }) => tagged.has(note)) ?? null;
  });
  const failure = $derived(app.notes.creating.failure);
  let list = $state.raw<HTMLElement | null>(null);

  /** Fills the highest screens. More rows follow on scrolling, so that thousands of notes do not delay the start. */
  const firstRows = 100;
  let rowCount = $state(firstRows);
  const groups = $derived(groupNotes(notes ?? [], Date.now(), rowCount));

  let menu = $state.raw<{ note: string; owner: HTMLElement; x: number; y: number } | null>(null);

  /** Changes when the person opens a note, or moves it by editing or pinning it. The edits of others never scroll the list. */
  const openRow = $derived.by((): string | null => {
    const line = notes?.find(({ note }) => note === app.notes.selected);
    return line === undefined ? null : `${line.note} ${line.pinned} ${filter?.tag ?? ''}`;
  });
  const isNewest = $derived(notes?.[0]?.note === app.notes.selected && notes[0].changedByMember === app.member.self);

  $effect(() => {
    if (openRow !== null) void untrack(showOpenNote);
  });
  $effect(() => {
    if (isNewest) void untrack(showOpenNote);
  });

  async function showOpenNote(): Promise<void> {
    const rows = groupNotes(notes ?? [], Date.now(), Infinity).flatMap((group) => group.rows);
    const index = rows.findIndex(({ line }) => line.note === app.notes.selected);
    if (index >= rowCount) rowCount = index + firstRows;
    await tick();
    list?.querySelectorAll('[data-note]')[index]?.scrollIntoView({ block: 'nearest' });
  }

  function scrolled(): void {
    if (list === null) return;
    const isNearEnd = list.scrollHeight - list.scrollTop < 2 * list.clientHeight;
    if (list.scrollTop === 0) rowCount = firstRows;
    else if (isNearEnd && rowCount < (notes?.length ?? 0)) rowCount += 3 * firstRows;
  }

  function headingOf(day: NoteGroup['day']): string {
    if (day === 'pinned') return t.organizing.pinned;
    return day === 'unknown' ? t.organizing.unknownDay : i18n.day(day);
  }

  function timeOf(atMs: number, day: NoteGroup['day']): string {
    if (i18n.isJustNow(atMs)) return t.window.now;
    return day === 'pinned' ? i18n.shortTime(atMs) : i18n.timeOfDay(atMs);
  }

  function keydown(event: KeyboardEvent & { currentTarget: HTMLElement }, note: string): void {
    if (event.key === 'ContextMenu' || isShortcut(event, 'Shift-F10')) {
      event.preventDefault();
      const { left, bottom } = event.currentTarget.getBoundingClientRect();
      menu = { note, owner: event.currentTarget, x: left + 24, y: bottom - 8 };
    }
    const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
    if (step === undefined || list === null) return;
    event.preventDefault();
    const items = [...list.querySelectorAll<HTMLElement>('[data-note]')];
    const next = items[items.findIndex((item) => item === document.activeElement) + step];
    next?.focus();
    if (next?.dataset['note'] !== undefined) app.showNote(next.dataset['note']);
  }
</script>

<section aria-label={t.notes.list} bind:this={list} onscroll={scrolled}>
  {#if filter !== null || groups.length > 0}<TagBar />{/if}
  {#if failure !== null}<p class="message error" role="alert">{t.failures[failure]}</p>{/if}
  {#if notes === null && source.failure !== null}
    <div class="message" role="alert">
      <p class="error">{t.failures[source.failure]}</p>
      <button type="button" class="button" onclick={() => void source.load()}>{t.app.tryAgain}</button>
    </div>
  {:else if notes === null}
    <div class="message"><Spinner label={t.app.loadingShort} /></div>
  {:else}
    {#each groups as { day, rows } (day)}
      <h2>{headingOf(day)}</h2>
      <ul>
        {#each rows as { line, atMs } (line.note)}
          {@const people = app.presence.peopleIn(line.note)}
          {@const isOpen = line.note === app.notes.selected && app.screen === 'notes'}
          <li>
            <button
              type="button"
              aria-current={isOpen ? 'page' : undefined}
              data-testid="note-item"
              data-note={line.note}
              class:has-menu={menu?.note === line.note}
              onkeydown={(event) => keydown(event, line.note)}
              oncontextmenu={(event) => {
                event.preventDefault();
                menu = { note: line.note, owner: event.currentTarget, x: event.clientX, y: event.clientY };
              }}
              onclick={({ detail }) => {
                app.showNote(line.note);
                // By keyboard, the next input belongs to the text.
                if (detail === 0) app.openNotes.reveal(line.note);
              }}
            >
              <strong dir="auto">{line.title === '' ? t.notes.untitled : line.title}</strong>
              {#if !isOpen && seenComments.hasUnseen(line)}
                <b role="img" aria-label={t.comments.unseen} title={t.comments.unseen} data-testid="unseen-comments"
                  ><Icon name="comment" /></b
                >
              {:else if people.length > 0}
                <PeopleDots {people} />
              {:else if atMs > 0}
                <time>{timeOf(atMs, day)}</time>
              {/if}
              <span>{plainPreview(line.preview) || t.notes.noText}</span>
            </button>
          </li>
        {/each}
      </ul>
    {:else}
      <p class="message hint" data-testid="notes-empty">
        {filter === null ? t.notes.empty : t.organizing.noneTagged(filter.tag)}
      </p>
    {/each}
  {/if}
</section>

{#if menu !== null}{#key menu}<NoteMenu {...menu} onclose={() => (menu = null)} />{/key}{/if}

<style>
  section {
    overflow-y: auto;
    scroll-padding-block: 36px 8px;
    padding: 2px 8px 16px;
  }
  h2 {
    padding: 12px 8px 4px;
    color: var(--ink-3);
    font-size: 11.5px;
    font-weight: 600;
  }
  h2::first-letter {
    text-transform: uppercase;
  }
  ul {
    clear: both;
  }
  .message {
    display: grid;
    gap: 8px;
    justify-items: start;
    padding: 12px 8px;
    overflow-wrap: anywhere;
  }
  ul button {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    column-gap: 8px;
    width: 100%;
    padding: 7px 8px 8px;
    border: 0;
    border-radius: var(--radius-small);
    background: none;
    text-align: start;
    /* The browser skips the layout of notes outside the visible part, so thousands of notes stay fast. */
    content-visibility: auto;
    contain-intrinsic-size: auto 54px;
  }
  ul button:is(:hover, .has-menu) {
    --ink-3: var(--ink-2);
    background: var(--hover);
  }
  ul button[aria-current] {
    background: var(--raised);
    box-shadow:
      0 0 0 1px var(--hair),
      0 1px 2px rgb(0 0 0 / 4%);
  }
  ul button:focus-visible {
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
  b {
    color: var(--accent);
  }
  b :global(svg) {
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
</style>
