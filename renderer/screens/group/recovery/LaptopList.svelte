<!-- Laptops that are not here, and what is known about each. -->
<script lang="ts">
  import { i18n } from '../../../i18n/i18n.svelte.ts';

  interface Props {
    label: string;
    laptops: readonly {
      readonly member: string;
      readonly name: string;
      readonly fingerprint: string;
      readonly text: string;
    }[];
    testId: string;
  }
  let { label, laptops, testId }: Props = $props();
</script>

<ul class="pane" aria-label={label}>
  {#each laptops as { member, name, fingerprint, text } (member)}
    <li data-testid={testId}>
      <b>{name === '' ? fingerprint : name}</b>
      {#if i18n.isTechnical}<code class="fingerprint">{fingerprint}</code>{/if}
      <span>{text}</span>
    </li>
  {/each}
</ul>

<style>
  li {
    display: flex;
    flex-wrap: wrap;
    align-items: baseline;
    gap: 2px 10px;
    padding: 12px 16px;
  }
  li + li {
    border-top: 1px solid var(--hair);
  }
  b {
    font-weight: 600;
    overflow-wrap: anywhere;
  }
  span {
    margin-inline-start: auto;
    color: var(--ink-2);
  }
</style>
