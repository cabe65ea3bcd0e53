<!-- The progress of a laptop that gets its notes from the others again. -->
<script lang="ts">
  import type { ClusterStatus, RepairStep } from '../../../../src/api/contract.ts';
  import Spinner from '../../../ui/feedback/Spinner.svelte';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import RecoveredElsewhere from './RecoveredElsewhere.svelte';

  /** `cluster` is null until the others have admitted this laptop. */
  let { step, cluster }: { step: RepairStep; cluster: ClusterStatus | null } = $props();
  const words = $derived(i18n.messages.progress);
  const transfer = $derived(cluster?.snapshotTransfers.find(({ direction }) => direction === 'receiving') ?? null);
  const percent = $derived(
    transfer === null ? null : Math.floor((100 * transfer.writtenBytes) / Math.max(1, transfer.totalBytes)),
  );
</script>

{#if step.type === 'looking'}
  <Spinner label={words.looking(step.known)} />
{:else if step.type === 'recovered' && step.elsewhere.length > 0}
  <RecoveredElsewhere all={step.elsewhere} />
{:else if step.type === 'asking' || step.type === 'recovered'}
  <Spinner label={words.asking(step.by)} />
{:else if step.type === 'no-majority'}
  <p class="stuck" role="status">{words.noMajority(step.by)}</p>
{:else if percent === null}
  <Spinner label={words.receiving} />
{:else}
  <Spinner label={words.receivingPart(percent)} />
  <progress aria-label={words.receiving} max="100" value={percent}></progress>
{/if}

<style>
  .stuck {
    color: var(--warn);
  }
  progress {
    display: block;
    margin-top: 10px;
    border: 0;
  }
</style>
