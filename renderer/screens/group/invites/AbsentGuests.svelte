<!-- Offers to remove absent guests from a group that is full, or whose update waits for them. -->
<script lang="ts">
  import type { ClusterStatus } from '../../../../src/api/contract.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { guestsInTheWay } from '../../../state/group/guests.ts';
  import { Action } from '../../../ui/action.svelte.ts';
  import ConfirmDialog from '../../../ui/dialogs/ConfirmDialog.svelte';
  import Offer from '../Offer.svelte';

  let { cluster }: { cluster: ClusterStatus } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const guests = $derived(guestsInTheWay(cluster));
  const removal = new Action();
  /** The guests at the click, so that the person confirms exactly the shown names. */
  let asked = $state.raw<readonly string[] | null>(null);

  function ask(members: readonly string[]): void {
    removal.clear();
    asked = members;
  }

  async function remove(members: readonly string[]): Promise<void> {
    if (await removal.run(() => app.connection.call('remove', { members: [...members] }))) asked = null;
  }
</script>

{#if guests !== null}
  <Offer
    title={t.observers.absent[guests.reason]}
    text={t.observers.absent.text(guests.members.length)}
    label={t.observers.absent.ask}
    testId="absent-guests"
    actionTestId="remove-absent-guests"
    onclick={() => ask(guests.members)}
  />
{/if}

{#if asked !== null}
  {@const members = asked}
  <ConfirmDialog
    title={t.observers.absent.title(members.length)}
    confirmLabel={t.cluster.removeAction}
    action={removal}
    onconfirm={() => void remove(members)}
    onclose={() => (asked = null)}
  >
    <p>{i18n.fullList(members.map((member) => app.member.nameOf(member)))}</p>
    <p>{t.observers.absent.kept}</p>
  </ConfirmDialog>
{/if}
