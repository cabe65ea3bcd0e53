<!-- The context menu of one note in the list, or of all selected ones. They need not be open. -->
<script lang="ts">
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import Icon from '../../ui/Icon.svelte';
  import ContextMenu from '../../ui/menus/ContextMenu.svelte';
  import type { MenuPosition } from '../../ui/menus/menu-keys.ts';
  import CommandItem from '../commands/CommandItem.svelte';

  let { notes, ...place }: MenuPosition & { notes: readonly string[]; onclose: () => void } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const isOne = $derived(notes.length === 1);
  const label = $derived(
    isOne ? app.notes.find(notes[0] ?? '')?.title || t.notes.untitled : t.list.selected(notes.length),
  );
</script>

<ContextMenu {label} {...place}>
  {#if isOne}<CommandItem id="rename" {notes} />{/if}
  <CommandItem id="pin" isHeld {notes} />
  <button type="button" role="menuitem" onclick={() => (app.tags.question = { type: 'add', notes })}>
    <Icon name="tag" />{t.tags.add}
  </button>
  {#if app.listFilter.tag !== null}
    {const tag = $derived(app.listFilter.tag)}
    <button
      type="button"
      role="menuitem"
      data-testid="move-to-tag"
      onclick={() => (app.tags.question = { type: 'move', notes, tag })}
    >
      <Icon name="folder" />{t.tags.move}
    </button>
  {/if}
  <button
    type="button"
    role="menuitem"
    data-testid="take-tag"
    onclick={() => (app.tags.question = { type: 'remove', notes })}
  >
    <Icon name="close" />{t.tags.take}
  </button>
  <hr />
  {#if isOne && notes[0] === app.notes.selected}
    <CommandItem id="beside" />
  {:else if isOne}
    <CommandItem id="open-beside" {notes} data-testid="open-beside" />
  {/if}
  {#if isOne}<CommandItem id="duplicate" {notes} data-testid="duplicate-note" />{/if}
  <CommandItem id="export" {notes} />
  {#if isOne}<CommandItem id="share" {notes} />{:else}<CommandItem id="print" {notes} />{/if}
  <CommandItem id="transfer" {notes} />
  <CommandItem id="delete" class="danger" {notes} />
</ContextMenu>
