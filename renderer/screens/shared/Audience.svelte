<!-- Shows who can see a note: each link's tag, host laptop and visitors. -->
<script lang="ts">
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { audienceOf, type AnyLink } from '../../state/notes/shares-state.svelte.ts';
  import Icon from '../../ui/Icon.svelte';

  let { links }: { links: readonly AnyLink[] } = $props();
  const t = $derived(i18n.messages.sharing);
</script>

<ul data-testid="audience">
  {#each links as link (link.visit)}
    <li>
      <Icon name="phone" size={15} />
      <span>
        {#if link.scope.type === 'tag'}
          <b><bdi>#{link.scope.tag}</bdi></b> ·
        {/if}
        {#if link.scope.type === 'all'}<b>{t.subjects.all}</b> ·{/if}
        {audienceOf(link)}
      </span>
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    gap: 4px;
  }
  li {
    display: grid;
    grid-template-columns: auto minmax(0, 1fr);
    align-items: center;
    gap: 6px;
    overflow-wrap: anywhere;
  }
  b {
    color: var(--ink);
    font-weight: 600;
  }
</style>
