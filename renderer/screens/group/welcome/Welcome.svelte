<!-- The screens of a laptop without a group. -->
<script lang="ts">
  import type { MemberStatus } from '../../../../src/api/contract.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import SoloScreen from '../../shared/SoloScreen.svelte';
  import Rejoining from '../recovery/Rejoining.svelte';
  import Asking from './Asking.svelte';
  import Joining from './Joining.svelte';
  import Outcome from './Outcome.svelte';
  import PrivateStart from './PrivateStart.svelte';
  import Repairing from './Repairing.svelte';
  import Start from './Start.svelte';

  let { status }: { status: MemberStatus } = $props();
  const app = useApp();
  const phase = $derived(status.phase);
  // A fixed offset for every screen, so that titles do not move when sections expand.
  const top = 'max(0px, 50vh - 300px)';
</script>

<SoloScreen {top}>
  {#if app.groups.isPrivate}
    <PrivateStart {phase} />
  {:else if phase.type === 'asking'}
    <Asking {phase} self={status.self} />
  {:else if phase.type === 'joining'}
    <Joining {phase} self={status.self} />
  {:else if phase.type === 'repairing'}
    <Repairing {phase} cluster={status.cluster} />
  {:else if phase.type === 'rejoining'}
    <Rejoining {phase} cluster={status.cluster} />
  {:else if
    phase.type === 'refused' ||
    phase.type === 'join-failed' ||
    phase.type === 'invite-failed' ||
    ('copy' in phase && phase.copy === null)
  }
    <Outcome {phase} />
  {:else if app.restore.isShown}
    {#await import('./RestoreSteps.svelte') then { default: RestoreSteps }}<RestoreSteps />{/await}
  {:else}
    <Start self={status.self} />
  {/if}
</SoloScreen>
