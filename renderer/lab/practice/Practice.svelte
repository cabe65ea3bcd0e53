<!-- The practice lab: a simulated cluster that people watch, break and rewind, with lessons. Needs no member. -->
<script lang="ts">
  import { type Snippet } from 'svelte';
  import { MediaQuery } from 'svelte/reactivity';
  import { encodeRunLink } from '../../../src/api/checked-run/run-link.ts';
  import { slowMotionFactor } from '../../../src/simulation/lab/view/view.ts';
  import Icon from '../../ui/Icon.svelte';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import type { ToastState } from '../../ui/feedback/toast-state.svelte.ts';
  import { watch } from '../../ui/watch.svelte.ts';
  import { readRun, type OpenedRun } from '../checked/read-run.ts';
  import { RunPlayer } from '../checked/run-player.svelte.ts';
  import RunStage from '../checked/RunStage.svelte';
  import RunSteps from '../checked/RunSteps.svelte';
  import Controls from '../time/Controls.svelte';
  import Course from './Course.svelte';
  import { faultPage, type FaultTarget } from '../inspector/fault-items.ts';
  import Keys from '../keys/Keys.svelte';
  import { playerCommands, handleKey } from '../keys/commands.ts';
  import { tracedLegend } from '../legend.ts';
  import { keepOpenedRun, keptOpenedRun } from './kept-runs.ts';
  import { isRequested, labCommands } from './lab-commands.ts';
  import OpenMoment from './OpenMoment.svelte';
  import type { PracticeState } from './practice-state.svelte.ts';
  import Safety from './Safety.svelte';
  import Scaled from '../Scaled.svelte';
  import { rolesOf } from '../inspector/selection.ts';
  import Stage from '../Stage.svelte';
  import Timeline from '../time/Timeline.svelte';

  interface Props {
    practice: PracticeState;
    toast: ToastState;
    /** Puts a link to an encoded moment on the clipboard. */
    copyLink: (moment: string) => Promise<void>;
    /** The header of the app or the web page. */
    children: Snippet;
    /** Whether the header has only settings, which a phone shows below the stage. */
    isHeaderMinor?: boolean;
  }
  let { practice, toast, copyLink, children, isHeaderMinor = false }: Props = $props();
  const t = $derived(i18n.messages.lab);
  const view = $derived(practice.view);
  const members = $derived(view?.members ?? []);
  const roles = $derived(rolesOf(members, t));
  const memberCount = $derived(members.length);
  const names = $derived(t.names.slice(0, memberCount));
  /** The timeline is updated less often than the view, so treat its last periods as ongoing. */
  const periods = $derived.by(() => {
    const { periods, endMs } = practice.timeline;
    return periods.map((period) => (period.toMs < endMs ? period : { ...period, toMs: Infinity }));
  });
  const seconds = (ms: number): string => i18n.number(Math.round((ms * slowMotionFactor) / 1000));

  /** On a phone, the lesson list is collapsed. */
  let showsLessons = $state(false);
  let dialog = $state<'keys' | 'open-moment' | null>(null);
  /** Set while a run of a student's program is shown instead of the simulation. */
  let player = $state.raw<RunPlayer | null>(null);
  const commands = $derived(player === null ? labCommands(practice, t) : playerCommands(player, t));
  const requested = $derived(commands.filter((each) => isRequested(each, practice)));
  /** The styles of the lab use the same queries. */
  const isPhone = new MediaQuery('(max-width: 700px), (max-height: 500px)');
  const isLandscape = new MediaQuery('(max-height: 500px) and (min-width: 600px)');
  /** The widths that the full and the compact stage need to show the ring beside the logs. */
  const leastWidth = { full: 734, landscape: 590 };
  let stageWidth = $state(leastWidth.full);
  const compact = $derived.by(() => {
    if (isLandscape.current && stageWidth >= leastWidth.landscape) return 'landscape';
    return stageWidth < leastWidth.full ? 'portrait' : undefined;
  });
  const isHeaderBelow = $derived(isHeaderMinor && isPhone.current && player === null);
  /** Changes whenever a lesson has something new to show. */
  const lessonStep = $derived(`${practice.task?.lesson} ${practice.task?.task} ${practice.task?.done}`);

  $effect(() => {
    practice.onOutcome = (outcome) => {
      if (outcome === 'forked') toast.show(t.forked, { label: t.return, run: () => practice.returnToDiscarded() });
      else if (outcome === 'replaced')
        toast.show(t.replaced, { label: t.return, run: () => practice.returnToPrevious() });
      else toast.show(t[outcome]);
    };
  });
  watch(
    () => practice.openedRun,
    (opened) => (opened === null ? showSimulation() : showRun(opened)),
  );

  function showSimulation(): () => void {
    player = null;
    keepOpenedRun(null);
    practice.enter();
    return () => practice.leave();
  }

  function showRun(opened: OpenedRun): () => void {
    void openRun(opened);
    return () => player?.pause();
  }

  async function openRun(opened: OpenedRun): Promise<void> {
    const run = await readRun(opened);
    const link = run && (await encodeRunLink(run));
    if (practice.openedRun !== opened) return;
    if (run === null) {
      // Return to the run on the screen, if there is one.
      practice.openedRun = player && keptOpenedRun();
      return toast.show(t.checked.invalid);
    }
    keepOpenedRun(link);
    player = new RunPlayer(run);
  }

  /** Pauses while a menu is open, so that messages do not arrive before the user has chosen. */
  function menuToggled({ newState }: ToggleEvent): void {
    if (practice.openedRun !== null) player?.pause();
    else if (newState === 'open') practice.hold();
    else if (document.querySelector(':popover-open') === null) practice.release();
  }

  /** On a small screen, the user may have scrolled down to the controls. */
  function returnToRing(pictures: HTMLElement): void {
    void lessonStep;
    if (compact !== undefined) pictures.scrollTop = 0;
  }

  function foldLessons({ target }: MouseEvent): void {
    if (target instanceof Element && target.closest('li') !== null) showsLessons = false;
  }

  async function copyMoment(): Promise<void> {
    try {
      await copyLink(player === null ? practice.moment : await encodeRunLink(player.replay.run));
      toast.show(player === null ? t.copied : t.checked.copied);
    } catch {
      toast.show(t.notCopied);
    }
  }
</script>

<svelte:window onkeydown={(event: KeyboardEvent) => handleKey(event, commands, () => (dialog = 'keys'))} />

{#snippet openAndKeys()}
  <button type="button" role="menuitem" data-testid="open-moment" onclick={() => (dialog = 'open-moment')}>
    <Icon name="link" />{t.menu.openMoment}
  </button>
  <button type="button" role="menuitem" data-testid="lab-keys" onclick={() => (dialog = 'keys')}>
    <Icon name="info" />{t.menu.keys}<kbd>?</kbd>
  </button>
{/snippet}

{#snippet requestedButtons()}
  {#each requested as { id, label, run } (id)}
    <button
      type="button"
      class="button {practice.isWaiting ? 'primary' : 'soft'}"
      data-testid="requested-{id}"
      onclick={run}
    >
      {label}
    </button>
  {/each}
{/snippet}

<main data-testid="practice" ontogglecapture={menuToggled}>
  <Scaled width={1200} height={memberCount <= 5 ? 720 : 770}>
    <div class={['page', { checked: player !== null }]}>
      {#if !isHeaderBelow}{@render children()}{/if}
      {#if player !== null}
        <div class="course"><RunSteps {player} onclose={() => (practice.openedRun = null)} /></div>
        <div class="pictures">
          <RunStage {player}>
            {#snippet menuItems()}
              <button type="button" role="menuitem" data-testid="copy-moment" onclick={() => void copyMoment()}>
                <Icon name="copy" />{t.checked.copy}
              </button>
              {@render openAndKeys()}
            {/snippet}
          </RunStage>
        </div>
      {:else if practice.openedRun === null}
        <div
          class={['course', { open: showsLessons, lesson: practice.task !== null }]}
          role="presentation"
          onclickcapture={foldLessons}
        >
          <div class="corner">
            <!-- The playback controls are below the first screen, and only lessons have their own way to continue. -->
            {#if practice.task === null && view !== null && !practice.isPlaying}
              <button
                type="button"
                class="button primary square"
                aria-label={t.start}
                data-testid="lab-resume"
                onclick={() => practice.play()}
              >
                <Icon name="play" />
              </button>
            {/if}
            <button
              type="button"
              class="button"
              aria-expanded={showsLessons}
              data-testid="lessons-button"
              onclick={() => (showsLessons = !showsLessons)}
            >
              <Icon name="list" size={16} />{i18n.messages.stage.lessons}
            </button>
          </div>
          <Course {practice} oncopy={() => void copyMoment()} />
        </div>
        {#if view !== null}
          <div class={['pictures', { compact }]} bind:offsetWidth={stageWidth} {@attach returnToRing}>
            <Stage
              {view}
              {t}
              {roles}
              source="simulation"
              {compact}
              legend={{ ...tracedLegend, hasPreVotes: practice.extensions.preVote, hasProgress: true }}
              isStill={practice.isStill}
              history={practice.history}
              {periods}
              onhistory={(ms: number) => (practice.historyMs = ms)}
              pageOf={(target: FaultTarget) => faultPage(target, practice, t)}
              sentence={practice.sentence(t)}
              event={view.event?.type}
              hint={practice.isStill ? i18n.messages.live.stillHint : t.hint}
            >
              {#snippet menuItems()}
                {#each commands.filter(({ isInMenu }) => isInMenu) as { id, icon, label, keys, run } (id)}
                  <button type="button" role="menuitem" data-testid="lab-{id}" onclick={run}>
                    <Icon name={icon} />{label}
                    {#if keys[0] !== undefined}<kbd>{keys[0].toUpperCase()}</kbd>{/if}
                  </button>
                {/each}
                <hr />
                {#if practice.hasPreviousRun}
                  <button
                    type="button"
                    role="menuitem"
                    data-testid="previous-run"
                    onclick={() => practice.returnToPrevious()}
                  >
                    <Icon name="back" />{t.return}
                  </button>
                {/if}
                <button type="button" role="menuitem" data-testid="copy-moment" onclick={() => void copyMoment()}>
                  <Icon name="copy" />{t.menu.copyMoment}
                </button>
                {@render openAndKeys()}
              {/snippet}
              {#snippet time()}
                <Controls
                  player={practice}
                  atMs={view.atMs}
                  time={practice.isPast ? t.back(seconds(practice.endMs - view.atMs)) : t.seconds(seconds(view.atMs))}
                >
                  {#if practice.isPast}
                    <button
                      type="button"
                      class="button soft"
                      data-testid="lab-continue"
                      onclick={() => practice.continueFromHere()}
                    >
                      {t.continue}
                    </button>
                  {/if}
                  {#if compact === undefined}{@render requestedButtons()}{/if}
                  {#snippet end()}<Safety {view} />{/snippet}
                </Controls>
                <Timeline
                  timeline={practice.timeline}
                  {names}
                  atMs={view.atMs}
                  endMs={practice.endMs}
                  time={t.seconds(seconds(view.atMs))}
                  onseek={(atMs: number) => practice.seek(atMs)}
                />
              {/snippet}
            </Stage>
            {#if isHeaderBelow}{@render children()}{/if}
          </div>
          {#if compact !== undefined && requested.length > 0}
            <div class="requested">{@render requestedButtons()}</div>
          {/if}
        {/if}
      {/if}
    </div>
  </Scaled>
</main>

{#if dialog === 'keys'}
  <Keys {commands} onclose={() => (dialog = null)} />
{:else if dialog === 'open-moment'}
  <OpenMoment
    words={t.openMoment}
    onlink={(text: string) => practice.openMoment(text)}
    onfile={(file: File) => (practice.openedRun = { file })}
    onclose={() => (dialog = null)}
  />
{/if}

<style>
  main {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  }
  .page {
    display: grid;
    grid-template: minmax(56px, auto) minmax(0, 1fr) auto / 264px minmax(0, 1fr);
    gap: 0 16px;
    padding: 0 18px 0 24px;
  }
  .page > :global(header) {
    grid-column: 1 / -1;
  }
  .course,
  .pictures {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    padding-bottom: 16px;
  }
  .pictures {
    grid-template-rows: minmax(min-content, 1fr);
    margin-inline: -2px -12px;
    padding-inline: 2px 12px;
    overflow-y: auto;
  }
  .course {
    grid-row: 2 / 4;
  }
  .pictures.compact {
    grid-auto-rows: max-content;
    grid-template-rows: none;
    gap: 8px;
    padding-bottom: 2px;
    container-type: size;
  }
  .requested {
    display: flex;
    grid-area: 3 / -2;
    justify-content: center;
    padding: 2px 0 4px;
  }
  .corner {
    display: none;
  }
  @media (min-width: 1160px) {
    .page.checked {
      grid-template-columns: 360px minmax(0, 1fr);
    }
  }
  @media (max-width: 1080px) {
    .page {
      grid-template-columns: 228px minmax(0, 1fr);
      gap: 0 14px;
      padding: 0 16px;
    }
  }
  /* On a phone, the stage scrolls above the lesson. */
  @media (max-width: 700px), (max-height: 500px) {
    .page {
      grid-template: auto minmax(0, 1fr) auto auto / minmax(0, 1fr);
      padding: 0 8px;
    }
    .pictures {
      grid-row: 2;
      margin-inline: -8px;
      padding: 0 8px 10px;
    }
    .course {
      position: relative;
      grid-row: 4;
      max-height: 36dvh;
      margin-inline: -8px;
      padding: 0 10px;
      background: var(--raised);
      box-shadow: 0 -1px var(--line);
    }
    .course.lesson {
      max-height: 48dvh;
    }
    .corner {
      position: absolute;
      top: 3px;
      z-index: 1;
      right: 10px;
      display: flex;
      gap: 6px;
    }
    .corner > .button {
      min-height: 32px;
    }
    .corner > .square > :global(svg) {
      fill: currentcolor;
    }
    .course.open {
      grid-template-rows: auto minmax(0, 1fr);
      max-height: 70dvh;
    }
    .open > .corner {
      position: static;
      justify-self: end;
      margin-block: 3px;
    }
    .course > :global(ol > li > .name) {
      min-height: 44px;
    }
    .course > :global(ol > li > .pane) {
      margin: 0;
      padding: 0 2px;
      box-shadow: none;
    }
    .course > :global(ol > li > .pane h2) {
      display: flex;
      flex: none;
      align-items: center;
      min-height: 38px;
      padding-inline-end: 144px;
      font-size: 14.5px;
      line-height: 1.15;
    }
    .course > :global(ol > li > .pane .text) {
      margin-top: 2px;
      font-size: 13px;
      line-height: 17px;
    }
    /* The task's first line is a subtitle. */
    .lesson > :global(ol > li > .pane h2) {
      min-height: 21px;
      padding-inline-end: 104px;
      padding-top: 4px;
    }
    .lesson:not(.open) :global(details) {
      display: none;
    }
    /* The collapsed list is just the current card, whose title and buttons stay in place while its text scrolls. */
    .course:not(.open) > :global(ol > li:not([aria-current])) {
      display: none;
    }
    .course:not(.open) > :global(ol) {
      padding-block: 0 6px;
    }
    .course:not(.open) > :global(ol),
    .course:not(.open) > :global(ol > li[aria-current]),
    .course:not(.open) > :global(ol > li > .pane) {
      display: flex;
      flex-direction: column;
      min-height: 0;
    }
    .course:not(.open) > :global(ol > li > .pane > h2 + div) {
      margin-inline: -2px;
      padding-inline: 2px;
      overflow-y: auto;
    }
  }
  /* In landscape, the lesson's buttons are beside its text. */
  @media (max-height: 500px) and (min-width: 600px) {
    .requested {
      justify-content: end;
      padding-inline-end: 12%;
    }
    .course.lesson:not(.open) > :global(ol > li > .pane) {
      display: grid;
      grid-template: auto minmax(0, 1fr) / minmax(0, 1fr) 140px;
      column-gap: 10px;
    }
    .course.lesson:not(.open) > :global(ol > li > .pane > .actions) {
      grid-area: 1 / 2 / 3;
      grid-template: 36px 36px / minmax(0, 1fr);
      gap: 3px;
      margin-top: 38px;
    }
    .course.lesson:not(.open) > :global(ol > li > .pane > .actions > .onward) {
      grid-area: 2 / 1;
    }
  }
</style>
