<!-- Counts the selected notes below the list, and offers their menu without a right-click. -->
<script lang="ts">
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import Icon from '../../ui/Icon.svelte';
  import type { MenuPosition } from '../../ui/menus/menu-keys.ts';
  import NoteMenu from './NoteMenu.svelte';

  let { onclose }: { onclose: () => unknown } = $props();
  const { list } = useApp();
  const t = $derived(i18n.messages.list);
  let menu = $state.raw<MenuPosition | null>(null);

  function openMenu({ currentTarget }: { currentTarget: HTMLElement }): void {
    const { left, top } = currentTarget.getBoundingClientRect();
    menu = { x: left, y: top };
  }

  function clear(): void {
    onclose();
    list.chosen.set([]);
  }
</script>

<div data-testid="selection">
  <span class="one-line" role="status">{t.selected(list.chosenNotes.length)}</span>
  <button
    type="button"
    class="button quiet square"
    aria-label={t.selectionMenu}
    title={t.selectionMenu}
    aria-haspopup="menu"
    data-testid="selection-menu"
    onclick={openMenu}
  >
    <Icon name="more" />
  </button>
  <button type="button" class="button quiet square" aria-label={t.deselect} title={t.deselect} onclick={clear}>
    <Icon name="close" />
  </button>
</div>

{#if menu !== null}<NoteMenu {...menu} notes={list.chosenNotes} onclose={() => (menu = null)} />{/if}

<style>
  div {
    display: flex;
    align-items: center;
    padding: 4px 8px 4px 16px;
    background: var(--accent-soft);
  }
  span {
    flex: 1;
    font-weight: 600;
  }
</style>
