<!-- Offers to remove laptops that have not been seen for two weeks, because they increase the quorum size. -->
<script lang="ts">
  import type { ClusterStatus } from '../../../../src/api/contract.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { isLocalObserver } from '../../../client/quorum.ts';
  import RemoveDialog from '../invites/RemoveDialog.svelte';
  import Offer from '../Offer.svelte';

  let { cluster }: { cluster: ClusterStatus } = $props();
  const app = useApp();
  const t = $derived(i18n.messages.cluster);
  const counts = (member: string): boolean => cluster.members.some((line) => line.member === member && !line.observer);
  const members = $derived((app.member.status?.unseen ?? []).map(({ member }) => member).filter(counts));
  const names = $derived(members.map((member) => app.member.distinctNameOf(member)));
  let isAsked = $state(false);
</script>

<!-- Without a leader, it may be this laptop that has been out of touch. -->
{#if members.length > 0 && cluster.writable && !isLocalObserver(cluster)}
  <Offer
    title={t.unseen(names)}
    text={t.unseenText}
    label={t.removeUnseen(members.length)}
    testId="unseen-laptops"
    actionTestId="remove-unseen"
    onclick={() => (isAsked = true)}
  />
{/if}

{#if isAsked && members.length > 0}
  <RemoveDialog title={t.removeTitle(i18n.list(names))} {members} onclose={() => (isAsked = false)}>
    {#if i18n.list(names) !== i18n.fullList(names)}<p>{i18n.fullList(names)}</p>{/if}
    <p>{t.removeUnseenText}</p>
  </RemoveDialog>
{/if}
