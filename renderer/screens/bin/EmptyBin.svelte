<!-- The button that empties the bin, and its confirmation, which says what will be erased and what will stay. -->
<script lang="ts">
  import type { EmptiedBin } from '../../../src/api/contract.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { Action } from '../../ui/action.svelte.ts';
  import NeedsMajority from '../shared/NeedsMajority.svelte';
  import ConfirmDialog from '../../ui/dialogs/ConfirmDialog.svelte';
  import Spinner from '../../ui/feedback/Spinner.svelte';
  import { watch } from '../../ui/watch.svelte.ts';
  import RemainingCopies from './RemainingCopies.svelte';

  /** `isOffered` hides only the button, so that an open dialog survives a colleague's changes. */
  let { isOffered }: { isOffered: boolean } = $props();
  const app = useApp();
  const t = $derived(i18n.messages.bin.emptying);
  const emptying = new Action();
  let asked = $state.raw<EmptiedBin | null>(null);

  /** Set if the dialog was opened without a majority. The preview only counts deletions that are committed. */
  let awaitsMajority = $state(false);
  const isCaughtUp = $derived(app.member.cluster?.writable === true && app.member.status?.waitingEdits === 0);

  watch(
    () => awaitsMajority && isCaughtUp,
    (isDue) => isDue && app.toast.catching(ask),
  );

  async function ask(): Promise<void> {
    emptying.clear();
    if (app.member.hasMajority) asked = await app.connection.call('bin.previewEmpty', {});
    awaitsMajority = asked === null;
  }

  /** Notes that were deleted after the dialog opened, at log index `upTo`, stay in the bin. */
  async function empty(upTo: number): Promise<void> {
    const { erased, kept, keptFor } = await app.connection.call('bin.empty', { upTo });
    await app.bin.load();
    asked = null;
    // Either way, this removes a toast that offers to undo the last deletion.
    if (kept > 0) app.toast.show(t.kept(erased, kept, keptFor));
    else app.toast.close();
  }
</script>

{#if isOffered}
  <button type="button" class="button quiet" data-testid="empty-bin" onclick={() => void app.toast.catching(ask)}>
    {t.open}
  </button>
{/if}

{#if awaitsMajority}
  <ConfirmDialog
    title={t.title}
    confirmLabel={i18n.messages.bin.erasing.action}
    action={emptying}
    disabled
    onconfirm={() => undefined}
    onclose={() => (awaitsMajority = false)}
  >
    {#if app.member.hasMajority}<Spinner label={i18n.messages.app.loadingShort} />{:else}<NeedsMajority />{/if}
  </ConfirmDialog>
{:else if asked !== null}
  {const { index, erased, kept, keptFor } = $derived(asked)}
  {#snippet whatStays()}
    {#if kept > 0}<p data-testid="kept-notes">{t.keeps(kept, keptFor)}</p>{/if}
  {/snippet}
  {#if erased === 0}
    <ConfirmDialog
      title={t.nothingTitle}
      confirmLabel={i18n.messages.app.close}
      cancelLabel={null}
      danger={false}
      action={emptying}
      onconfirm={() => (asked = null)}
      onclose={() => (asked = null)}
    >
      {@render whatStays()}
    </ConfirmDialog>
  {:else}
    <ConfirmDialog
      title={t.title}
      confirmLabel={t.action(erased)}
      action={emptying}
      disabled={!app.member.hasMajority}
      onconfirm={() => void emptying.run(() => empty(index))}
      onclose={() => (asked = null)}
    >
      <p>{app.groups.isPrivate ? t.erasesPrivate(erased) : t.erases(erased)}</p>
      {@render whatStays()}
      <RemainingCopies />
      <NeedsMajority />
    </ConfirmDialog>
  {/if}
{/if}
