<!-- Shows tags as folders under "All notes". The tree is a single Tab stop, and is hidden if there are no tags. -->
<script lang="ts">
  import { tick, untrack } from 'svelte';
  import type { TagBranch } from '../../../src/api/contract.ts';
  import { isWithin, nestedTag } from '../../../src/markdown/tags/tag-names.ts';
  import { tagKey } from '../../../src/notes/text/tags-and-links.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { siblingPositions, tagRows } from '../../state/organizing/tag-rows.ts';
  import Icon from '../../ui/Icon.svelte';
  import { isFocusFree } from '../../ui/input/keep-focus.ts';
  import { rowAfterKey } from '../../ui/input/list-keys.ts';
  import ContextMenu from '../../ui/menus/ContextMenu.svelte';
  import { menuPositionOf, type MenuPosition } from '../../ui/menus/menu-keys.ts';
  import { VirtualList } from '../../ui/virtual-list.svelte.ts';
  import { watch } from '../../ui/watch.svelte.ts';
  import { beginDrag, hasDragPayload, droppedNotes, hasCopyModifier } from './dragging.ts';

  interface TreeRow {
    /** The key of the tag, or `allNotes` or `untagged`. */
    readonly id: string;
    readonly label: string;
    readonly level: number;
    readonly notes: number;
    readonly branch: TagBranch | null;
    /** Undefined if the row has no children. */
    readonly isUnfolded: boolean | undefined;
  }

  interface Drop {
    readonly effect: 'move' | 'copy';
    readonly run: () => Promise<void>;
  }

  /** These cannot clash with real tags, which never contain spaces. */
  const allNotes = 'all notes';
  const untagged = 'no tag';
  /** Building the tree reads every note, so wait up to this long to let the open note load first. */
  const longestStartMs = 500;

  const app = useApp();
  const { tags } = app;
  const t = $derived(i18n.messages);
  let tree = $state.raw<HTMLElement | null>(null);
  let focused = $state<string | null>(null);
  let dropTarget = $state<string | null>(null);
  let dragged: TagBranch | null = null;
  let menu = $state.raw<{ place: MenuPosition; branch: TagBranch } | null>(null);

  const noteCount = $derived(app.notes.order?.length ?? 0);
  /** Freeze the rows during a drag, or the drop could land on a different tag. */
  const shownTree = $derived(dropTarget === null ? tags.tree : untrack(() => tags.tree));
  const children = $derived.by((): TreeRow[] => {
    if (shownTree === null || !tags.isUnfolded(null)) return [];
    const tagged = tagRows(shownTree.tags, (tag) => tags.isUnfolded(tag), i18n.collator).map(
      ({ branch, label, depth }) => {
        const isUnfolded = branch.children.length === 0 ? undefined : tags.isUnfolded(branch.tag);
        return { id: branch.tag, label, level: depth + 2, notes: branch.notes, branch, isUnfolded };
      },
    );
    const notes = shownTree.untagged;
    return [{ id: untagged, label: t.tags.untagged, level: 2, notes, branch: null, isUnfolded: undefined }, ...tagged];
  });
  const rows = $derived<readonly TreeRow[]>([
    { id: allNotes, label: t.tags.all, level: 1, notes: noteCount, branch: null, isUnfolded: tags.isUnfolded(null) },
    ...children,
  ]);
  const positions = $derived(siblingPositions(rows.map(({ level }) => level)));
  const shownId = $derived.by(() => {
    const scope = app.listFilter.active?.scope;
    if (scope?.type !== 'tag') return scope === undefined ? allNotes : null;
    return scope.tag === null ? untagged : tagKey(scope.tag);
  });
  const tabStop = $derived([focused, shownId].find((id) => rows.some((row) => row.id === id)) ?? allNotes);
  const isShownListed = $derived(rows.some(({ id }) => id === shownId));
  const virtual = new VirtualList({
    items: () => rows,
    keyOf: ({ id }) => id,
    estimatedRowPx: 32,
    alwaysRendered: () => [rows.findIndex(({ id }) => id === tabStop)],
  });

  $effect(() => {
    const timer = setTimeout(() => tags.watch(), app.panes.edited?.view ? 0 : longestStartMs);
    return () => clearTimeout(timer);
  });
  $effect(() => {
    const id = shownId;
    if (isShownListed && id !== null) void tick().then(() => reveal(id));
  });
  // The focus follows a renamed tag.
  watch(
    () => (rows.some(({ id }) => id === tags.renamed?.to) ? tags.renamed : null),
    async (renamed) => {
      if (renamed === null) return;
      tags.renamed = null;
      const isInTree = isFocusFree() || tree?.contains(document.activeElement) === true;
      if (isInTree && focused === renamed.from) (await reveal(renamed.to))?.focus();
    },
  );
  // Expand a tag when something is dragged over it.
  $effect(() => {
    const tag = dropTarget;
    if (tag === null || tag === allNotes) return undefined;
    const timer = setTimeout(() => tags.setUnfolded(tag, true), 700);
    return () => clearTimeout(timer);
  });

  function reveal(id: string): Promise<HTMLElement | undefined> {
    return virtual.reveal(rows.findIndex((row) => row.id === id));
  }

  function show({ id, branch }: TreeRow): void {
    app.listFilter.set(id === allNotes ? null : { type: 'tag', tag: branch?.name ?? null });
  }

  function setUnfolded({ branch }: TreeRow, isUnfolded: boolean): void {
    tags.setUnfolded(branch?.tag ?? null, isUnfolded);
  }

  function click({ target }: MouseEvent, row: TreeRow): void {
    const isOnArrow = target instanceof Element && target.closest('.arrow') !== null;
    if (isOnArrow && row.isUnfolded !== undefined) setUnfolded(row, !row.isUnfolded);
    else show(row);
  }

  function keydown(event: KeyboardEvent & { currentTarget: HTMLElement }, row: TreeRow): void {
    const { key } = event;
    const place = menuPositionOf(event);
    const next = rowAfterKey(event, rows, row) ?? relativeOf(row, event);
    if (event.altKey) return;
    if (place !== null && row.branch !== null) menu = { place, branch: row.branch };
    else if (key === 'F2' && row.branch !== null) tags.question = { type: 'rename', branch: row.branch };
    else if (key === 'Enter' || key === ' ') show(row);
    else if (key === 'ArrowRight' && row.isUnfolded === false) setUnfolded(row, true);
    else if (key === 'ArrowLeft' && row.isUnfolded === true) setUnfolded(row, false);
    else if (next !== undefined) void reveal(next.id).then((element) => element?.focus());
    else return;
    event.preventDefault();
  }

  /** Returns the first child, the parent, or the next tag that begins with the typed letter. */
  function relativeOf(row: TreeRow, { key, ctrlKey, metaKey }: KeyboardEvent): TreeRow | undefined {
    const index = rows.indexOf(row);
    const above = rows.slice(0, index);
    const below = rows.slice(index + 1);
    if (key === 'ArrowRight') return row.isUnfolded === true ? below[0] : undefined;
    if (key === 'ArrowLeft') return above.filter(({ level }) => level < row.level).at(-1);
    if (key.length !== 1 || ctrlKey || metaKey) return undefined;
    return [...below, ...above].find(({ label }) => tagKey(label).startsWith(tagKey(key)));
  }

  function dragStart(event: DragEvent, { branch }: TreeRow): void {
    dragged = branch;
    if (branch !== null) beginDrag(event, 'tag', [branch.name]);
  }

  /** Returns what dropping on a row would do, or null. Notes lose the tag whose list they were dragged from. */
  function dropOn(event: DragEvent, { id, branch }: TreeRow): Drop | null {
    const moved = dragged;
    const from = app.listFilter.tag;
    if (moved !== null && hasDragPayload(event, 'tag')) {
      const parent = branch?.name ?? null;
      const staysAsItIs = tagKey(nestedTag(moved.name, parent)) === moved.tag;
      if (id === untagged || staysAsItIs || isWithin(id, moved.tag)) return null;
      return { effect: 'move', run: () => tags.nest(moved.name, parent) };
    }
    if (branch === null || !hasDragPayload(event, 'notes') || id === shownId) return null;
    if (from === null || hasCopyModifier(event))
      return { effect: 'copy', run: () => tags.add(branch.name, droppedNotes(event)) };
    return { effect: 'move', run: () => tags.move(from, branch.name, droppedNotes(event)) };
  }

  function dragOver(event: DragEvent, row: TreeRow): void {
    const effect = dropOn(event, row)?.effect;
    if (effect === undefined || event.dataTransfer === null) return;
    event.preventDefault();
    event.dataTransfer.dropEffect = effect;
    dropTarget = row.id;
  }

  function drop(event: DragEvent, row: TreeRow): void {
    dropTarget = null;
    event.preventDefault();
    void dropOn(event, row)?.run();
  }
</script>

{#if tags.tree !== null && tags.tree.tags.length > 0}
  <div
    class="tree"
    role="tree"
    aria-label={t.tags.tree}
    aria-busy={!tags.tree.isComplete}
    data-testid="tag-tree"
    bind:this={tree}
  >
    {#each virtual.rows as { item: row, index, attributes } (row.id)}
      <div
        role="treeitem"
        {...attributes}
        aria-level={row.level}
        aria-posinset={positions[index]?.position}
        aria-setsize={positions[index]?.siblings.count}
        aria-expanded={row.isUnfolded}
        aria-selected={row.id === shownId}
        tabindex={row.id === tabStop ? 0 : -1}
        title={row.branch === null ? undefined : `#${row.branch.name}`}
        class={{ 'is-target': row.id === (dropTarget ?? menu?.branch.tag) }}
        style:--indent={Math.min(6, Math.max(0, row.level - 2))}
        data-testid="tag-item"
        data-tag={row.branch?.tag}
        onclick={(event) => click(event, row)}
        ondblclick={() => row.isUnfolded === undefined || setUnfolded(row, !row.isUnfolded)}
        onkeydown={(event) => keydown(event, row)}
        onfocus={() => (focused = row.id)}
        oncontextmenu={(event) => {
          event.preventDefault();
          const place = { x: event.clientX, y: event.clientY };
          menu = row.branch && { place, branch: row.branch };
        }}
        draggable={row.branch !== null}
        ondragstart={(event) => dragStart(event, row)}
        ondragover={(event) => dragOver(event, row)}
        ondragleave={() => (dropTarget = null)}
        ondrop={(event) => drop(event, row)}
      >
        <i class="arrow">
          {#if row.isUnfolded !== undefined}<Icon name={row.isUnfolded ? 'down' : 'turn'} size={14} />{/if}
        </i><span class={['one-line', { untagged: row.id === untagged }]} dir="auto">{row.label}</span><small>
          {tags.tree.isComplete ? i18n.number(row.notes) : '…'}
        </small>
      </div>
    {/each}
  </div>
{/if}
{#if tags.progress !== null}
  {const { done, total } = $derived(tags.progress)}
  <label class="hint" data-testid="tag-progress">
    {t.tags.progress(done, total)}<progress value={done} max={total}></progress>
  </label>
{/if}

{#if menu !== null}
  {const { place, branch } = $derived(menu)}
  {#key menu}
    <ContextMenu label="#{branch.name}" {...place} onclose={() => (menu = null)}>
      <button type="button" role="menuitem" onclick={() => (tags.question = { type: 'rename', branch })}>
        <Icon name="pen" />{t.tags.rename}<kbd>F2</kbd>
      </button>
      <button
        type="button"
        role="menuitem"
        data-testid="nest-tag"
        onclick={() => (tags.question = { type: 'nest', branch })}
      >
        <Icon name="folder" />{t.tags.nest}
      </button>
      <button
        type="button"
        role="menuitem"
        data-testid="share-tag"
        onclick={() => app.shares.share({ type: 'tag', tag: branch.name })}
      >
        <Icon name="phone" />{t.sharing.shareTag}
      </button>
      <button type="button" role="menuitem" class="danger" onclick={() => void tags.remove(branch.name)}>
        <Icon name="trash" />{t.tags.remove}
      </button>
    </ContextMenu>
  {/key}
{/if}

<style>
  .tree {
    padding: 0 8px 6px;
    overflow-y: auto;
    border-bottom: 1px solid var(--hair);
  }
  [role='treeitem'] {
    display: flex;
    align-items: center;
    height: 32px;
    padding-inline: calc(var(--indent) * 12px) 8px;
    border-radius: var(--radius-small);
    color: var(--ink-2);
    cursor: pointer;
    user-select: none;
  }
  [role='treeitem']:hover {
    --ink-3: var(--ink-2);
    background: var(--hover);
  }
  [role='treeitem']:focus-visible,
  .is-target {
    outline: 2px solid var(--accent);
    outline-offset: -2px;
  }
  [role='treeitem'][aria-selected='true'] {
    --ink-3: var(--ink-2);
    background: var(--hover);
    color: var(--ink);
    font-weight: 600;
  }
  .arrow {
    display: grid;
    flex: none;
    place-items: center;
    width: 28px;
    height: 100%;
    color: var(--ink-3);
  }
  span {
    pointer-events: none;
  }
  .untagged {
    color: var(--ink-3);
  }
  small {
    margin-inline-start: auto;
    padding-inline-start: 8px;
    color: var(--ink-3);
    font-size: 11.5px;
    font-weight: 400;
    font-variant-numeric: tabular-nums;
    pointer-events: none;
  }
  label {
    display: grid;
    gap: 4px;
    padding: 8px 16px;
  }
</style>
