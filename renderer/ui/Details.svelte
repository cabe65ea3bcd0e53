<!-- Details that most people do not need. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { i18n } from '../i18n/i18n.svelte.ts';
  import Icon from './Icon.svelte';

  interface Props {
    /** Makes it a section of its page. By default, it is labelled as technical details. */
    heading?: string;
    isOpen?: boolean;
    testId?: string;
    children: Snippet;
  }
  let { heading, isOpen = $bindable(false), testId, children }: Props = $props();
</script>

<details class="fold" bind:open={isOpen} data-testid={testId}>
  <summary>
    {#if heading === undefined}{i18n.messages.app.details}{:else}<h2>{heading}</h2>{/if}<Icon name="turn" size={16} />
  </summary>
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
  h2 {
    font: inherit;
  }
</style>
