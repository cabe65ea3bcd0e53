<!-- A badge showing that a note is shared with browsers, and by which other laptops. Clicking it shows the link. -->
<script lang="ts">
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { isOwnLink, sharedLabel, visitorCount } from '../../state/notes/shares-state.svelte.ts';
  import Icon from '../../ui/Icon.svelte';

  let { note }: { note: string } = $props();
  const { shares } = useApp();
  const t = $derived(i18n.messages.sharing);
  const links = $derived(shares.linksOf(note));
  const visitors = $derived(visitorCount(links));
  const hosts = $derived([...new Set(links.flatMap((link) => (isOwnLink(link) ? [] : link.host.name)))]);
  const sharedBy = $derived(hosts.length === 0 ? t.shared : t.sharedBy(hosts));
  const words = $derived(shares.isPaused(note) ? t.paused.badge : sharedBy);
</script>

{#if links.length > 0}
  <button
    type="button"
    class="button soft"
    aria-label="{words}{visitors > 0 ? ` · ${visitors}` : ''}. {sharedLabel(links)}"
    title={sharedLabel(links)}
    data-testid="shared-mark"
    onclick={() => shares.show(links)}
  >
    <Icon name="phone" size={16} /><span class="one-line">{words}{visitors > 0 ? ' ·' : ''}</span>{#if visitors > 0}
      {visitors}
    {/if}
  </button>
{/if}

<style>
  button {
    gap: 4px;
    min-height: 32px;
    margin-inline: 4px;
    padding-inline: 6px 9px;
  }
  span {
    max-width: 180px;
  }
  :global(.note-pane.narrow) span {
    display: none;
  }
</style>
