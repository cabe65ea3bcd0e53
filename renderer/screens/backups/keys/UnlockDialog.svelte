<!-- Asks for the key of encrypted backups. -->
<script lang="ts">
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import type { KeyQuestion } from '../../../state/files/backup-keys-state.svelte.ts';
  import { Action } from '../../../ui/action.svelte.ts';
  import ConfirmDialog from '../../../ui/dialogs/ConfirmDialog.svelte';
  import BackupProgress from '../BackupProgress.svelte';

  let { question }: { question: KeyQuestion } = $props();
  const { backupKeys } = useApp();
  const t = $derived(i18n.messages.backupKeys.unlock);
  const unlocking = new Action();
  let typed = $state('');
  let problem = $state<'mistyped' | 'other-key' | null>(null);

  function unlock(): void {
    void unlocking.run(async () => {
      const result = await backupKeys.enter(typed, question);
      if (result === 'unlocked') question.close(result);
      else problem = result;
    });
  }

  function keydown(event: KeyboardEvent): void {
    if (event.key !== 'Enter' || event.isComposing) return;
    event.preventDefault();
    unlock();
  }
</script>

<ConfirmDialog
  title={t.title}
  confirmLabel={t.action}
  action={unlocking}
  danger={false}
  disabled={typed.trim() === ''}
  onconfirm={unlock}
  onclose={() => question.close('cancelled')}
>
  <p>{question.maySkip ? t.someLocked : t.text}</p>
  <div class="field">
    <label for="entered-key">{t.label}</label>
    <textarea
      id="entered-key"
      class="input"
      rows="3"
      dir="ltr"
      autocomplete="off"
      spellcheck="false"
      placeholder="AGE-SECRET-KEY-1…"
      aria-invalid={problem !== null}
      data-testid="entered-key"
      bind:value={typed}
      oninput={() => (problem = null)}
      onkeydown={keydown}
    ></textarea>
    {#if problem !== null}<p class="error" role="alert" data-testid="key-problem">{t[problem]}</p>{/if}
  </div>
  {#if question.maySkip}
    <p>
      <button type="button" class="link" data-testid="skip-key" onclick={() => question.close('skipped')}>
        {t.skip}
      </button>
    </p>
  {/if}
  <BackupProgress />
</ConfirmDialog>

<style>
  textarea {
    height: auto;
    padding-block: 8px;
    font: 14px/1.6 var(--mono);
    overflow-wrap: anywhere;
    resize: none;
  }
</style>
