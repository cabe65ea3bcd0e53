<!-- The button that empties the bin, and its confirmation, which says what will be erased and what will stay. -->
<script lang="ts">
  import type { EmptiedBin } from '../../../src/api/contract.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { Action } from '../../ui/action.svelte.ts';
  import ConfirmDialog from '../../ui/dialogs/ConfirmDialog.svelte';
  import RemainingCopies from './RemainingCopies.svelte';

  /** `isOffered` hides only the button, so that an open dialog survives a colleague's changes. */
  let { isOffered }: { isOffered: boolean } = $props();
  const app = useApp();
  const t = $derived(i18n.messages.bin.emptying);
  const emptying = new Action();
  let asked = $state.raw<EmptiedBin | null>(null);

  async function ask(): Promise<void> {
    emptying.clear();
    asked = await app.connection.call('bin.previewEmpty', {});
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

{#if asked !== null}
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
      onconfirm={() => void emptying.run(() => empty(index))}
      onclose={() => (asked = null)}
    >
      <p>{app.groups.isPrivate ? t.erasesPrivate(erased) : t.erases(erased)}</p>
      {@render whatStays()}
      <RemainingCopies />
    </ConfirmDialog>
  {/if}
{/if}
