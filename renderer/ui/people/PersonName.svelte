<!-- A name, or a line that contains one. If it has to be truncated, the label of a visitor remains visible. -->
<script lang="ts">
  import { i18n } from '../../i18n/i18n.svelte.ts';

  let { name }: { name: string } = $props();
  const label = $derived(i18n.messages.presence.visitor(''));
  const [before, ...after] = $derived(name.split(label));
  const rest = $derived(after.join(label));
</script>

<span>
  <bdi class="one-line">{before}</bdi>{after.length > 0 ? label : ''}{#if rest !== ''}
    <bdi class="one-line rest">
      {rest}
    </bdi>
  {/if}
</span>

<style>
  span {
    display: grid;
    grid-template-columns: minmax(0, max-content) max-content minmax(0, max-content);
    min-width: 0;
    white-space: pre;
  }
  .rest {
    white-space: pre;
  }
</style>
