<!-- The visible part of one log, starting at entry `origin`, with its commit index and the leader's markers. -->
<script lang="ts">
  import type { EntryView, GroupView, MemberView } from '../../../src/simulation/lab/view/view.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import Entry from './Entry.svelte';
  import { describeGroup } from '../inspector/facts.ts';
  import { truncateToWidth, initialsOf, textWidth } from '../names.ts';
  import type { NarrationStrings } from '../sentence.ts';
  import { termColor } from '../terms.ts';

  interface Props {
    t: NarrationStrings;
    member: MemberView;
    /** The leader's knowledge of this log. */
    progress: { readonly nextIndex: number; readonly matchIndex: number } | undefined;
    contradicted: ReadonlySet<number>;
    hasWords: boolean;
    origin: number;
    /** The last visible index. */
    end: number;
    cellWidth: number;
    height: number;
    /** The distance of the leader's markers from the boxes. */
    markerGap: number;
  }
  let { t, member, progress, contradicted, hasWords, origin, end, cellWidth, height, markerGap }: Props = $props();
  const { logs: words, facts } = $derived(i18n.messages.stage);
  const { log, snapshot, snapshotIndex, commitIndex, durableIndex, lastIndex } = $derived(member);

  const gap = $derived(cellWidth < 28 ? 2 : cellWidth < 36 ? 3 : 5);
  const xOf = (index: number): number => (index - origin) * cellWidth;
  const middleOf = (index: number): number => xOf(index) + (cellWidth - gap) / 2;
  const isVisible = (index: number): boolean => index >= origin && index <= end;
  const initials = (members: readonly number[]): string => members.map((each) => initialsOf(each, t)).join('');

  function wordOf({ kind, text, label, group }: EntryView): string {
    if (label !== undefined) return label;
    if (kind === 'configuration') return group === undefined ? '' : groupWord(group);
    return kind === 'no-op' ? '★' : hasWords ? text : '';
  }

  function groupWord({ voters, votersOutgoing, learners }: GroupView): string {
    if (votersOutgoing.length > 0) return words.joint;
    const names = initials(voters) + (learners.length > 0 ? `+${initials(learners)}` : '');
    if (textWidth(names, 10) <= cellWidth - gap - 10) return names;
    return words.members(voters.length, learners.length);
  }

  function titleOf({ index, term, kind, text, group }: EntryView): string {
    const content = kind === 'command' ? text : group === undefined ? words[kind] : describeGroup(group, t, facts);
    return words.entry(index, term, content);
  }
</script>

{#if snapshotIndex >= origin}
  {const width = $derived(xOf(Math.min(snapshotIndex, end) + 1) - gap)}
  {const position = $derived(words.snapshot(snapshotIndex, snapshot?.lastTerm ?? null))}
  {const members = $derived(snapshot && !member.reported ? initials(snapshot.group.voters) : '')}
  <g class="snapshot" style:--term={termColor(snapshot?.lastTerm ?? 0)} data-testid="lab-snapshot">
    <rect {width} {height} rx="3" />
    {#if snapshot}<rect class="edge" x={width - 5} width="5" {height} rx="2" />{/if}
    {#if height >= 22}
      <text class="strong" x={width / 2} y={height / 2 - 2}>
        {truncateToWidth(`${words.snapshotName} ${members}`, width - 8, 10.5)}
      </text>
    {/if}
    <text x={width / 2} y={height / 2 + (height >= 22 ? 10 : 4)}>{truncateToWidth(position, width - 8, 10.5)}</text>
  </g>
{:else if lastIndex > 0 && lastIndex < origin}
  <text class="behind" y={height / 2 + 4}>{words.behind(lastIndex)}</text>
{/if}
{#each log.filter(({ index }) => index > snapshotIndex && isVisible(index)) as entry (entry.index - origin)}
  {const isCommitted = $derived(entry.index <= commitIndex)}
  <Entry
    {entry}
    word={wordOf(entry)}
    title={titleOf(entry)}
    {isCommitted}
    isOnDisk={entry.index <= durableIndex}
    isContradicted={isCommitted && contradicted.has(entry.index)}
    x={xOf(entry.index)}
    width={cellWidth - gap}
    {height}
  />
{/each}
{#if isVisible(commitIndex)}
  <path class="commit" d="M{xOf(commitIndex + 1) - gap / 2} -2v{height + 4}" data-testid="lab-commit" />
{/if}
{#if progress !== undefined && isVisible(progress.matchIndex)}
  <circle
    class="match"
    cx={middleOf(progress.matchIndex)}
    cy={height + markerGap + 3}
    r="2.75"
    data-testid="lab-match"
  />
{/if}
{#if progress !== undefined && progress.nextIndex >= origin && progress.nextIndex <= end + 1}
  {const x = $derived(progress.nextIndex <= end ? middleOf(progress.nextIndex) : xOf(end + 1))}
  <path class="next" d="M{x} {height + markerGap}l4 6h-8z" data-testid="lab-next" />
{/if}

<style>
  .snapshot > rect {
    fill: var(--ink-2);
  }
  .snapshot > .edge {
    fill: color-mix(in srgb, var(--term) 55%, var(--raised));
  }
  text {
    fill: var(--raised);
    font: 500 10.5px var(--sans);
    text-anchor: middle;
  }
  .strong {
    font-weight: 700;
  }
  .behind {
    fill: var(--ink-3);
    font-size: 12px;
    text-anchor: start;
  }
  .commit {
    stroke: var(--accent);
    stroke-width: 3;
    stroke-linecap: round;
  }
  .match,
  .next {
    fill: var(--leader);
  }
</style>
