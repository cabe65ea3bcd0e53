<!-- Deletes archived notes after a confirmation that says what will be lost. -->
<script lang="ts">
  import type { CopyLine, CopyState } from '../../../../src/api/notes/copies.ts';
  import ConfirmDialog from '../../../ui/dialogs/ConfirmDialog.svelte';
  import Spinner from '../../../ui/feedback/Spinner.svelte';
  import { Action } from '../../../ui/action.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { DelayedFlag } from '../../../ui/delayed-flag.svelte.ts';

  interface Props {
    line: CopyLine;
    /** Null if the notes have not loaded yet, or are unreadable. */
    opened: CopyState | null;
    /** The number of notes with changes that no other laptop has. */
    waiting: number;
    disabled: boolean;
  }
  let { line, opened, waiting, disabled }: Props = $props();
  const app = useApp();
  const words = $derived(i18n.messages.copies);
  const deleting = new Action();
  const isSlow = new DelayedFlag(() => deleting.busy, 400);
  let isAsked = $state(false);

  function ask(): void {
    deleting.clear();
    isAsked = true;
  }

  async function confirm(): Promise<void> {
    const { copy, clusterName } = line;
    await deleting.run(async () => {
      const remainsIn = await app.copies.delete(copy);
      app.notices.add({ type: 'copy-deleted', clusterName, remainsIn });
    });
  }
</script>

<button type="button" class="button quiet" {disabled} data-testid="delete-copy" onclick={ask}>{words.delete}</button>

{#if isAsked}
  <ConfirmDialog
    title={words.deleteTitle(line.clusterName)}
    confirmLabel={words.deleteAction}
    action={deleting}
    onconfirm={() => void confirm()}
    onclose={() => (isAsked = false)}
  >
    <p>{opened === null ? words.deleteUnread : words.deleteNotes(opened.notes.length)}</p>
    {#if waiting > 0}<p class="lost" data-testid="delete-waiting">{words.deleteWaiting(waiting)}</p>{/if}
    {#if waiting > 0 && (app.member.status?.foundTexts ?? 0) > 0}<p>{words.deleteKeepsRecovered}</p>{/if}
    <p>{words.deleteElsewhere}</p>
    {#if line.alsoIn !== null}<p class="path">{words.deleteAlsoIn(line.alsoIn)}</p>{/if}
    {#if isSlow.holds}<Spinner label={words.deleting} />{/if}
  </ConfirmDialog>
{/if}

<style>
  .lost {
    color: var(--danger);
  }
  .path {
    overflow-wrap: anywhere;
    user-select: text;
  }
</style>
