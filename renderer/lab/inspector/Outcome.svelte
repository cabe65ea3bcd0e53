<!-- The rule by which a member accepted or refused a message. -->
<script lang="ts">
  import { isRefusal, type MessageOutcome } from '../../../src/simulation/lab/view/view.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';

  interface Props {
    caption: string;
    outcome: MessageOutcome;
    /** True if the member first adopted the higher term of the message. */
    isTermAdopted?: boolean | undefined;
  }
  let { caption, outcome, isTermAdopted = false }: Props = $props();
</script>

<p class={{ refusal: isRefusal(outcome) || outcome === 'unanswered' }} data-testid="lab-outcome" data-outcome={outcome}>
  <strong>{caption}</strong>
  {#if isTermAdopted}{i18n.messages.lab.outcome['newer-term']}{/if}
  {i18n.messages.lab.outcome[outcome]}
</p>

<style>
  p {
    padding: 6px 10px;
    border-radius: var(--radius-small);
    background: var(--accent-soft);
    font-size: 12.5px;
    line-height: 1.4;
  }
  .refusal {
    background: var(--danger-soft);
  }
  strong {
    font-weight: 650;
  }
</style>
