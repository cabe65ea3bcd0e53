<script lang="ts">
  import { Action } from '../../ui/action.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';

  const app = useApp();
  const words = $derived(i18n.messages.report);
  const saving = new Action();

  async function save(): Promise<void> {
    try {
      const file = await app.shell.saveReport();
      if (file !== null) app.toast.show(words.saved(file));
    } catch {
      app.toast.show(words.failed);
    }
  }
</script>

<button
  type="button"
  class="button"
  aria-busy={saving.busy}
  data-testid="save-report"
  onclick={() => void saving.run(save)}
>
  {words.save}
</button>
