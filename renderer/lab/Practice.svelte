<!-- The practice lab: a simulated cluster that people watch, break and rewind, with lessons. Needs no member. -->
<script lang="ts">
  import { onMount, type Snippet } from 'svelte';
  import { lessons } from '../../src/simulation/lab/lessons.ts';
  import { leaderIn, slowMotion, type LabView } from '../../src/simulation/lab/view.ts';
  import Icon from '../components/Icon.svelte';
  import { i18n } from '../lib/i18n.svelte.ts';
  import type { ToastState } from '../lib/toast-state.svelte.ts';
  import Controls from './Controls.svelte';
  import Course from './Course.svelte';
  import { faultPage, type FaultTarget } from './fault-items.ts';
  import FaultMenu from './FaultMenu.svelte';
  import Keys from './Keys.svelte';
  import { labCommands, runKey } from './lab-commands.ts';
  import Logs from './Logs.svelte';
  import OpenMoment from './OpenMoment.svelte';
  import type { PracticeState } from './practice-state.svelte.ts';
  import Ring from './Ring.svelte';
  import Safety from './Safety.svelte';
  import { nameOf, sentenceFor } from './sentence.ts';
  import Stage from './Stage.svelte';
  import Timeline from './Timeline.svelte';

  interface Props {
    practice: PracticeState;
    toast: ToastState;
    /** Puts a link to an encoded moment on the clipboard. */
    copyLink: (moment: string) => Promise<void>;
    /** The bar of the app or of the web page. */
    children: Snippet;
  }
  let { practice, toast, copyLink, children }: Props = $props();
  const t = $derived(i18n.messages.lab);
  const view = $derived(practice.view);
  const memberCount = $derived(view?.members.length ?? 0);
  const names = $derived(t.names.slice(0, memberCount));
  const seconds = (ms: number): string => i18n.number(Math.round((ms * slowMotion) / 1000));

  let menu = $state.raw<{ target: FaultTarget; x: number; y: number } | null>(null);
  const page = $derived(menu === null ? null : faultPage(menu.target, practice, t));
  let dialog = $state<'keys' | 'open-moment' | null>(null);
  const commands = $derived(labCommands(practice, t));

  $effect(() => {
    practice.onOutcome = (outcome) => {
      if (outcome !== 'forked') toast.show(t[outcome]);
      else toast.show(t.forked, { label: t.return, run: () => practice.returnToDiscarded() });
    };
  });
  onMount(() => {
    practice.enter(lessons.find(({ id }) => !practice.passed.includes(id))?.id ?? null);
    return () => practice.leave();
  });

  /** The last event before a lesson would confuse a person who has done nothing yet. */
  function sentenceOf(shown: LabView): string {
    const beginMs = lessons.find(({ id }) => id === practice.task?.lesson)?.begin.atMs ?? 0;
    const leader = leaderIn(shown);
    const isUntouched = shown.atMs >= beginMs && (shown.event?.atMs ?? 0) < beginMs;
    return isUntouched && leader !== null ? t.yourTurn(nameOf(leader, t)) : sentenceFor(shown, t);
  }

  /** Time stands still while a menu is open, so that messages do not arrive before the person chooses. */
  function menuToggled({ newState }: ToggleEvent): void {
    if (newState === 'open') practice.hold();
    else if (document.querySelector(':popover-open') === null) practice.release();
  }

  function openMenu(target: FaultTarget, at: Element, event: MouseEvent | KeyboardEvent): void {
    const { right, top } = at.getBoundingClientRect();
    // Keys have no position. The box of a link or of the messages is much larger than the place that was clicked.
    const isPointer = event instanceof MouseEvent && target.type !== 'member';
    menu = { target, x: isPointer ? event.clientX + 8 : right + 8, y: isPointer ? event.clientY + 8 : top };
  }

  function turnMenu(target: FaultTarget): void {
    if (menu !== null) menu = { ...menu, target };
  }

  async function copyMoment(): Promise<void> {
    try {
      await copyLink(practice.moment);
      toast.show(t.copied);
    } catch {
      toast.show(t.notCopied);
    }
  }
</script>

<svelte:window onkeydown={(event: KeyboardEvent) => runKey(event, commands, () => (dialog = 'keys'))} />

<main data-testid="practice" ontogglecapture={menuToggled}>
  {@render children()}
  <Course {practice} />
  {#if view !== null}
    <Stage
      sentence={practice.isWaiting ? t.timeWaits : sentenceOf(view)}
      isMenuMarked={practice.isWaiting}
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
        <button type="button" role="menuitem" data-testid="copy-moment" onclick={() => void copyMoment()}
          ><Icon name="copy" />{t.menu.copyMoment}</button
        >
        <button type="button" role="menuitem" data-testid="open-moment" onclick={() => (dialog = 'open-moment')}
          ><Icon name="link" />{t.menu.openMoment}</button
        >
        <button type="button" role="menuitem" data-testid="lab-keys" onclick={() => (dialog = 'keys')}
          ><Icon name="info" />{t.menu.keys}<kbd>?</kbd></button
        >
      {/snippet}
      {#snippet ring()}<Ring
          view={practice.isStill ? { ...view, messages: [] } : view}
          {t}
          selectable="all"
          selected={menu?.target ?? null}
          onselect={openMenu}
        />{/snippet}
      {#snippet logs()}<Logs {view} {t} />{/snippet}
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
              onclick={() => practice.continueFromHere()}>{t.continue}</button
            >
          {/if}
          {#snippet end()}<Safety broken={view.broken} />{/snippet}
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
  {/if}
  {#if menu !== null && page !== null}
    <FaultMenu {...menu} {page} onturn={turnMenu} onclose={() => (menu = null)} />
  {/if}
</main>

{#if dialog === 'keys'}
  <Keys {commands} onclose={() => (dialog = null)} />
{:else if dialog === 'open-moment'}
  <OpenMoment {practice} onclose={() => (dialog = null)} />
{/if}

<style>
  main {
    display: grid;
    grid-template: 56px minmax(0, 1fr) / 272px minmax(0, 1fr);
    gap: 0 20px;
    padding: 0 24px 20px;
    overflow-y: auto;
  }
  main > :global(header) {
    grid-column: 1 / -1;
  }
  @media (max-width: 1080px) {
    main {
      grid-template: 56px auto / 228px minmax(0, 1fr);
      gap: 0 14px;
      padding: 0 16px 16px;
    }
  }
</style>
