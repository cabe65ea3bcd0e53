<!-- Offers to remove the guests of invites in one step, and says what happens to their notes. -->
<script lang="ts">
  import type { InviteLine } from '../../../../src/api/contract.ts';
  import type { GroupFolder } from '../../../../src/api/shell/groups.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { guestsOf, removeGuests } from '../../../state/group/guests.ts';
  import { Action } from '../../../ui/action.svelte.ts';
  import { closeDialog } from '../../../ui/dialogs/close-dialog.ts';
  import NeedsMajority from '../../shared/NeedsMajority.svelte';
  import Dialog from '../../../ui/dialogs/Dialog.svelte';
  import Failure from '../../../ui/feedback/Failure.svelte';
  import GuestList from './GuestList.svelte';

  interface Props {
    invites: readonly InviteLine[];
    /** The invites' group, if it is not the current one. */
    folder?: GroupFolder | null;
    /** Set if the window is closing. Resumes closing, whether or not the guests were removed. */
    onproceed?: () => void;
    onclose: () => void;
  }
  let { invites, folder = null, onproceed, onclose }: Props = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const removal = new Action();
  /** Captured on click, because the list would otherwise empty during the removal. */
  let confirmed = $state.raw<readonly InviteLine[] | null>(null);
  let staying = $state(0);
  const shown = $derived(confirmed ?? invites);
  const isShownGroup = $derived(folder === null || folder === app.groups.shown);

  async function remove(): Promise<void> {
    confirmed = shown;
    const member = folder === null ? app.connection : app.groups.memberOf(folder);
    const isDone = await removal.run(async () => {
      staying = await removeGuests(member, shown);
    });
    if (isDone && staying === 0) (onproceed ?? onclose)();
  }
</script>

{#if staying > 0}
  <Dialog title={t.guests.staying(staying)} data-testid="guests-staying" onclose={onproceed ?? onclose}>
    <div class="words"><p>{t.guests.stayingText}</p></div>
    <div class="actions"><button type="button" class="button" onclick={closeDialog}>{t.app.close}</button></div>
  </Dialog>
{:else}
  <Dialog title={t.guests.title(guestsOf(shown).length)} class="guests-dialog" data-testid="guests-dialog" {onclose}>
    <div class="words">
      {#if onproceed !== undefined && app.groups.others.length > 0}
        <p><b>{t.groups.guestsIn(app.groups.nameOf(folder ?? app.groups.shown))}</b></p>
      {/if}
      <p>{shown.some(({ guestsVote }) => guestsVote) ? t.guests.reason : t.observers.removeReason}</p>
      <GuestList invites={shown} />
      <p>{t.guests.notes}</p>
      {#if isShownGroup}<NeedsMajority />{/if}
      <Failure of={removal} />
    </div>
    <div class="actions">
      {#if onproceed === undefined}
        <button type="button" class="button" data-testid="keep-guests" onclick={closeDialog}>{t.guests.keep}</button>
      {:else}
        <button type="button" class="button quiet" data-testid="cancel-button" onclick={closeDialog}>
          {t.app.cancel}
        </button>
        <button type="button" class="button" disabled={removal.busy} data-testid="keep-guests" onclick={onproceed}>
          {t.guests.keepAndClose}
        </button>
      {/if}
      <button
        type="button"
        class="button danger"
        disabled={removal.busy || (isShownGroup && !app.member.hasMajority)}
        data-testid="confirm-button"
        onclick={() => void remove()}
      >
        {#if removal.busy}{t.guests.removing}{:else}{onproceed ? t.guests.removeAndClose : t.guests.remove}{/if}
      </button>
    </div>
  </Dialog>
{/if}

<style>
  :global(.guests-dialog) {
    width: min(600px, calc(100vw - 48px));
  }
  .words {
    --around: 352px;
    row-gap: 12px;
  }
</style>
