<!-- Disconnects this laptop for a while, and counts down until it reconnects. -->
<script lang="ts">
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import Icon from '../../ui/Icon.svelte';

  let { onunplug }: { onunplug?: () => void } = $props();
  const app = useApp();
  const t = $derived(i18n.messages.live);
  const untilMs = $derived(app.member.status?.unpluggedUntilMs ?? null);
  let nowMs = $state(0);

  $effect.pre(() => {
    if (untilMs === null) return;
    nowMs = Date.now();
    const timer = setInterval(() => (nowMs = Date.now()), 1_000);
    return () => clearInterval(timer);
  });

  function unplug(): void {
    onunplug?.();
    void app.toast.catching(() => app.connection.call('unplug', {}));
  }
</script>

<button
  type="button"
  class={['button quiet', { unplugged: untilMs !== null }]}
  aria-disabled={untilMs !== null}
  data-testid="unplug"
  onclick={unplug}
>
  <Icon name="cut" />{untilMs === null ? t.unplug : t.unplugged(Math.max(0, Math.floor((untilMs - nowMs) / 1_000)))}
</button>

<style>
  .button.unplugged {
    background: var(--warn-soft);
    color: var(--warn);
    font-variant-numeric: tabular-nums;
    cursor: default;
  }
</style>
