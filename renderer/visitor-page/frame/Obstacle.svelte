<!-- Fills the page if no note can be shown, and says what to do. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Messages } from '../../i18n/en/index.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import Greeting from './Greeting.svelte';

  let { kind, children }: { kind: keyof Messages['visitorPage']['obstacles']; children?: Snippet } = $props();
  const { title, text } = $derived(i18n.messages.visitorPage.obstacles[kind]);
</script>

<Greeting {title} {text} testId={kind}>{@render children?.()}</Greeting>
