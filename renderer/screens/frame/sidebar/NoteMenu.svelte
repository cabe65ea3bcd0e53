<!-- The context menu of a note in the list. The note need not be open. -->
<script lang="ts">
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import ContextMenu from '../../../ui/menus/ContextMenu.svelte';
  import CommandItem from '../../commands/CommandItem.svelte';

  let { note, ...place }: { note: string; x: number; y: number; owner: HTMLElement; onclose: () => void } = $props();
  const app = useApp();
</script>

<ContextMenu label={app.notes.find(note)?.title || i18n.messages.notes.untitled} {...place}>
  <CommandItem id="rename" {note} />
  <CommandItem id="pin" {note} />
  <hr />
  <CommandItem id="copy" {note} />
  <CommandItem id="export" {note} />
  <CommandItem id="print" {note} />
  <hr />
  <CommandItem id="copy-to" {note} />
  <CommandItem id="move-to" {note} />
  <CommandItem id="delete" class="danger" {note} />
</ContextMenu>
