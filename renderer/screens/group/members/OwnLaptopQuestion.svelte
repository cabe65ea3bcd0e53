<!-- Asks whether a laptop with the user's name is theirs, and then offers the next step that the answer suggests. -->
<script lang="ts">
  import type { NamesakeLine } from '../../../../src/api/contract.ts';
  import { isLocalObserver } from '../../../client/quorum.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import Banner from '../../../ui/feedback/Banner.svelte';
  import RetirementOffer from './RetirementOffer.svelte';

  const app = useApp();
  const t = $derived(i18n.messages);
  const words = $derived(t.ownLaptops);
  const cluster = $derived(app.member.cluster);
  const asked = $derived(app.member.namesakes.find(({ state }) => state === 'unanswered'));
  /** The laptop of the last answer, until the user declines the offer that follows it. */
  let answered = $state<string | null>(null);
  const answerState = $derived(app.member.namesakes.find(({ member }) => member === answered)?.state);
  const laptop = $derived(cluster?.members.find(({ member }) => member === answered));
  /** A recovery has left it out, but it can still rejoin. */
  const former = $derived(
    cluster?.recovery?.former.find(({ member, needsApproval }) => member === answered && !needsApproval),
  );
  const mayRemove = $derived(answerState === 'own' && cluster !== null && !isLocalObserver(cluster));

  function answer({ member }: NamesakeLine, isMine: boolean): void {
    // A laptop that only goes offline later is not lost.
    const isOnline = app.member.laptops.some((each) => each.member === member && each.connected);
    answered = isMine && isOnline ? null : member;
    void app.toast.catching(() => app.connection.call('setOwnLaptop', { member, isMine }));
  }

  function rename(): void {
    answered = null;
    app.navigation.show('settings');
  }
</script>

<div role="status">
  {#if laptop !== undefined && answerState === 'other'}
    <Banner
      rank="own-laptop"
      title={words.sharedName.title(laptop.name)}
      text={words.sharedName.text}
      isNews
      testId="shared-name"
    >
      <button type="button" class="button" data-testid="change-name" onclick={rename}>{words.sharedName.change}</button>
      <button type="button" class="button" data-testid="keep-name" onclick={() => (answered = null)}>
        {words.sharedName.keep}
      </button>
    </Banner>
  {:else if laptop?.connected === false && mayRemove}
    <RetirementOffer {laptop} {...words.offline} testId="retired-laptop" onkeep={() => (answered = null)} />
  {:else if former !== undefined && mayRemove}
    <RetirementOffer
      laptop={former}
      {...t.access.oldLaptop.mayReturn}
      testId="retired-laptop"
      onkeep={() => (answered = null)}
    />
  {:else if asked !== undefined}
    {const question = $derived(asked.isFormer ? words.formerQuestion : words.question)}
    <Banner
      rank="own-laptop"
      title={question(app.member.namesakeNameOf(asked))}
      text={words.effect}
      isNews
      testId="own-laptop-question"
    >
      <button type="button" class="button" data-testid="own-laptop-yes" onclick={() => answer(asked, true)}>
        {words.yes}
      </button>
      <button type="button" class="button" data-testid="own-laptop-no" onclick={() => answer(asked, false)}>
        {words.no}
      </button>
    </Banner>
  {/if}
</div>
