<!-- Asks for confirmation before closing the window or switching groups with unsaved changes. -->
<script lang="ts">
  import ConfirmDialog from '../../../ui/dialogs/ConfirmDialog.svelte';
  import CopyButton from '../../shared/CopyButton.svelte';
  import { Action } from '../../../ui/action.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import type { ClosingStep } from '../../../state/closing-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';

  let { texts, isSwitch }: Omit<Extract<ClosingStep, { type: 'unsaved' }>, 'type'> = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const words = $derived(t.closing);
  const closing = new Action();
</script>

<ConfirmDialog
  title={words.unsaved(texts.length)}
  confirmLabel={isSwitch ? t.groups.unsaved.proceed : words.closeAnyway}
  cancelLabel={isSwitch ? t.groups.unsaved.stay : words.stay}
  action={closing}
  onconfirm={() => void closing.run(() => app.closing.proceed())}
  onclose={() => void app.closing.stay()}
>
  <p>{isSwitch ? t.groups.unsaved.text : words.unsavedText}</p>
  <ul>
    {#each texts as { title, text }, index (index)}
      <li data-testid="unkept-note">
        <b>{app.projector.isOn ? t.live.hiddenNote(index + 1) : title || t.notes.untitled}</b>
        <CopyButton {text} label={t.notices.copyText} />
      </li>
    {/each}
  </ul>
</ConfirmDialog>

<style>
  ul {
    display: grid;
    gap: 6px;
    max-height: 200px;
    /* Leaves room for the focus ring. */
    margin: -4px;
    padding: 4px;
    overflow-y: auto;
  }
  li {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 12px;
  }
  b {
    color: var(--ink);
    font-weight: 600;
    overflow-wrap: anywhere;
  }
</style>
