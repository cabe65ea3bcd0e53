<!-- Counts the laptops that have an image or a file. -->
<script lang="ts">
  import type { AppState } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { Steady } from '../../../ui/steady.svelte.ts';

  let { app, name }: { app: AppState; name: string } = $props();
  const t = $derived(i18n.messages.images);
  const line = $derived(app.images.stateOf(name));
  const members = $derived(app.member.cluster?.members.length ?? 1);
  const isWaiting = $derived(line?.waiting ?? true);
  const late = new Steady(() => isWaiting, 2_000);
  const holders = $derived(line?.holders ?? 0);
</script>

<span class:late={late.holds} data-testid="picture-state"
  >{isWaiting ? t.waiting : holders >= members ? t.onAll(members) : t.onSome(holders, members)}</span
>

<style>
  .late {
    color: var(--warn);
  }
</style>
