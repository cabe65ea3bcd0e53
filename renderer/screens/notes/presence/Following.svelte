<!-- Shows whom this window follows. Typing, scrolling or clicking anywhere ends it. -->
<script lang="ts">
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';

  const app = useApp();
  const t = $derived(i18n.messages.presence);
  const followed = $derived(app.presence.followed);
  const stop = (): void => app.presence.stopFollowing();
</script>

<svelte:window onkeydowncapture={stop} onpointerdowncapture={stop} onwheelcapture={stop} />

<div class="place" role="status">
  {#if followed !== null}
    <p style:--person={`var(--p${followed.color + 1})`} data-testid="following">
      {t.following(followed.name)}
      <button type="button" class="link" onclick={stop}>{t.stop}</button>
    </p>
  {/if}
</div>

<style>
  .place {
    position: absolute;
    grid-row: 2 / 3;
    z-index: 4;
    right: 0;
    bottom: 16px;
    left: 0;
    display: flex;
    justify-content: center;
    pointer-events: none;
  }
  p {
    display: flex;
    align-items: center;
    gap: 8px;
    padding: 2px 14px;
    border: 1px solid var(--person);
    border-radius: 99px;
    background: var(--raised);
    box-shadow: var(--shadow-high);
    pointer-events: auto;
  }
</style>
