<script lang="ts">
  import { Action } from '../../../ui/action.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';

  let { label }: { label: string } = $props();
  const app = useApp();
  const cancel = new Action();
</script>

{#if cancel.failure !== null}<p class="error" role="alert">{i18n.messages.failures[cancel.failure]}</p>{/if}
<button
  type="button"
  class="button large"
  disabled={cancel.busy}
  data-testid="cancel-join"
  onclick={() => void cancel.run(() => app.connection.call('cancelJoin', {}))}>{label}</button
>

<style>
  p {
    margin-top: 8px;
  }
  .button {
    margin-top: 28px;
  }
</style>
