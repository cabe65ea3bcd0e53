<!-- Shows a real cluster at the playback position of a recording, using the practice lab's components. -->
<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import type { LogLine } from '../../../src/api/contract.ts';
  import { traceDelayMs } from '../../../src/api/cluster/trace.ts';
  import type { EntryView, LabView } from '../../../src/simulation/lab/view/view.ts';
  import Icon from '../../ui/Icon.svelte';
  import Controls from '../../lab/time/Controls.svelte';
  import type { FaultItem, FaultPage, FaultTarget } from '../../lab/inspector/fault-items.ts';
  import Keys from '../../lab/keys/Keys.svelte';
  import { playerCommands, handleKey } from '../../lab/keys/commands.ts';
  import Stage from '../../lab/Stage.svelte';
  import Timeline from '../../lab/time/Timeline.svelte';
  import { command } from '../commands/commands.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import Entries from './Entries.svelte';
  import { entryLabel } from './entry-label.ts';
  import { liveEventSentence, liveRoles, idleSentence } from './live-sentence.ts';
  import { logSentence } from './log-sentence.ts';
  import type { Playback } from './playback.svelte.ts';
  import { countUntil } from './replay/search.ts';
  import { liveMembers, type EntryPosition } from './replay/live-view.ts';

  interface Props {
    playback: Playback;
    /** Finds an entry in the log of this laptop. */
    lineOf?: ((entry: EntryPosition) => LogLine | undefined) | undefined;
    /** Returns the menu of a member. */
    itemsOf?: (member: string) => readonly FaultItem[];
    onsave?: () => void;
    onopen: () => void;
    /** Rendered next to the playback controls. */
    children: Snippet;
  }
  let { playback, lineOf, itemsOf, onsave, onopen, children }: Props = $props();
  const app = useApp();
  const t = $derived(i18n.messages);

  /** The minimum on-screen duration of a message. */
  const flightMs = 450;
  const sentenceMs = 3_000;
  /** A member counts as behind if it lacks an entry that was committed this long ago. */
  const behindMs = 1_000;

  const atMs = $derived(playback.atMs);
  const startMs = $derived(playback.replay.startMs);
  const cluster = $derived(playback.replay.stateAt(atMs));
  const shown = $derived(liveMembers(cluster, wordsOf));
  const messages = $derived(playback.isStill ? [] : playback.replay.flights.at(atMs, flightMs * playback.speed, shown));
  const view: LabView = $derived({ ...shown, atMs, messages, event: null, broken: null });
  const timeline = $derived(playback.replay.timeline(playback.endMs));

  const nameOf = (id: string): string => playback.names.get(id) || t.live.formerLaptop;
  const names = $derived([...playback.names.keys()].map(nameOf));
  const words = $derived({ ...t.lab, names: shown.ids.map(nameOf) });
  const roles = $derived(liveRoles(shown.members, t, shown.ids.map(relayOf)));

  let historyMs = $state(0);
  const history = $derived(historyMs === 0 ? [] : playback.replay.flights.between(atMs - historyMs, atMs, shown.ids));
  /** The timeline covers every laptop in the recording, but the diagram only those in the ring. */
  const periods = $derived.by(() => {
    const ids = [...playback.names.keys()];
    return timeline.periods.flatMap(({ member, fromMs, toMs, ...period }) => {
      const number = shown.ids.indexOf(ids[member] ?? '');
      return number === -1 ? [] : { ...period, member: number, fromMs: startMs + fromMs, toMs: startMs + toMs };
    });
  });

  const event = $derived.by(() => {
    const { story } = playback.replay;
    const events = playback.isPlaying && playback.speed >= 1 ? story.headlines : story.events;
    const latest = events[countUntil(events, atMs) - 1];
    return latest !== undefined && atMs - latest.atMs < sentenceMs ? latest : undefined;
  });
  const outdated = $derived(
    playback.isFollowing ? (app.member.cluster?.featureLevel.heldBackBy.map(({ name }) => name) ?? []) : [],
  );
  const sentence = $derived(
    event === undefined
      ? idleSentence(view, playback.replay.story.committedBefore(atMs - behindMs, atMs), words.names, outdated, t.live)
      : liveEventSentence(event, names, t),
  );
  const moment = $derived(playback.isFollowing ? t.live.now : i18n.exactTime(atMs));

  const commands = $derived(playerCommands(playback, t.lab));
  let showsKeys = $state(false);
  onMount(() => playback.run(() => messages.length > 0 || history.length > 0));

  /** A recording has no relays, so only the live state shows them. */
  function relayOf(id: string): string | null {
    const line = playback.isFollowing ? app.member.cluster?.members.find(({ member }) => member === id) : undefined;
    return line?.through === undefined ? null : nameOf(line.through);
  }

  function wordsOf(entry: EntryPosition): Pick<EntryView, 'text' | 'label'> {
    const line = lineOf?.(entry);
    if (line === undefined) return { text: t.live.entry };
    return { text: logSentence(t, line), label: entryLabel(t.live.panel, line.what) };
  }

  function pageOf(target: FaultTarget): FaultPage | null {
    const id = target.type === 'member' ? shown.ids[target.member] : undefined;
    return id === undefined ? null : { title: nameOf(id), items: itemsOf?.(id) ?? [] };
  }
</script>

<svelte:window onkeydown={(key: KeyboardEvent) => handleKey(key, commands, () => (showsKeys = true))} />

<Stage
  {view}
  t={words}
  {roles}
  source="trace"
  isStill={playback.isStill}
  {history}
  {periods}
  onhistory={(ms: number) => (historyMs = ms)}
  {pageOf}
  {sentence}
  event={event?.type}
  hint={playback.isStill ? t.live.stillHint : traceDelayMs(shown.ids.length) > 0 ? t.live.sampleHint : t.live.hint}
>
  {#snippet menuItems()}
    {#if onsave !== undefined}
      <button type="button" role="menuitem" data-testid="save-recording" onclick={onsave}>
        <Icon name="box" />{t.live.file.save}
      </button>
    {/if}
    <button type="button" role="menuitem" data-testid="open-recording" onclick={onopen}>
      <Icon name="play" />{command(app, 'recording').label}
    </button>
    <button type="button" role="menuitem" onclick={() => (showsKeys = true)}>
      <Icon name="info" />{t.lab.menu.keys}<kbd>?</kbd>
    </button>
  {/snippet}
  {#snippet belowLogs()}<Entries member={shown.members[0]} {lineOf} isLive={playback.isLive} />{/snippet}
  {#snippet time()}
    <Controls player={playback} {atMs} time={moment} end={children}>
      {#if playback.isLive && !playback.isFollowing}
        <button type="button" class="button soft" data-testid="live-now" onclick={() => playback.follow()}>
          {t.live.toNow}
        </button>
      {/if}
    </Controls>
    <Timeline
      {timeline}
      {names}
      atMs={Math.min(atMs - startMs, timeline.endMs)}
      endMs={timeline.endMs}
      time={moment}
      isFull
      onseek={(ms: number) => playback.seek(startMs + ms)}
    />
  {/snippet}
</Stage>

{#if showsKeys}<Keys {commands} onclose={() => (showsKeys = false)} />{/if}
