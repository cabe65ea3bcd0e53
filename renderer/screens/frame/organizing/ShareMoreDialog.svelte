<!-- Asks before a new name of a tag shares more notes with browsers. Undo cannot take back what visitors have read. -->
<script lang="ts">
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import type { SharingRename } from '../../../state/organizing/tags-state.svelte.ts';
  import { Action } from '../../../ui/action.svelte.ts';
  import ConfirmDialog from '../../../ui/dialogs/ConfirmDialog.svelte';

  let { rename }: { rename: SharingRename } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const titles = $derived(rename.notes.map((note) => app.notes.find(note)?.title || t.notes.untitled));

  function confirm(): void {
    void app.tags.rename(rename.tag, rename.to, true);
    app.tags.sharingRename = null;
  }
</script>

<ConfirmDialog
  title={t.sharing.more.title(rename.notes.length)}
  confirmLabel={t.sharing.more.action}
  action={new Action()}
  onconfirm={confirm}
  onclose={() => (app.tags.sharingRename = null)}
>
  <p data-testid="share-more">{t.sharing.more.text(rename.tag, rename.to, titles)}</p>
</ConfirmDialog>

<style>
  p {
    overflow-wrap: anywhere;
  }
</style>
