<!-- The rule by which a member accepted or refused a message. -->
<script lang="ts">
  import { isRefusal, type MessageOutcome } from '../../../src/simulation/lab/view/view.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';

  let { caption, outcome }: { caption: string; outcome: MessageOutcome } = $props();
</script>

<p class:refusal={isRefusal(outcome)} data-testid="lab-outcome" data-outcome={outcome}>
  <strong>{caption}</strong>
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
