<!-- The other laptops, and tests of the connections to them. -->
<script lang="ts">
  import type { NetworkReport, PeerLine } from '../../../../src/api/cluster/network.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { byName, isLargeGroup } from '../../../ui/people/person.ts';
  import type { NetworkState } from './network-state.svelte.ts';
  import PeerRow from './PeerRow.svelte';
  import TestSteps from './TestSteps.svelte';

  interface Props {
    network: NetworkState;
    report: NetworkReport;
    ownVersion: string;
  }
  let { network, report, ownVersion }: Props = $props();
  const t = $derived(i18n.messages);
  /** In a long list, disconnected members come first, because they are what the user is looking for. */
  const peers = $derived(
    isLargeGroup(report.peers) ? [...report.peers].sort((a, b) => rank(a) - rank(b) || byName(a, b)) : report.peers,
  );
  let address = $state('');
  /** The address that was last tested. */
  let asked = $state<string | null>(null);
  const test = $derived(asked === null ? null : network.testOf(asked));
  const failure = $derived(asked === null ? null : network.testFailureOf(asked));

  function rank({ isMember, connection }: PeerLine): number {
    return !isMember ? 2 : connection === null ? 0 : 1;
  }

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    asked = address.trim();
    void network.test({ address: asked });
  }
</script>

<section aria-label={t.network.peers.title}>
  <h2 class="caption">{t.network.peers.title}</h2>
  <ul>
    {#each peers as peer (peer.member)}
      <PeerRow
        {peer}
        {ownVersion}
        test={network.testOf(peer.member)}
        failure={network.testFailureOf(peer.member)}
        ontest={() => void network.test({ member: peer.member })}
        oncancel={() => network.cancel(peer.member)}
      />
    {:else}
      <li class="hint">{t.network.peers.none}</li>
    {/each}
  </ul>
  <form class="field" onsubmit={submit}>
    <label for="test-address">{t.network.peers.testAddress}</label>
    <div class="line">
      <input
        id="test-address"
        class="input"
        maxlength="300"
        autocomplete="off"
        autocapitalize="off"
        spellcheck="false"
        placeholder={t.welcome.address.placeholder}
        aria-describedby="test-address-hint"
        data-testid="test-address"
        bind:value={address}
      />
      {#if test !== null && test.verdict === null}
        <button type="button" class="button" onclick={() => network.cancel(test.target)}>
          {t.network.peers.cancel}
        </button>
      {:else}
        <button class="button" disabled={address.trim() === ''} data-testid="test-address-button">
          {t.network.peers.test}
        </button>
      {/if}
    </div>
    {#if failure !== null}
      <span class="error" id="test-address-hint" role="alert" data-testid="test-address-error">
        {t.failures[failure]}
      </span>
    {:else}
      <span class="hint" id="test-address-hint">{t.network.peers.testAddressHint}</span>
    {/if}
    {#if test !== null}<TestSteps {test} />{/if}
  </form>
</section>

<style>
  section {
    margin-top: 20px;
  }
  .line {
    display: flex;
    gap: 8px;
  }
  .line .button {
    min-height: 40px;
  }
  form {
    padding: 12px 0;
    border-top: 1px solid var(--hair);
  }
  li.hint {
    padding: 8px 0;
  }
</style>
