<!-- Covers the window while it closes, so that nobody can type. Shows the reason if this takes more than a second. -->
<script lang="ts">
  import Spinner from '../../../ui/feedback/Spinner.svelte';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import Dialog from '../../../ui/dialogs/Dialog.svelte';

  let { isSlow }: { isSlow: boolean } = $props();
  const app = useApp();
  const t = $derived(i18n.messages.closing);
  const others = $derived((app.member.cluster?.reachable ?? 1) > 1);
</script>

<Dialog
  title={t.title}
  class={{ hidden: !isSlow }}
  data-testid="closing"
  oncancel={(event: Event) => event.preventDefault()}
>
  {#if isSlow}
    <div class="words">
      <Spinner label={others ? t.others : t.alone} />
      <p>{t.nowText}</p>
    </div>
    <div class="actions">
      <button type="button" class="button" data-testid="close-now" onclick={() => void app.closing.now()}>
        {t.now}
      </button>
    </div>
  {/if}
</Dialog>

<style>
  :global(dialog.hidden),
  :global(dialog.hidden::backdrop) {
    opacity: 0;
  }
</style>
