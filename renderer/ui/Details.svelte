<!-- Details that most people do not need. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { i18n } from '../i18n/i18n.svelte.ts';
  import Icon from './Icon.svelte';

  interface Props {
    isOpen?: boolean;
    testId?: string;
    children: Snippet;
  }
  let { isOpen = $bindable(false), testId, children }: Props = $props();
</script>

<details class="fold" bind:open={isOpen} data-testid={testId}>
  <summary>{i18n.messages.app.details}<Icon name="turn" size={16} /></summary>
  <div class="inside">{@render children()}</div>
</details>

<style>
  details {
    margin: 0;
  }
  details > summary {
    width: fit-content;
    margin-inline-start: -10px;
  }
  details > summary > :global(svg:last-child) {
    margin-inline-start: 0;
  }
  details > .inside {
    padding: 4px 0 12px;
  }
</style>
