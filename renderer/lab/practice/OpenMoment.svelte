<!-- Opens a shared link or a checked run's file. -->
<script lang="ts">
  import { runFileExtension } from '../../../src/api/checked-run/run-link.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import Dialog from '../../ui/dialogs/Dialog.svelte';
  import { closeDialog } from '../../ui/dialogs/close-dialog.ts';

  interface Props {
    words: { readonly title: string; readonly text: string; readonly invalid: string };
    /** Returns false if the text is not a valid link. */
    onlink: (text: string) => boolean;
    onfile: (file: File) => void;
    onclose: () => void;
  }
  let { words, onlink, onfile, onclose }: Props = $props();
  const t = $derived(i18n.messages);
  const id = $props.id();
  let text = $state('');
  let isInvalid = $state(false);

  function open(event: SubmitEvent): void {
    event.preventDefault();
    isInvalid = !onlink(text);
    if (!isInvalid) closeDialog(event);
  }

  function openFile(event: Event & { currentTarget: HTMLInputElement }): void {
    const file = event.currentTarget.files?.[0];
    if (file === undefined) return;
    onfile(file);
    closeDialog(event);
  }
</script>

<Dialog title={words.title} {onclose}>
  <div class="words">{words.text}</div>
  <form onsubmit={open}>
    <input
      class="input"
      aria-label={t.lab.openMoment.label}
      aria-invalid={isInvalid}
      aria-describedby="{id}-error"
      autocomplete="off"
      spellcheck="false"
      data-testid="moment-text"
      bind:value={text}
    />
    <p class="error" id="{id}-error" role="alert">{isInvalid ? words.invalid : ''}</p>
    <label>
      {t.lab.checked.file}
      <input type="file" accept=".{runFileExtension}" data-testid="run-file" onchange={openFile} />
    </label>
    <div class="actions">
      <button type="button" class="button" onclick={closeDialog}>{t.app.cancel}</button>
      <button type="submit" class="button primary" disabled={text.trim() === ''} data-testid="moment-open">
        {t.lab.openMoment.action}
      </button>
    </div>
  </form>
</Dialog>

<style>
  .error {
    min-height: 20px;
    margin: 6px 0 10px;
  }
  .words {
    margin-bottom: 10px;
  }
  label {
    display: grid;
    gap: 6px;
    margin-bottom: 16px;
    color: var(--ink-2);
  }
  .actions {
    display: flex;
    justify-content: flex-end;
    gap: 8px;
  }
</style>
