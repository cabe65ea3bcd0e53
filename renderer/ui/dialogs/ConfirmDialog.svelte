<!-- Confirms an irreversible action. Stays open while the action runs, and shows any error. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import type { Action } from '../action.svelte.ts';
  import Failure from '../feedback/Failure.svelte';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import Dialog from './Dialog.svelte';
  import { closeDialog } from './close-dialog.ts';

  interface Props {
    title: string;
    confirmLabel: string;
    /** Null hides the Cancel button. */
    cancelLabel?: string | null;
    action: Action;
    /** True if the action deletes something. */
    danger?: boolean;
    /** True until the user has made all choices. */
    disabled?: boolean;
    /** For a list or a note, rather than a few sentences. */
    isWide?: boolean;
    onconfirm: () => void;
    onclose: () => void;
    children: Snippet;
  }
  let {
    title,
    confirmLabel,
    cancelLabel,
    action,
    danger = true,
    disabled = false,
    isWide = false,
    onconfirm,
    onclose,
    children,
  }: Props = $props();

  const t = $derived(i18n.messages);
</script>

<Dialog {title} class={{ wide: isWide }} data-testid="confirm-dialog" {onclose}>
  <div class="words">{@render children()}</div>
  <Failure of={action} />
  <div class="actions">
    {#if cancelLabel !== null}
      <button type="button" class="button" data-testid="cancel-button" onclick={closeDialog}>
        {cancelLabel ?? t.app.cancel}
      </button>
    {/if}
    <button
      type="button"
      class={['button', { danger, primary: !danger }]}
      disabled={disabled || action.busy}
      data-testid="confirm-button"
      onclick={onconfirm}
    >
      {confirmLabel}
    </button>
  </div>
</Dialog>

<style>
  :global(dialog.wide) {
    width: min(724px, calc(100vw - 48px));
  }
  .words + :global(.error) {
    margin-bottom: 12px;
  }
</style>
