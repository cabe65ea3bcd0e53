<!-- Offers the update that a backup from the file manager needs. -->
<script lang="ts">
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { Action } from '../../ui/action.svelte.ts';
  import ConfirmDialog from '../../ui/dialogs/ConfirmDialog.svelte';
  import UpdateOffer from '../shared/UpdateOffer.svelte';

  let { onclose }: { onclose: () => void } = $props();
  const t = $derived(i18n.messages);
  const action = new Action();
</script>

<ConfirmDialog
  title={t.outdated.title}
  confirmLabel={t.app.close}
  cancelLabel={null}
  {action}
  danger={false}
  onconfirm={onclose}
  {onclose}
>
  <p>{t.failures['backup-newer']}</p>
  <UpdateOffer />
</ConfirmDialog>
