<script lang="ts">
  import { Action } from '../../../ui/action.svelte.ts';
  import Failure from '../../../ui/feedback/Failure.svelte';
  import { useApp } from '../../../state/app-state.svelte.ts';

  let { label }: { label: string } = $props();
  const app = useApp();
  const cancel = new Action();
</script>

<div><Failure of={cancel} /></div>
<button
  type="button"
  class="button large"
  disabled={cancel.busy}
  data-testid="cancel-join"
  onclick={() => void cancel.run(() => app.connection.call('cancelJoin', {}))}
>
  {label}
</button>

<style>
  div > :global(.error) {
    margin-top: 8px;
  }
  .button {
    margin-top: 28px;
  }
</style>
