<script lang="ts">
  import { isTypedName } from '../../../../src/api/shared/names.ts';
  import type { ClusterStatus } from '../../../../src/api/contract.ts';
  import ConfirmDialog from '../../../ui/dialogs/ConfirmDialog.svelte';
  import { Action } from '../../../ui/action.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { isWaitingAfterUpdate } from './after-update.ts';

  interface Props {
    cluster: ClusterStatus;
    /** The names of the missing laptops. */
    names: readonly string[];
    /** The names of the other laptops that are connected. */
    here: readonly string[];
    onclose: () => void;
  }
  let { cluster, names, here, onclose }: Props = $props();
  const app = useApp();
  const t = $derived(i18n.messages.recovery);
  const isAfterUpdate = $derived(isWaitingAfterUpdate(cluster));
  const words = $derived(isAfterUpdate ? t.update : here.length === 0 ? t : { ...t, ...t.together });
  const recovering = new Action();
  const inputId = $props.id();
  let typed = $state('');
  const fits = $derived(isTypedName(typed, cluster.name));

  async function recover(): Promise<void> {
    if (await recovering.run(() => app.connection.call('recover', { clusterName: typed }))) onclose();
  }
</script>

<ConfirmDialog
  title={words.recoverTitle(cluster.name)}
  confirmLabel={recovering.busy ? t.recovering : words.recoverAction}
  action={recovering}
  disabled={!fits}
  onconfirm={() => void recover()}
  {onclose}
>
  {#if !isAfterUpdate}
    <p data-testid="offline-needs-no-recovery"><b>{t.recoverNotNeeded}</b> {t.recoverOnlyIfLost}</p>
    {#if here.length > 0}<p>{t.together.follow(here)} {t.together.once}</p>{/if}
    <p>{t.recoverWarning(names)}</p>
  {/if}
  <p>{words.recoverTwo}</p>
  <p>{words.recoverReturn}</p>
  {#if cluster.members.some(({ self, guest }) => guest && !self)}<p>
      {i18n.messages.access.former.guests}
    </p>{/if}
  <div class="field">
    <label for={inputId}>{t.recoverType(cluster.name)}</label>
    <input
      id={inputId}
      class="input"
      maxlength="200"
      autocomplete="off"
      spellcheck="false"
      data-testid="recover-name"
      bind:value={typed}
    />
  </div>
</ConfirmDialog>
