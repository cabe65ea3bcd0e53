<!-- Asks whether to check for updates, at a quiet moment after the first note. -->
<script lang="ts">
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { Action } from '../../ui/action.svelte.ts';
  import Banner from '../../ui/feedback/Banner.svelte';

  const quietMs = 10_000;

  const { settings, notes, projector } = useApp();
  const t = $derived(i18n.messages);
  const saving = new Action();
  let isAsked = $state(false);
  let timer: number | undefined;

  function waitForQuiet(): void {
    clearTimeout(timer);
    timer = window.setTimeout(() => {
      const isBusy = projector.isOn || document.querySelector('.banner, dialog[open]') !== null;
      if (!isBusy && (notes.notes?.length ?? 0) > 0) isAsked = true;
      else if (!isAsked) waitForQuiet();
    }, quietMs);
  }

  $effect(() => {
    waitForQuiet();
    return () => clearTimeout(timer);
  });

  const answer = (checkForUpdates: boolean): void => void saving.run(() => settings.change({ checkForUpdates }));
</script>

<svelte:window onkeydowncapture={waitForQuiet} onpointerdowncapture={waitForQuiet} onwheel={waitForQuiet} />

{#if isAsked}
  <Banner
    rank="update"
    title={t.update.question}
    text={saving.failure === null ? t.update.checkHint : t.background.failed}
    isNews
    testId="update-question"
  >
    <button type="button" class="button" data-testid="allow-update-checks" onclick={() => answer(true)}>
      {t.update.allow}
    </button>
    <button type="button" class="button quiet" data-testid="decline-update-checks" onclick={() => answer(false)}>
      {t.update.decline}
    </button>
  </Banner>
{/if}
