<!-- A message in which **these words** are bold. -->
<script lang="ts">
  let { text }: { text: string } = $props();
</script>

{#each text.split('**') as part, index (index)}
  {#if index % 2 === 1}<strong>{part}</strong>{:else}{part}{/if}
{/each}

<style>
  strong {
    color: var(--ink);
    font-weight: 650;
  }
</style>
