<!-- Prints notes, and asks first if their remarks are unclear. -->
<script lang="ts">
  import { onMount, untrack } from 'svelte';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { Action } from '../../../ui/action.svelte.ts';
  import ConfirmDialog from '../../../ui/dialogs/ConfirmDialog.svelte';
  import { checkNotes, printNotes, type ExportChecks } from './exporting.ts';
  import UnclearMarks from './UnclearMarks.svelte';

  let props: { notes: readonly string[] | null; onclose: () => void } = $props();
  // The work may outlive this component.
  const { notes, onclose } = untrack(() => props);
  const app = useApp();
  const t = $derived(i18n.messages.files);
  let question = $state.raw<ExportChecks | null>(null);

  async function print(checks: ExportChecks): Promise<void> {
    question = null;
    await printNotes(app, notes, checks);
    onclose();
  }

  onMount(() => {
    if (notes?.length !== 1) app.toast.show(t.preparing);
    void checkNotes(app, notes).then((checks) =>
      checks.unclear.length > 0 ? void (question = checks) : print(checks),
    );
  });
</script>

{#if question !== null}
  {const checks = $derived(question)}
  <ConfirmDialog
    title={t.unclear.printTitle}
    confirmLabel={t.unclear.print}
    action={new Action()}
    danger={false}
    onconfirm={() => void print(checks)}
    {onclose}
  >
    <UnclearMarks warning={t.unclear.warning} notes={checks.unclear} />
  </ConfirmDialog>
{/if}
