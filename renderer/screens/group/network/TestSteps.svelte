<!-- The steps of a connection test, and its result. -->
<script lang="ts">
  import type { PeerTestLine, PeerTestStepLine } from '../../../../src/api/cluster/network.ts';
  import Icon from '../../../ui/Icon.svelte';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import UpdateOffer from '../../shared/UpdateOffer.svelte';

  let { test }: { test: PeerTestLine } = $props();
  const t = $derived(i18n.messages.network);

  /** Null while the step is running. */
  type Mark = 'good' | 'bad' | 'neutral' | null;
  interface Line {
    readonly mark: Mark;
    readonly text: string;
  }
  const lines = $derived(test.steps.flatMap(linesOf));

  function linesOf(step: PeerTestStepLine): readonly Line[] {
    switch (step.type) {
      case 'addresses': {
        const connected: Line[] = step.isConnected ? [{ mark: 'good', text: t.steps.connected }] : [];
        return [
          ...connected,
          { mark: step.addresses.length === 0 ? 'bad' : 'neutral', text: t.steps.addresses(step.addresses) },
        ];
      }
      case 'dial': {
        if (step.result === null) return [{ mark: null, text: t.steps.dialing(step.address) }];
        const { outcome, tookMs } = step.result;
        return [{ mark: outcome === 'connected' ? 'good' : 'bad', text: t.steps.dial(step.address, outcome, tookMs) }];
      }
      case 'handshake':
        return [handshakeLine(step)];
      case 'hello': {
        const { result } = step;
        if (result === null) return [{ mark: null, text: t.steps.greeting }];
        if (result.outcome === 'foreign') return [{ mark: 'bad', text: t.steps.foreign }];
        if (result.outcome === 'newer') return [{ mark: 'bad', text: t.steps.newer }];
        if (result.outcome === 'silent') return [{ mark: 'bad', text: t.steps.silent }];
        const { name, roundTripMs, appVersion, versionDiffers } = result;
        return [
          { mark: 'good', text: t.steps.answered(name || i18n.messages.ownLaptops.unknown, roundTripMs) },
          versionDiffers
            ? { mark: 'neutral', text: t.steps.otherVersion(appVersion) }
            : { mark: 'good', text: t.steps.sameVersion(appVersion) },
        ];
      }
      case 'large-packets': {
        const outcome = step.result?.outcome ?? 'running';
        const marks = { running: null, passed: 'good', lost: 'bad', untested: 'neutral' } as const;
        return [{ mark: marks[outcome], text: t.steps.largePackets[outcome] }];
      }
      case 'dial-back': {
        if (step.result === null) return [{ mark: null, text: t.steps.dialingBack }];
        const { outcome, tookMs } = step.result;
        const failed = ['no-answer', 'refused', 'no-route', 'other-peer'].includes(outcome);
        const mark = outcome === 'connected' ? 'good' : failed ? 'bad' : 'neutral';
        return [{ mark, text: t.steps.dialBack(outcome, tookMs) }];
      }
    }
  }

  function handshakeLine({ address, result }: Extract<PeerTestStepLine, { type: 'handshake' }>): Line {
    switch (result?.outcome) {
      case undefined:
        return { mark: null, text: t.steps.proving(address) };
      case 'proved':
        return { mark: 'good', text: t.steps.proved(i18n.isTechnical ? result.fingerprint : null, result.tookMs) };
      case 'other-peer':
        return { mark: 'bad', text: t.steps.otherPeer(i18n.isTechnical ? result.fingerprint : null, address) };
      case 'not-raftpad':
        return { mark: 'bad', text: t.steps.notRaftpad(address) };
    }
  }

  const icons = { good: 'check', bad: 'close', neutral: 'dot' } as const;
</script>

<div class="test" aria-live="polite" data-testid="test" data-verdict={test.verdict}>
  {#if test.verdict !== null}<p class="verdict">{t.verdict[test.verdict]}</p>{/if}
  {#if test.verdict === 'newer'}<UpdateOffer />{/if}
  <ol aria-label={t.steps.progress}>
    {#each lines as { mark, text }, at (at)}
      <li class={mark ?? 'running'}>
        <span class="mark">
          {#if mark === null}<span class="pulse"></span>{:else}<Icon name={icons[mark]} size={14} />{/if}
        </span>
        {text}
      </li>
    {/each}
  </ol>
</div>

<style>
  .test {
    display: grid;
    gap: 4px;
    margin: 6px 0 2px;
    padding: 10px 12px;
    border-radius: var(--radius-small);
    background: var(--hover);
    font-size: 13px;
  }
  .verdict {
    color: var(--ink);
    font-weight: 550;
  }
  ol {
    display: grid;
    gap: 2px;
    margin: 0;
    padding: 0;
    list-style: none;
    color: var(--ink-2);
  }
  li {
    display: grid;
    grid-template-columns: 16px minmax(0, 1fr);
    gap: 8px;
    overflow-wrap: anywhere;
    font-variant-numeric: tabular-nums;
  }
  .mark {
    display: grid;
    place-items: center;
    height: 20px;
    color: var(--ink-3);
  }
  .good .mark {
    color: var(--accent);
  }
  .bad .mark {
    color: var(--danger);
  }
  .pulse {
    width: 7px;
    height: 7px;
    border-radius: 50%;
    background: var(--ink-3);
    animation: pulse 900ms ease-in-out infinite alternate;
  }
  @keyframes pulse {
    to {
      opacity: 0.25;
    }
  }
</style>
