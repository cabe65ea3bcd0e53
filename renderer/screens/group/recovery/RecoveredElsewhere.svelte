<!-- Offers to rejoin a group that was recovered without this laptop during its repair. -->
<script lang="ts">
  import type { RecoveredElsewhere } from '../../../../src/api/contract.ts';
  import { Action } from '../../../ui/action.svelte.ts';
  import Failure from '../../../ui/feedback/Failure.svelte';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';

  let { all }: { all: readonly RecoveredElsewhere[] } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const rejoining = new Action();
</script>

{#each all as elsewhere (elsewhere.epoch)}
  <p role="status"><b>{t.recovery.elsewhere.behind(elsewhere.by)}</b></p>
  <p>{t.recovery.goOverText}</p>
  <Failure of={rejoining} />
  <button
    type="button"
    class="button primary large"
    disabled={rejoining.busy}
    data-testid="rejoin-button"
    onclick={() => void rejoining.run(() => app.connection.call('rejoin', { epoch: elsewhere.epoch }))}
  >
    {t.recovery.goOverTo(elsewhere.by)}
  </button>
{/each}

<style>
  button {
    margin-top: 12px;
  }
</style>
