<!--
  Asks for confirmation before an action shares more notes with browsers, since undo cannot retract what visitors have
  read.
-->
<script lang="ts">
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import type { SharingPrompt } from '../../state/notes/shares-state.svelte.ts';
  import { Action } from '../../ui/action.svelte.ts';
  import ConfirmDialog from '../../ui/dialogs/ConfirmDialog.svelte';
  import Audience from '../shared/Audience.svelte';

  let { question }: { question: SharingPrompt } = $props();
  const { projector } = useApp();
  const t = $derived(i18n.messages);
  const titles = $derived(question.titles.map((title) => title || t.notes.untitled));
</script>

<ConfirmDialog
  title={t.sharing.more.title(titles.length)}
  confirmLabel={t.sharing.more.actions[question.step]}
  action={new Action()}
  onconfirm={() => question.answer(true)}
  onclose={() => question.answer(false)}
>
  <div class="share-more" data-testid="share-more">
    {#if projector.isOn}
      <p>{t.live.textsHidden}</p>
    {:else}
      <p>{t.sharing.more.text(titles)}</p>
      <Audience links={question.links} />
    {/if}
  </div>
</ConfirmDialog>

<style>
  div {
    display: grid;
    gap: 10px;
    overflow-wrap: anywhere;
  }
  /* Hides the dialog that triggered this one. It reappears on Cancel. */
  :global(body:has(.share-more) dialog:not(:has(.share-more))) {
    opacity: 0;
  }
</style>
