<!-- How browsers reach this laptop while it shares something, and what may keep them out. -->
<script lang="ts">
  import type { NetworkReport } from '../../../../src/api/cluster/network.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { visitorCount } from '../../../state/notes/shares-state.svelte.ts';
  import UnreachableShare from '../../shared/UnreachableShare.svelte';
  import CommandLine from './CommandLine.svelte';

  let { report }: { report: NetworkReport } = $props();
  const { shares } = useApp();
  const t = $derived(i18n.messages.sharing);
  const addresses = $derived(shares.links[0]?.urls.map((url) => new URL(url).host) ?? []);
  const visitors = $derived(visitorCount(shares.links));
  const [ownFirewall] = $derived(report.firewalls);
</script>

{#if shares.links.length > 0}
  <section aria-label={t.diagnosis.title} data-testid="browser-access">
    <h2 class="caption">{t.diagnosis.title}</h2>
    {#if shares.port === null || addresses.length === 0}
      <UnreachableShare />
    {:else}
      <p>{t.diagnosis.addresses(addresses)}</p>
      {#if visitors > 0}
        <p>{t.diagnosis.works(visitors)}</p>
      {:else}
        <p>{t.obstacles(shares.port)}</p>
        {#if ownFirewall !== undefined}
          <div class="pane"><CommandLine line={ownFirewall} /></div>
        {/if}
      {/if}
    {/if}
  </section>
{/if}

<style>
  section {
    display: grid;
    gap: 6px;
    margin-block: 20px 8px;
    color: var(--ink-2);
    overflow-wrap: anywhere;
  }
</style>
