<!-- The network interfaces with their addresses, and the result of the multicast test. -->
<script lang="ts">
  import type { InterfaceLine, MulticastLine, NetworkReport } from '../../../../src/api/cluster/network.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';

  let { report }: { report: NetworkReport } = $props();
  const t = $derived(i18n.messages.network.interfaces);

  function kindOf({ kind, product }: InterfaceLine): string | null {
    if (kind === 'ordinary') return null;
    return product === null ? t.kind[kind] : `${t.kind[kind]} · ${product}`;
  }

  function multicastWords(multicast: MulticastLine): string {
    switch (multicast.type) {
      case 'waiting':
        return t.waiting;
      case 'heard':
        return t.heard(multicast.tookMs);
      case 'not-heard':
        return t.notHeard(multicast.sent);
      case 'failed':
        return t.failed[multicast.at](multicast.code);
    }
  }
</script>

<section aria-label={t.title} data-testid="network-interfaces">
  <h2 class="caption">{t.title}</h2>
  <ul>
    {#each report.interfaces as line (line.name)}
      {const kind = $derived(kindOf(line))}
      <li data-testid="interface" data-kind={line.kind}>
        <div class="name">
          <b>{line.name}</b>
          {#if kind !== null}<span class="kind">{kind}</span>{/if}
          {#if line.name === report.defaultInterface}<span class="kind">{t.defaultRoute}</span>{/if}
        </div>
        <div class="addresses">
          {#each line.addresses as address (address.address)}
            <span>
              <code>{address.address}/{address.prefixBits}</code>
              {#if address.isListening}
                <small>{t.listens}</small>
              {:else if address.isLinkLocal}
                <small>{t.linkLocal}</small>
              {/if}
            </span>
          {:else}
            <small>{t.noAddress}</small>
          {/each}
          {#if line.multicast !== null}
            <small class={{ warn: line.multicast.type === 'failed' || line.multicast.type === 'not-heard' }}>
              {multicastWords(line.multicast)}
            </small>
          {/if}
        </div>
      </li>
    {/each}
  </ul>
  {#if report.mdns}
    <p class="hint">
      {report.othersHeardAgoMs === null ? t.othersNotHeard : t.othersHeard(report.othersHeardAgoMs)}
    </p>
  {/if}
</section>

<style>
  section {
    margin-top: 20px;
  }
  li {
    display: grid;
    grid-template-columns: minmax(120px, 190px) minmax(0, 1fr);
    gap: 4px 16px;
    padding: 9px 0;
    border-top: 1px solid var(--hair);
  }
  .name,
  .addresses {
    display: grid;
    align-content: start;
    gap: 2px;
    overflow-wrap: anywhere;
  }
  b {
    font-weight: 600;
  }
  .kind,
  small {
    color: var(--ink-2);
    font-size: 12.5px;
  }
  code {
    margin-right: 6px;
    font-family: var(--mono);
    font-size: 12.5px;
    user-select: all;
  }
  .warn {
    color: var(--warn);
    font-weight: 500;
  }
  .hint {
    padding-top: 8px;
    border-top: 1px solid var(--hair);
  }
</style>
