<!-- Keeps a guided restore in view while the window shows a group. -->
<script lang="ts">
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import Banner from '../../ui/feedback/Banner.svelte';
  import { showRecoveredText } from '../shared/show-recovered-text.ts';
  import { failureOfStep, nameOfChoice } from './restore-choices.ts';

  const app = useApp();
  const { restore, groups } = app;
  const t = $derived(i18n.messages);
  const words = $derived(t.restore);
  const failed = $derived(restore.steps.find(({ state }) => state.type === 'failed'));
  const toJoin = $derived(restore.steps.filter(({ action, state }) => action === 'join' && state.type === 'waiting'));
  const outcomes = $derived(restore.steps.flatMap(({ state }) => (state.type === 'done' ? state : [])));
  const incomplete = $derived(
    restore.steps.filter(({ state }) => state.type === 'done' && state.incompleteNotes.length > 0),
  );
  const isReviewed = (folder: string): boolean => folder === groups.shown && app.member.status?.foundTexts === 0;
  const toReview = $derived(
    outcomes.flatMap(({ folder, recovered }) => (recovered > 0 && !isReviewed(folder) ? folder : [])),
  );
  const summary = $derived.by(() => {
    const merged = outcomes.reduce((sum, outcome) => sum + outcome.merged, 0);
    const withText = new Set(toReview.map((folder) => groups.nameOf(folder)));
    const titles = outcomes.flatMap(({ incompleteNotes }) => incompleteNotes.map((title) => title || t.notes.untitled));
    return [
      ...(merged > 0 ? [words.merged(merged)] : []),
      ...(withText.size > 0 ? [words.textIn([...withText])] : []),
      ...(titles.length > 0 ? [t.backupKeys.lacks(titles)] : []),
    ].join(' ');
  });
</script>

{#snippet close(label: string)}
  <button type="button" class="button quiet" data-testid="close-restore" onclick={() => void restore.postpone()}>
    {label}
  </button>
{/snippet}

{#if failed !== undefined}
  <Banner
    rank="restore"
    title={words.failed(nameOfChoice(failed))}
    text={failureOfStep(failed) ?? ''}
    testId="restore-banner"
  >
    <button type="button" class="button" onclick={() => restore.decide(failed, failed.action)}>{t.app.tryAgain}</button>
    <button type="button" class="button quiet" onclick={() => restore.decide(failed)}>{words.skip}</button>
    {@render close(words.later)}
  </Banner>
{:else if toJoin.length > 0}
  <Banner
    rank="restore"
    title={words.stillToJoin(toJoin.map(nameOfChoice))}
    text={groups.free === null ? t.groups.full : ''}
    isNews
    testId="restore-banner"
  >
    <button
      type="button"
      class="button"
      disabled={groups.free === null}
      data-testid="continue-restore"
      onclick={() => void restore.showSteps()}
    >
      {words.next}
    </button>
    {@render close(words.later)}
  </Banner>
{:else if restore.unfinished.length > 0}
  <Banner rank="restore" title={words.running} isNews testId="restore-banner" />
{:else}
  <Banner rank="restore" title={words.doneSentence} text={summary} isNews testId="restore-banner">
    {#if toReview[0] !== undefined}
      {const folder = $derived(toReview[0])}
      <button type="button" class="button" data-testid="review-restored" onclick={() => showRecoveredText(app, folder)}>
        {words.review}
      </button>
    {/if}
    {#if incomplete.length > 0}
      <button type="button" class="button" data-testid="show-incomplete" onclick={() => void restore.showSteps()}>
        {words.show}
      </button>
    {/if}
    {@render close(t.app.close)}
  </Banner>
{/if}
