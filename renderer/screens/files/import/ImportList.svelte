<!-- A collapsible list of titles or files. It may have thousands of items, so they are only rendered when it is open. -->
<script lang="ts">
  import Icon from '../../../ui/Icon.svelte';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import FileList from '../FileList.svelte';

  interface Props {
    icon: 'check' | 'info';
    label: string;
    items: readonly string[];
    open?: boolean;
  }
  let { icon, label, items, open = $bindable(false) }: Props = $props();
</script>

{#if items.length > 0}
  <details class="fold" bind:open>
    <summary><Icon name={icon} /><span>{label}</span>{i18n.number(items.length)}<Icon name="turn" size={16} /></summary>
    <div class="inside">
      {#if open}<FileList {label} {items} />{/if}
    </div>
  </details>
{/if}

<style>
  .fold > summary {
    min-height: 36px;
    font-size: var(--text-ui);
  }
  summary > span {
    flex: 1;
  }
</style>
