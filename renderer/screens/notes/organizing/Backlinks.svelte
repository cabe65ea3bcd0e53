<!-- The notes that link to this one. Takes no space if there are none. -->
<script lang="ts">
  import { onDestroy, untrack } from 'svelte';
  import Icon from '../../../ui/Icon.svelte';
  import Menu from '../../../ui/menus/Menu.svelte';
  import { VirtualList } from '../../../ui/virtual-list.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { opensToSide } from '../../../ui/input/shortcuts.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { NoteQuery } from '../../../state/notes/note-query.svelte.ts';

  let { note, title }: { note: string; title: string } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  // svelte-ignore state_referenced_locally
  const query = new NoteQuery(app.connection, () => app.connection.call('notes.backlinks', { note }), note);
  let askedTitle = untrack(() => title);
  let isOpen = $state<boolean>(false);
  const links = $derived(title === '' ? [] : (query.answer?.links ?? []));
  const virtual = new VirtualList({
    // A closed menu needs only the item that gets the focus.
    items: () => (isOpen ? links : links.slice(0, 1)),
    keyOf: (link) => link.note,
    estimatedRowPx: 32,
  });

  onDestroy(() => query.stop());
  // Links resolve by title, so reload after a rename. The old result is kept meanwhile, so an open menu does not close.
  $effect(() => {
    if (title !== askedTitle) void query.load();
    askedTitle = title;
  });
</script>

{#if links.length > 0}
  <Menu
    label={t.organizing.backlinks(links.length)}
    text={String(links.length)}
    icon="link"
    testId="backlinks"
    bind:isOpen
  >
    {#each virtual.rows as { item: link, index, attributes } (link.note)}
      <button
        type="button"
        role="menuitem"
        data-testid="backlink"
        aria-posinset={index + 1}
        aria-setsize={links.length}
        {...attributes}
        onclick={(event) => app.openNote(link.note, link.place, { isBeside: opensToSide(event) })}
        ><Icon name="note" /><span class="one-line" dir="auto">{link.title || t.notes.untitled}</span></button
      >
    {/each}
  </Menu>
{/if}
