<!-- A rejoining laptop had removed a voter. Its changes wait until someone on this side decides. -->
<script lang="ts">
  import type { ProposedRemoval } from '../../../../src/api/contract.ts';
  import Banner from '../../../ui/feedback/Banner.svelte';
  import { Action } from '../../../ui/action.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { invitesEndSentence } from '../invites/invites-end.ts';

  let { removal }: { removal: ProposedRemoval } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const words = $derived(t.recovery.proposedRemoval);
  const { member, by } = $derived(removal);
  const name = $derived(app.member.distinctNameOf(member));
  const deciding = new Action();
</script>

<Banner
  rank="removal"
  title={words.title(name)}
  text={
    deciding.failure === null
      ? `${words.text(name, by)} ${invitesEndSentence(app.member.status)}`.trim()
      : t.failures[deciding.failure]
  }
  testId="proposed-removal"
  type="removal"
>
  <button
    type="button"
    class="button"
    disabled={deciding.busy}
    data-testid="confirm-removal"
    onclick={() => void deciding.run(() => app.connection.call('remove', { members: [member] }))}
  >
    {words.remove}
  </button>
  <button
    type="button"
    class="button"
    disabled={deciding.busy}
    data-testid="decline-removal"
    onclick={() => void deciding.run(() => app.connection.call('declineRemoval', { member }))}
  >
    {words.keep}
  </button>
</Banner>
