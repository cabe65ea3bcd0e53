<!-- The archived notes of groups that this laptop is no longer in. -->
<script lang="ts">
  import Icon from '../../../ui/Icon.svelte';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import Fold from './Fold.svelte';

  const app = useApp();
  const t = $derived(i18n.messages);
  const copies = $derived(app.copies.lines);
</script>

{#if copies.length > 0}
  <Fold icon="notes" title={t.welcome.kept} testId="kept-copies">
    <ul>
      {#each copies as { copy, clusterName, atMs } (copy)}
        {const time = $derived(i18n.shortTime(atMs))}
        <li>
          <button
            type="button"
            class="row-button"
            aria-label={t.copies.openNamed(clusterName, i18n.time(atMs))}
            data-testid="open-copy"
            onclick={() => app.copies.show(copy)}
          >
            <span>{clusterName}</span>
            <time class="hint">{time}</time>
            <Icon name="turn" size={16} />
          </button>
        </li>
      {/each}
    </ul>
  </Fold>
{/if}

<style>
  ul {
    margin-inline-start: -10px;
  }
  span {
    flex: 1;
    min-width: 0;
    overflow-wrap: anywhere;
  }
</style>
