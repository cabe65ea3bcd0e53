<!-- The notes that link to this one, as the last items of an open menu. -->
<script lang="ts">
  import type { Results } from '../../../../src/api/contract.ts';
  import Icon from '../../../ui/Icon.svelte';
  import { VirtualList } from '../../../ui/virtual-list.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { opensToSide } from '../../../ui/input/shortcuts.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';

  let { links }: { links: Results['notes.backlinks']['links'] } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const virtual = new VirtualList({ items: () => links, keyOf: (link) => link.note, estimatedRowPx: 32 });
</script>

<hr />
<p class="hint" aria-hidden="true" data-testid="backlinks">{t.organizing.backlinks(links.length)}</p>
{#each virtual.rows as { item: link, index, attributes } (link.note)}
  <button
    type="button"
    role="menuitem"
    data-testid="backlink"
    aria-posinset={index + 1}
    aria-setsize={links.length}
    {...attributes}
    onclick={(event) => app.navigation.openNote(link.note, link.place, { isBeside: opensToSide(event) })}
  >
    <Icon name="link" /><span class="one-line" dir="auto">{link.title || t.notes.untitled}</span>
  </button>
{/each}

<style>
  p {
    padding: 2px 8px 4px;
    white-space: normal;
  }
</style>
