<!-- The lab, connected to a student's running program. -->
<script lang="ts">
  import { type Snippet } from 'svelte';
  import {
    encodeRunFile,
    encodeRunLink,
    runFileExtension,
    runLinkPrefix,
  } from '../../../src/api/checked-run/run-link.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import type { ToastState } from '../../ui/feedback/toast-state.svelte.ts';
  import Icon from '../../ui/Icon.svelte';
  import Segments from '../../ui/Segments.svelte';
  import { watch } from '../../ui/watch.svelte.ts';
  import RunStage from '../checked/RunStage.svelte';
  import RunSteps from '../checked/RunSteps.svelte';
  import type { FaultTarget } from '../inspector/fault-items.ts';
  import { command, playerCommands, handleKey } from '../keys/commands.ts';
  import Keys from '../keys/Keys.svelte';
  import OpenMoment from '../practice/OpenMoment.svelte';
  import { practiceUrl } from '../practice/practice-url.ts';
  import Scaled from '../Scaled.svelte';
  import NewRun from './NewRun.svelte';
  import { playCommands } from './play-commands.ts';
  import { fetchFailedRun } from './play-connection.ts';
  import { playPage } from './play-items.ts';
  import type { PlayState } from './play-state.svelte.ts';
  import PlayMessages from './PlayMessages.svelte';
  import PlayRemark from './PlayRemark.svelte';
  import type { SceneCourse } from './scene-course.svelte.ts';
  import SceneLessons from './SceneLessons.svelte';

  interface Props {
    play: PlayState;
    course: SceneCourse;
    toast: ToastState;
    /** Rendered at the end of the header. */
    children: Snippet;
  }
  let { play, course, toast, children }: Props = $props();
  const t = $derived(i18n.messages.lab);
  const words = $derived(t.played);
  let view = $state<'hand' | 'lessons'>('hand');
  const isByHand = $derived(view === 'hand');
  const shown = $derived(isByHand ? play : course);
  const run = $derived(shown.player.replay.run);
  const commands = $derived(
    isByHand
      ? playCommands(play, t)
      : [
          ...playerCommands(course.player, t),
          command('by-hand', 'turn', words.lessons.continueByHand, ['f'], continueByHand, true),
          command('replay', 'play', words.replay, ['p'], () => course.replay()),
        ],
  );
  let dialog = $state<'keys' | 'open' | 'new' | null>(null);
  let hasFailedRun = $state(false);

  void findFailedRun();
  // The lessons watch the code themselves.
  watch(
    () => isByHand,
    () => (isByHand ? play.watch() : undefined),
  );

  function show(next: typeof view): void {
    shown.player.pause();
    view = next;
  }

  function continueByHand(): void {
    play.replay(run);
    show('hand');
  }

  /** A check in another terminal may have written the file meanwhile. */
  async function findFailedRun(): Promise<Blob | null> {
    const file = await fetchFailedRun();
    hasFailedRun = file !== null;
    return file;
  }

  async function openFailedRun(): Promise<void> {
    const file = await findFailedRun();
    if (file !== null) await play.open({ file });
  }

  function openLink(address: string): boolean {
    const link = address.slice(address.indexOf('#') + 1).trim();
    if (link.startsWith(runLinkPrefix)) void play.open({ link });
    return link.startsWith(runLinkPrefix);
  }

  /** Avoids this page's own URL, which contains the secret. */
  async function copyLink(): Promise<void> {
    try {
      await navigator.clipboard.writeText(`${practiceUrl}#${await encodeRunLink(run)}`);
      toast.show(t.checked.copied);
    } catch {
      toast.show(words.notCopied);
    }
  }

  function saveFile(): void {
    const href = URL.createObjectURL(new Blob([encodeRunFile(run)], { type: 'application/octet-stream' }));
    Object.assign(document.createElement('a'), { href, download: `played.${runFileExtension}` }).click();
    URL.revokeObjectURL(href);
  }
</script>

<svelte:window
  onkeydown={(event: KeyboardEvent) => handleKey(event, commands, () => (dialog = 'keys'))}
  onfocus={() => void findFailedRun()}
  onpagehide={() => play.store()}
/>
<svelte:document onvisibilitychange={() => play.store()} />

<main data-testid="play" ontogglecapture={({ newState }) => newState === 'open' && shown.player.pause()}>
  <Scaled width={1280} height={720}>
    <div class="page">
      <header>
        <h1>{words.title} <code title={play.command}>{play.command}</code></h1>
        {#if isByHand}
          {#if hasFailedRun}
            <button type="button" class="button" data-testid="play-failed" onclick={() => void openFailedRun()}>
              <Icon name="warning" size={16} />{words.openFailed}
            </button>
          {/if}
          <button type="button" class="button" data-testid="play-new" onclick={() => (dialog = 'new')}>
            {words.newRun.item}
          </button>
          <button
            type="button"
            class="button"
            disabled={!play.canUndo}
            data-testid="play-undo"
            onclick={() => play.undo()}
          >
            {words.undo}
          </button>
        {/if}
        <button
          type="button"
          class="button soft"
          title={words.replayHint}
          disabled={play.isReplaying}
          data-testid="play-replay"
          onclick={() => shown.replay()}
        >
          <Icon name="again" size={16} />{play.isReplaying ? words.replaying : words.replay}
        </button>
        <Segments
          label={t.views}
          choices={[
            { value: 'hand', name: words.byHand },
            { value: 'lessons', name: t.course },
          ]}
          current={view}
          testId="play-view"
          onchoose={show}
        />
        {@render children()}
      </header>
      <div class={['side', { over: play.isOver }]}>
        {#if isByHand}
          <PlayRemark {play} />
          <PlayMessages {play} />
          <RunSteps player={play.player} command={play.command} />
        {:else}
          <SceneLessons {course} command={play.command} />
        {/if}
      </div>
      <div class="pictures">
        <RunStage
          player={shown.player}
          pageOf={isByHand ? (target: FaultTarget) => playPage(target, play, t) : undefined}
        >
          {#if isByHand && play.isPast && !play.player.isPlaying}
            <button
              type="button"
              class="button soft"
              data-testid="lab-continue"
              onclick={() => play.continueFromHere()}
            >
              {t.continue}
            </button>
          {/if}
          {#snippet menuItems()}
            {#each commands.filter(({ isInMenu }) => isInMenu) as { id, icon, label, keys, run } (id)}
              <button type="button" role="menuitem" data-testid="lab-{id}" onclick={run}>
                <Icon name={icon} />{label}<kbd>{keys[0]?.toUpperCase()}</kbd>
              </button>
            {/each}
            <hr />
            <button type="button" role="menuitem" data-testid="copy-moment" onclick={() => void copyLink()}>
              <Icon name="copy" />{t.checked.copy}
            </button>
            <button type="button" role="menuitem" data-testid="play-save" onclick={saveFile}>
              <Icon name="export" />{words.save}
            </button>
            {#if isByHand}
              <button type="button" role="menuitem" data-testid="open-moment" onclick={() => (dialog = 'open')}>
                <Icon name="link" />{words.open.item}
              </button>
            {/if}
            <button type="button" role="menuitem" data-testid="lab-keys" onclick={() => (dialog = 'keys')}>
              <Icon name="info" />{t.menu.keys}<kbd>?</kbd>
            </button>
          {/snippet}
        </RunStage>
      </div>
    </div>
  </Scaled>
</main>

{#if dialog === 'keys'}
  <Keys {commands} onclose={() => (dialog = null)} />
{:else if dialog === 'new'}
  <NewRun {play} onclose={() => (dialog = null)} />
{:else if dialog === 'open'}
  <OpenMoment
    words={words.open}
    onlink={openLink}
    onfile={(file: File) => void play.open({ file })}
    onclose={() => (dialog = null)}
  />
{/if}

<style>
  main {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    height: 100%;
  }
  .page {
    display: grid;
    grid-template: auto minmax(0, 1fr) / 380px minmax(0, 1fr);
    gap: 0 16px;
    padding: 0 18px;
  }
  header {
    display: flex;
    flex-wrap: wrap;
    grid-column: 1 / -1;
    align-items: center;
    gap: 6px 8px;
    min-height: 56px;
    padding-block: 6px;
  }
  h1 {
    flex: 1 1 160px;
    overflow: hidden;
    font-size: 16px;
    font-weight: 650;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  code {
    margin-inline-start: 6px;
    color: var(--ink-3);
    font: 12.5px var(--mono);
  }
  .side,
  .pictures {
    display: grid;
    padding-bottom: 16px;
  }
  .side {
    grid-template: auto minmax(0, 2fr) minmax(0, 3fr) / minmax(0, 1fr);
  }
  /* Give the message list's space to the findings. */
  .over {
    grid-template-rows: auto auto minmax(0, 1fr);
  }
  .pictures {
    grid-template: minmax(min-content, 1fr) / minmax(0, 1fr);
    margin-inline: -2px -12px;
    padding-inline: 2px 12px;
    overflow-y: auto;
  }
  /* For a half-screen window next to a code editor. */
  @media (max-width: 1160px) {
    .page {
      grid-template-columns: 350px minmax(0, 1fr);
    }
  }
  @media (max-width: 700px) {
    .page {
      grid-template: auto minmax(0, 1fr) 44dvh / minmax(0, 1fr);
      padding: 0 12px;
    }
    .side {
      grid-row: 3;
      grid-template-rows: auto 210px 260px;
      padding: 8px 2px;
      overflow-y: auto;
    }
  }
</style>
