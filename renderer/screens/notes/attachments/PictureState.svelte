<!-- In the Raft views, says that an attachment has not reached a majority yet. Delayed, because most do before anyone could read it. -->
<script lang="ts">
  import type { AppState } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { DelayedFlag } from '../../../ui/delayed-flag.svelte.ts';

  let { app, name }: { app: AppState; name: string } = $props();
  const isWaiting = $derived(app.attachments.stateOf(name)?.waiting ?? true);
  const late = new DelayedFlag(() => isWaiting, 2_000);
</script>

{#if late.holds && app.settings.showsRaft}<span data-testid="picture-state">{i18n.messages.images.waiting}</span>{/if}

<style>
  span {
    color: var(--warn);
  }
</style>
