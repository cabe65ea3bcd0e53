<!-- Explains how to watch a keystroke, and what a reader of the Raft paper would not expect of a real cluster. -->
<script lang="ts">
  import { i18n } from '../../i18n/i18n.svelte.ts';

  let { isLive }: { isLive: boolean } = $props();
  const { keystroke, differences } = $derived(i18n.messages.live);
</script>

<section class="pane" data-testid="live-explanations">
  {#if isLive}
    <h2>{keystroke.title}</h2>
    <p>{keystroke.text}</p>
  {/if}
  <h2>{differences.title}</h2>
  <p>{differences.idle}</p>
  <p>{differences.timeout}</p>
  <p>{differences.slowLeader}</p>
</section>

<style>
  section {
    display: grid;
    gap: 4px;
    padding: 12px 14px;
  }
  h2 {
    font-size: 13.5px;
    font-weight: 650;
  }
  p {
    color: var(--ink-2);
  }
  p + h2 {
    margin-top: 8px;
  }
</style>
