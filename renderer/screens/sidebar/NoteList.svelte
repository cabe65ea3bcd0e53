<!-- The notes under their headings. The list is one Tab stop: the arrow keys open the note above or below, and Shift or Ctrl select. -->
<script lang="ts">
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { isOwnChange } from '../../state/notes/own-change.ts';
  import type { NoteGroup } from '../../state/notes/note-list.ts';
  import Spinner from '../../ui/feedback/Spinner.svelte';
  import { trackPointerIntent } from '../../ui/input/track-pointer-intent.ts';
  import { rowAfterKey } from '../../ui/input/list-keys.ts';
  import { opensToSide, hasModKey, isShortcut } from '../../ui/input/shortcuts.ts';
  import { menuPositionOf, type MenuPosition } from '../../ui/menus/menu-keys.ts';
  import { VirtualList } from '../../ui/virtual-list.svelte.ts';
  import { watch } from '../../ui/watch.svelte.ts';
  import { command } from '../commands/commands.ts';
  import { beginDrag } from './dragging.ts';
  import ListBar from './ListBar.svelte';
  import NoteMenu from './NoteMenu.svelte';
  import NoteRow from './NoteRow.svelte';
  import OnlyHereSummary from './OnlyHereSummary.svelte';
  import SelectionBar from './SelectionBar.svelte';

  const app = useApp();
  const { list: shown } = app;
  const t = $derived(i18n.messages);
  const filter = $derived(app.listFilter.active);
  const source = $derived(filter?.query ?? app.notes);
  const notes = $derived(shown.lines);
  const failure = $derived(app.notes.creating.failure);
  const isChoosing = $derived(shown.chosenNotes.length > 0);
  let list = $state.raw<HTMLElement | null>(null);

  let menu = $state.raw<(MenuPosition & { notes: readonly string[] }) | null>(null);
  let awaitsResults = $state(false);
  let focused = $state<string | null>(null);
  const tabStop = $derived.by(() => {
    const listed = shown.listed();
    return [focused, app.notes.selected].find((note) => note !== null && listed.includes(note)) ?? listed[0];
  });

  /** Each heading with the range of its rows in the whole list. */
  const groups = $derived.by(() => {
    let end = 0;
    return shown.groups.map(({ heading, rows }) => ({ heading, start: end, end: (end += rows.length) }));
  });
  const allRows = $derived(shown.groups.flatMap(({ rows }) => rows));
  const virtual = new VirtualList({
    items: () => allRows,
    keyOf: ({ line }) => line.note,
    estimatedRowPx: 51,
    alwaysRendered: () => [shown.listed().indexOf(tabStop ?? ''), ...groups.map(({ start }) => start)],
  });

  const openLine = $derived(shown.find(app.notes.selected ?? ''));
  /** Changes when the user opens a note, or moves it by editing or pinning it. The edits of others never scroll the list. */
  const openRow = $derived(
    openLine === undefined
      ? null
      : JSON.stringify([openLine.note, openLine.pinned, filter?.scope, shown.order, app.sidebar.isWide]),
  );
  /** The list only follows changes that are made here. */
  const thisLaptop = { isOwn: (member: string): boolean => member === app.member.self };
  /** When the list is sorted by title, renaming a note moves it. */
  const ownTitle = $derived.by((): string | null => {
    const line = shown.order === 'title' ? app.notes.find(app.notes.selected ?? '') : null;
    return line !== null && isOwnChange(line, thisLaptop) ? line.title : null;
  });
  const isNewest = $derived(
    openLine !== undefined && openLine.note === notes?.[0]?.note && isOwnChange(openLine, thisLaptop),
  );

  watch(
    () => filter,
    () => list?.scrollTo({ top: 0 }),
  );
  watch(
    () => [filter, app.notes.selected],
    () => shown.chosen.set([]),
  );
  watch(() => openRow !== null, followOpenNote);
  watch(() => isNewest, followOpenNote);
  watch(() => ownTitle !== null, followOpenNote);

  function followOpenNote(hasMoved: boolean): void {
    if (hasMoved) void reveal(app.notes.selected);
  }

  // The list holds the focus while the results load, so that no key meant for them reaches the editor.
  $effect(() => {
    if (!app.listFilter.wantsFocus) return;
    app.listFilter.wantsFocus = false;
    list?.focus();
    awaitsResults = true;
  });
  watch(
    () => awaitsResults && notes !== null,
    async (haveArrived) => {
      if (!haveArrived) return;
      awaitsResults = false;
      if (document.activeElement === list) (await reveal(shown.listed()[0] ?? null))?.focus();
    },
  );

  /** Scrolls to a note, and returns its button. */
  async function reveal(note: string | null): Promise<HTMLElement | null | undefined> {
    const row = await virtual.reveal(shown.listed().indexOf(note ?? ''));
    return row?.querySelector('button');
  }

  function textOf(heading: NoteGroup['heading']): string {
    if (heading === 'today') return i18n.day(Date.now());
    if (heading === 'hits') return t.search.found(notes?.length ?? 0);
    return { pinned: t.organizing.pinned, earlier: t.organizing.earlier, titles: t.list.byTitle }[heading];
  }

  function timeOf(atMs: number): string | null {
    if (atMs === 0) return null;
    return i18n.isJustNow(atMs) ? t.window.now : i18n.shortTime(atMs);
  }

  function emptyText(): string | null {
    if (filter === null) return t.notes.empty;
    if (filter.scope.type === 'search') return t.search.none(filter.scope.text);
    if (filter.scope.type === 'only-here') return null;
    return filter.scope.tag === null ? t.tags.allTagged : t.organizing.noneTagged(filter.scope.tag);
  }

  /** A menu or a drag that begins on a selected note applies to the whole selection. */
  const meant = (note: string): readonly string[] => (shown.chosen.has(note) ? shown.chosenNotes : [note]);

  const hitIn = (note: string): readonly [number, number] | undefined => filter?.query.answer?.get(note)?.match?.place;
  const openBeside = (note: string): void => app.navigation.openNote(note, hitIn(note), { isBeside: true });

  function click(event: MouseEvent, note: string): void {
    if (opensToSide(event)) return openBeside(note);
    if (event.shiftKey) return shown.chosen.extendTo(note, app.notes.selected, shown.listed());
    if (hasModKey(event)) return shown.chosen.toggle(note, app.notes.selected);
    shown.chosen.set([]);
    const place = hitIn(note);
    // When activated with the keyboard, move focus to the editor.
    if (place !== undefined || event.detail === 0) app.navigation.openNote(note, place);
    else app.navigation.showNote(note);
  }

  function keydown(event: KeyboardEvent & { currentTarget: HTMLElement }, note: string): void {
    const place = menuPositionOf(event);
    const listed = shown.listed();
    const next = rowAfterKey(event, listed, note);
    if (place !== null) menu = { ...place, notes: meant(note) };
    else if (event.key === 'Enter' && opensToSide(event)) openBeside(note);
    else if (isShortcut(event, 'Mod-a')) shown.chosen.set(listed);
    else if (event.key === ' ' && (isChoosing || hasModKey(event))) shown.chosen.toggle(note, null);
    else if (event.key === 'Escape' && isChoosing) shown.chosen.set([]);
    else if (next !== undefined) void moveTo(next, note, event);
    else return;
    event.preventDefault();
  }

  /** With Ctrl, only the focus moves. */
  async function moveTo(note: string, from: string, event: KeyboardEvent): Promise<void> {
    if (event.shiftKey) shown.chosen.extendTo(note, from, shown.listed());
    else if (!hasModKey(event)) {
      shown.chosen.set([]);
      // Otherwise, moving on to the next row would replace the other pane's note.
      if (note !== app.panes.other?.note) app.navigation.showNote(note);
    }
    (await reveal(note))?.focus();
  }

  /** Stops the button from treating the release of Space as a click. */
  function keyup(event: KeyboardEvent): void {
    if (event.key === ' ' && (isChoosing || hasModKey(event))) event.preventDefault();
  }
</script>

<div class="room">
  <section
    aria-label={t.notes.list}
    tabindex="-1"
    bind:this={list}
    {@attach trackPointerIntent((isAiming) => shown.hold(isAiming))}
  >
    {#if filter !== null || groups.length > 0}<ListBar />{/if}
    {#if failure !== null}<p class="message error" role="alert">{t.failures[failure]}</p>{/if}
    {#if notes === null && source.failure !== null}
      <div class="message" role="alert">
        <p class="error">{t.failures[source.failure]}</p>
        <button type="button" class="button" onclick={() => void source.load()}>{t.app.tryAgain}</button>
      </div>
    {:else if notes === null}
      <div class="message"><Spinner label={t.app.loadingShort} /></div>
    {:else}
      {#each groups as { heading, start, end } (heading)}
        {const rows = $derived(virtual.rows.filter(({ index }) => index >= start && index < end))}
        <h2>{textOf(heading)}</h2>
        <ul>
          {#each rows as { item, index, attributes } (item.line.note)}
            {const { line, atMs } = $derived(shown.upToDate(item))}
            {const { note } = $derived(line)}
            <li aria-posinset={index - start + 1} aria-setsize={end - start} {...attributes}>
              <NoteRow
                {line}
                time={timeOf(atMs)}
                hit={filter?.query.answer?.get(note) ?? null}
                hasMenu={menu?.notes[0] === note}
                tabindex={note === tabStop ? 0 : -1}
                aria-pressed={isChoosing ? shown.chosen.has(note) : undefined}
                draggable="true"
                ondragstart={(event: DragEvent) => beginDrag(event, 'notes', meant(note))}
                onfocus={() => (focused = note)}
                onblur={() => (focused = isChoosing ? note : null)}
                onkeydown={(event: KeyboardEvent & { currentTarget: HTMLElement }) => keydown(event, note)}
                onkeyup={keyup}
                oncontextmenu={(event: MouseEvent & { currentTarget: HTMLElement }) => {
                  event.preventDefault();
                  menu = { notes: meant(note), x: event.clientX, y: event.clientY };
                }}
                onclick={(event: MouseEvent) => click(event, note)}
              />
            </li>
          {/each}
        </ul>
      {:else}
        {#if emptyText() !== null}
          <div class="message">
            <p class="hint" data-testid="notes-empty">{emptyText()}</p>
            {#if filter === null}
              {const { label, run } = $derived(command(app, 'from-template'))}
              <button type="button" class="link" data-testid="from-template" onclick={run}>{label}</button>
            {/if}
          </div>
        {/if}
      {/each}
      {#if filter?.scope.type === 'only-here'}<OnlyHereSummary isListEmpty={groups.length === 0} />{/if}
    {/if}
  </section>
  {#if isChoosing}<SelectionBar onclose={async () => (await reveal(tabStop ?? null))?.focus()} />{/if}
</div>
{#if menu !== null}
  {#key menu}<NoteMenu {...menu} onclose={() => (menu = null)} />{/key}
{/if}

<style>
  /* The container's height determines the row layout. It includes the selection bar, so that selecting moves no rows. */
  .room {
    container: note-list / size;
    display: flex;
    flex: 1 1 0;
    flex-direction: column;
  }
  section {
    flex: 1 1 0;
    overflow-y: auto;
    scroll-padding-block: 36px 8px;
    padding: 2px 8px 16px;
    outline: 0;
  }
  h2 {
    padding: 9px 8px 3px;
    color: var(--ink-3);
    font-size: 11.5px;
    font-weight: 600;
  }
  h2::first-letter {
    text-transform: uppercase;
  }
  ul {
    display: flow-root;
    clear: both;
  }
  .message {
    display: grid;
    gap: 8px;
    justify-items: start;
    padding: 12px 8px;
    overflow-wrap: anywhere;
  }
</style>
