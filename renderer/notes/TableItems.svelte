<!-- The items for tables in the menu of a note. They depend on the cell with the cursor. -->
<script lang="ts">
  import type { EditorView } from '@codemirror/view';
  import Icon from '../components/Icon.svelte';
  import { cellAt, type Place } from '../editor/table-cells.ts';
  import { addColumn, addRow, insertTable, removeColumn, removeRow } from '../editor/table-commands.ts';
  import { i18n } from '../lib/i18n.svelte.ts';

  let { view, isOpen }: { view: EditorView; isOpen: boolean } = $props();
  const t = $derived(i18n.messages.editor.table);
  const commands = { addRow, addColumn, removeRow, removeColumn };
  const findPlace = (): Place | null => cellAt(view.state, view.state.selection.main.head);
  const place = $derived(isOpen ? findPlace() : null);

  function run(command: (view: EditorView, place: Place) => boolean): void {
    // Other people may have changed the table since the menu opened.
    const current = findPlace();
    if (current !== null) command(view, current);
    view.focus();
  }

  function insert(): void {
    insertTable(view);
    view.focus();
  }
</script>

{#snippet item(name: keyof typeof commands, icon: 'plus' | 'close')}
  <button type="button" role="menuitem" onclick={() => run(commands[name])}><Icon name={icon} />{t[name]}</button>
{/snippet}

{#if place === null}
  <button type="button" role="menuitem" onclick={insert}><Icon name="table" />{t.insert}<kbd>/</kbd></button>
{:else}
  <hr />
  {@render item('addRow', 'plus')}
  {@render item('addColumn', 'plus')}
  {#if place.row > 0}{@render item('removeRow', 'close')}{/if}
  {#if place.rows[0]?.length !== 1}{@render item('removeColumn', 'close')}{/if}
  <hr />
{/if}
