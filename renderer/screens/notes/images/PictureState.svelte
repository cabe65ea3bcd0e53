<!-- Says that an image or a file is not safe yet. Most reach a majority before anyone could read that. -->
<script lang="ts">
  import type { AppState } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { Steady } from '../../../ui/steady.svelte.ts';

  let { app, name }: { app: AppState; name: string } = $props();
  const isWaiting = $derived(app.images.stateOf(name)?.waiting ?? true);
  const late = new Steady(() => isWaiting, 2_000);
</script>

{#if late.holds}<span data-testid="picture-state">{i18n.messages.images.waiting}</span>{/if}

<style>
  span {
    color: var(--warn);
  }
</style>
