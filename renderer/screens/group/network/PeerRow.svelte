<script lang="ts">
  import type { PeerLine, PeerTestLine } from '../../../../src/api/cluster/network.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import type { FailureCode } from '../../../client/rpc.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import TestSteps from './TestSteps.svelte';
  import Failure from '../../../ui/feedback/Failure.svelte';
  import Fingerprint from '../../shared/Fingerprint.svelte';

  interface Props {
    peer: PeerLine;
    ownVersion: string;
    test: PeerTestLine | null;
    failure: FailureCode | null;
    ontest: () => void;
    oncancel: () => void;
  }
  let { peer, ownVersion, test, failure, ontest, oncancel }: Props = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const words = $derived(t.network.peers);
  const isTesting = $derived(test !== null && test.verdict === null);

  /** An incoming connection has a random port. */
  const hostOf = (address: string): string => address.replace(/:\d+$/, '');

  function wayOf({ address, direction, through }: NonNullable<PeerLine['connection']>): string {
    if (through !== undefined) return t.attendance.through(app.member.distinctNameOf(through));
    return direction === 'incoming' ? words.theyDialed(hostOf(address)) : words.weDialed(address);
  }

  const facts = $derived.by(() => {
    const { heardAgoMs, connection, announcedAgoMs, roundTripMs, failedAgoMs } = peer;
    const said = [heardAgoMs === null ? words.neverHeard : words.heard(heardAgoMs)];
    if (connection !== null) {
      said.push(wayOf(connection));
      if (roundTripMs !== null) said.push(words.roundTrip(roundTripMs));
    } else {
      if (announcedAgoMs !== null) said.push(words.announced(announcedAgoMs));
      if (failedAgoMs !== null) said.push(words.failed(failedAgoMs));
    }
    return said;
  });
  const name = $derived.by(() => {
    if (peer.name === peer.fingerprint) return t.ownLaptops.unknown;
    const isListed = app.member.laptops.some(({ member }) => member === peer.member);
    return isListed ? app.member.distinctNameOf(peer.member) : peer.name;
  });
</script>

<li data-testid="peer" data-member={peer.member}>
  <div class="who">
    <b>{name}</b>
    <Fingerprint of={peer} />
    <small>{peer.isMember ? words.member : words.nearby}</small>
  </div>
  {#if isTesting}
    <button type="button" class="button" data-testid="cancel-test" onclick={oncancel}>{words.cancel}</button>
  {:else}
    <button type="button" class="button" aria-label={words.testNamed(name)} data-testid="test-peer" onclick={ontest}>
      {words.test}
    </button>
  {/if}
  <p class="facts">
    {#each facts as fact (fact)}<span>{fact}</span>{/each}
    {#if peer.foreign !== null}
      <span class="warn" data-testid="peer-foreign">{words.foreign[peer.foreign]}</span>
    {:else if peer.appVersion !== null}
      {#if peer.appVersion === ownVersion}
        <span>{words.version(peer.appVersion)}</span>
      {:else}
        <span class="warn" data-testid="peer-version">
          {words.versionDiffers(peer.appVersion, ownVersion)}
        </span>
      {/if}
    {/if}
  </p>
  <Failure of={{ failure }} />
  {#if test !== null}<TestSteps {test} />{/if}
</li>

<style>
  li {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    align-items: center;
    gap: 2px 12px;
    padding: 10px 0;
    border-top: 1px solid var(--hair);
  }
  .who {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 4px 8px;
    overflow-wrap: anywhere;
  }
  b {
    font-weight: 600;
  }
  small,
  .facts {
    color: var(--ink-2);
    font-size: 12.5px;
  }
  .facts {
    display: flex;
    flex-wrap: wrap;
    gap: 1px 10px;
    font-variant-numeric: tabular-nums;
  }
  .facts,
  li > :global(.error),
  li > :global(.test) {
    grid-column: 1 / -1;
  }
  .warn {
    color: var(--warn);
    font-weight: 500;
  }
</style>
