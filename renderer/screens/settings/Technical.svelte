<!-- Facts about this laptop that only experts need. -->
<script lang="ts">
  import type { DiskStatus, MemberStatus } from '../../../src/api/contract.ts';
  import CopyButton from '../shared/CopyButton.svelte';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';

  let { self, disk }: { self: MemberStatus['self']; disk: DiskStatus | null } = $props();
  const app = useApp();
  const t = $derived(i18n.messages.settings);
  const info = $derived(app.settings.info);
</script>

<dl class="facts">
  <dt>{t.fingerprint}</dt>
  <dd>
    <code class="fingerprint" data-testid="own-fingerprint">{self.fingerprint}</code>
    <p class="hint">{t.fingerprintHint}</p>
  </dd>
  <dt>{t.addresses}</dt>
  <dd>
    {#each self.addresses as address (address)}
      <div class="line">
        <code data-testid="own-address">{address}</code>
        <CopyButton text={address} label={t.copyAddress(address)} iconOnly />
      </div>
    {:else}
      {t.addressesNone}
    {/each}
    {#if self.addresses.length > 0}<p class="hint">{t.addressesHint}</p>{/if}
  </dd>
  <dt>{t.dataDirectory}</dt>
  <dd class="line">
    <code data-testid="data-directory">{self.dataDirectory}</code>
    <button type="button" class="button" onclick={() => void app.shell.showDataFolder()}>{t.showFolder}</button>
  </dd>
  {#if disk !== null && disk.freeBytes !== null}
    <dt>{t.freeSpace}</dt>
    <dd data-testid="free-space" data-state={disk.state}>{i18n.bytes(disk.freeBytes)}</dd>
  {/if}
  {#if info !== null}
    <dt>{t.runtime}</dt>
    <dd>Electron {info.versions.electron}, Node {info.versions.node}, Chrome {info.versions.chrome}</dd>
    {#if info.profile !== null}
      <dt>{t.profile}</dt>
      <dd>{info.profile}</dd>
    {/if}
  {/if}
</dl>

<style>
  .line {
    display: flex;
    align-items: center;
    gap: 8px;
  }
</style>
