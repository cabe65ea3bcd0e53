<!-- The slow motion switch, and the state of the replayed entry: which voters have confirmed it, and when. -->
<script lang="ts">
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { confirmationsIn, type TracedCommit } from '../replay/commit-timeline.ts';
  import { commitSentence, roundedMs } from './commit-sentence.ts';

  /** More voters than this are shown as dots, so that they fit in a narrow window. */
  const maxNamedVoters = 5;

  let { isOn, replayed }: { isOn: boolean; replayed: TracedCommit | null } = $props();
  const app = useApp();
  const t = $derived(i18n.messages.live.panel.slowMotion);
  const nameOf = (member: string): string => app.member.distinctNameOf(member);
  const voters = $derived.by(() => {
    const confirmations = confirmationsIn(replayed?.steps ?? []);
    return (replayed?.voters ?? []).map((member) => {
      const step = confirmations.find((each) => each.member === member);
      return { member, name: nameOf(member), time: step && t.time(roundedMs(step.afterMs)) };
    });
  });
  const sentence = $derived(replayed === null ? t.idle : t.slowed(commitSentence(t, replayed, nameOf)));
</script>

<div class="replay" class:on={isOn} data-testid="raft-replay" data-steps={replayed?.steps.length}>
  <label>
    <input
      type="checkbox"
      checked={isOn}
      data-testid="slow-motion"
      onchange={() => void app.toasting(() => app.settings.change({ slowMotion: !isOn }))}
    />{t.label}
  </label>
  {#if voters.length > 0}
    <ul class:dots={voters.length > maxNamedVoters} aria-label={t.voters}>
      {#each voters as { member, name, time } (member)}
        <li
          class:confirmed={time !== undefined}
          title={name}
          data-testid="raft-voter"
          data-confirmed={time !== undefined}
        >
          <span class="one-line" dir="auto">{name}</span>
          {#if time !== undefined}<span class="time">{time}</span>{/if}
        </li>
      {/each}
    </ul>
  {/if}
  {#if isOn}<p class="one-line" title={sentence} data-testid="raft-step">{sentence}</p>{/if}
</div>

<style>
  .replay {
    display: grid;
    grid-template: 32px / auto minmax(0, 1fr);
    align-items: center;
    column-gap: 12px;
  }
  .on {
    height: 52px;
    /* A step must not cause a layout of the whole page. */
    contain: size layout;
  }
  label {
    display: flex;
    align-items: center;
    gap: 6px;
    height: 32px;
    color: var(--ink-2);
    font-weight: 550;
  }
  input {
    margin: 0;
    accent-color: var(--accent);
  }
  ul,
  li {
    display: flex;
    gap: 5px;
    min-width: 0;
  }
  li {
    flex: 0 1 112px;
    justify-content: center;
    padding: 1px 6px;
    overflow: hidden;
    border: 1px dashed var(--line-strong);
    border-radius: var(--radius-small);
    color: var(--ink-2);
    font-size: 12px;
    white-space: nowrap;
  }
  .confirmed {
    border: 1px solid var(--accent);
    background: var(--accent-soft);
    color: var(--ink);
  }
  .time {
    font-weight: 600;
  }
  .dots {
    gap: 2px;
  }
  .dots > li {
    flex-basis: 14px;
    height: 14px;
    padding: 0;
    font-size: 0;
  }
  .dots > .confirmed {
    background: var(--accent);
  }
  p {
    grid-column: 1 / -1;
  }
</style>
