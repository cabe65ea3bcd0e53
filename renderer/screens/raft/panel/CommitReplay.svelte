<!-- One step of a commit: which voters have confirmed the entry, and when. -->
<script lang="ts">
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { confirmationsIn, type TracedCommit } from '../replay/commit-timeline.ts';
  import { commitSentence } from './commit-sentence.ts';
  import Voters from './Voters.svelte';

  let { commit }: { commit: TracedCommit } = $props();
  const app = useApp();
  const t = $derived(i18n.messages.live.panel.slowMotion);
  const voters = $derived.by(() => {
    const confirmations = confirmationsIn(commit.steps);
    return commit.voters.map((member) => {
      const step = confirmations.find((each) => each.member === member);
      return { member, answer: step === undefined ? 'none' : 'stored', afterMs: step?.afterMs } as const;
    });
  });
  const sentence = $derived(t.slowed(commitSentence(t, commit, (member) => app.member.distinctNameOf(member))));
</script>

<Voters label={t.voters} {voters} />
<p class="one-line" title={sentence} data-testid="raft-step">{sentence}</p>

<style>
  p {
    grid-column: 1 / -1;
  }
</style>
