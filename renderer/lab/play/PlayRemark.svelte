<!-- The verdict of a replay, or the reason why the run cannot continue. -->
<script lang="ts">
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import Banner from '../../ui/feedback/Banner.svelte';
  import type { PlayState } from './play-state.svelte.ts';

  let { play }: { play: PlayState } = $props();
  const t = $derived(i18n.messages.lab);
  const words = $derived(t.played);
  const remark = $derived(play.isReplaying ? null : play.remark);
</script>

<div role="status">
  {#if !play.isConnected}
    <Banner rank={null} title={words.ended} text={words.endedText} isGrave testId="play-ended" />
  {:else if play.isOutdated}
    <Banner rank={null} title={words.outdated} text={words.outdatedText} testId="play-outdated" />
  {:else if remark?.type === 'differs'}
    <Banner rank={null} title={words.differs(remark.step)} text={words.differsText} testId="play-differs" />
  {:else if remark !== null}
    {const { verdict, changedSteps } = $derived(remark)}
    {const isGood = $derived(verdict === 'gone' || verdict === 'none')}
    <Banner
      rank={null}
      title={words.verdicts[verdict]}
      text={t.checked.sentences(
        changedSteps > 0 ? words.changedSteps(changedSteps) : '',
        verdict === 'gone' ? words.checkAgain : '',
      )}
      isNews={isGood}
      isGrave={!isGood && verdict !== 'unknown'}
      testId="play-verdict"
      type={verdict}
    />
  {/if}
</div>

<style>
  div > :global(.banner) {
    margin-bottom: 6px;
    border-radius: var(--radius);
    font-size: 13px;
    line-height: 18px;
  }
</style>
