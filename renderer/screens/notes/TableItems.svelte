<!-- The items for tables in the menu of a note and in the context menu. They depend on the cell with the cursor. -->
<script lang="ts">
  import type { EditorView } from '@codemirror/view';
  import { on } from 'svelte/events';
  import { isMenuClick } from '../../ui/input/shortcuts.ts';
  import Icon from '../../ui/Icon.svelte';
  import { insertTable, runTableCommand, tableCommandsAt } from '../../editor/tables/table-commands.ts';
  import { mainTableCommands } from '../../editor/tables/table-controls.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { command } from '../commands/commands.ts';

  let { view, isOpen }: { view: EditorView; isOpen: boolean } = $props();
  const app = useApp();
  const t = $derived(i18n.messages.editor.table);
  const possible = $derived(isOpen ? tableCommandsAt(view.state) : []);

  function run(command: () => boolean): void {
    command();
    view.focus();
  }

  async function showContextMenu(event: MouseEvent): Promise<void> {
    const commands = tableCommandsAt(view.state);
    // The menu key opens the menu at the cursor.
    const isAtTable = !isMenuClick(event) || (event.target instanceof Element && event.target.closest('.cm-table'));
    // A misspelled word in a cell has its own menu.
    if (commands.length === 0 || !isAtTable || event.defaultPrevented) return;
    event.preventDefault();
    const items = [
      ...commands.map((name) => ({ label: t[name], run: () => run(() => runTableCommand(view, name)) })),
      command(app, 'comment'),
    ];
    items[(await app.shell.showEditMenu(items.map(({ label }) => label))) ?? -1]?.run();
  }

  $effect(() => on(view.contentDOM, 'contextmenu', (event) => void showContextMenu(event)));
</script>

{#if possible.length === 0}
  <button type="button" role="menuitem" onclick={() => run(() => insertTable(view))}
    ><Icon name="table" />{t.insert}<kbd>/</kbd></button
  >
{:else}
  <hr />
  {#each mainTableCommands.filter((name) => possible.includes(name)) as name (name)}
    <button type="button" role="menuitem" onclick={() => run(() => runTableCommand(view, name))}
      ><Icon name={name.startsWith('add') ? 'plus' : 'close'} />{t[name]}</button
    >
  {/each}
  <hr />
{/if}
