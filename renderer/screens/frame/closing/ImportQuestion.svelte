<!-- Asks for confirmation before switching groups during an import, which reloads the page. -->
<script lang="ts">
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { Action } from '../../../ui/action.svelte.ts';
  import ConfirmDialog from '../../../ui/dialogs/ConfirmDialog.svelte';

  const app = useApp();
  const words = $derived(i18n.messages.groups);
  const switching = new Action();
</script>

<ConfirmDialog
  title={words.importing.title}
  confirmLabel={words.importing.proceed}
  cancelLabel={words.unsaved.stay}
  action={switching}
  danger={false}
  onconfirm={() => void switching.run(() => app.closing.proceed())}
  onclose={() => void app.closing.stay()}
>
  <p data-testid="import-question">{words.importing.text}</p>
</ConfirmDialog>
