<!-- The lessons, the bugs and the free practice. The current one is a card. -->
<script lang="ts">
  import { lessons } from '../../../src/simulation/lab/lessons/lessons.ts';
  import { isFocusFree } from '../../ui/input/keep-focus.ts';
  import Icon from '../../ui/Icon.svelte';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import BugSwitch from './BugSwitch.svelte';
  import FreePractice from './FreePractice.svelte';
  import type { PracticeState } from './practice-state.svelte.ts';
  import Task from './Task.svelte';

  /** `oncopy` puts a link to the shown moment on the clipboard. */
  let { practice, oncopy }: { practice: PracticeState; oncopy: () => void } = $props();
  const t = $derived(i18n.messages.lab);
  const current = $derived(practice.task);
  const example = $derived(practice.example);

  /** Keeps the whole card in view, also when it grows. The card takes the focus of the button that it replaces. */
  function reveal(card: HTMLElement): () => void {
    card.tabIndex = -1;
    if (isFocusFree()) card.focus({ preventScroll: true });
    const observer = new ResizeObserver(() => card.scrollIntoView({ block: 'nearest' }));
    observer.observe(card);
    return () => observer.disconnect();
  }
</script>

<ol aria-label={t.course} data-testid="lessons">
  {#each lessons as { id } (id)}
    {@const words = t.lessons[id]}
    {@const isPassed = practice.passed.includes(id)}
    {#if current?.lesson === id}
      <li aria-current="step">
        <section class="pane" data-testid="lesson" data-task={current.task} data-done={current.ticked} {@attach reveal}>
          <h2>{words?.title}</h2>
          <Task {practice} {current} />
        </section>
      </li>
    {:else}
      <li>
        <button type="button" class="name" data-testid="lesson-{id}" onclick={() => practice.begin(id)}>
          <span class="tick" class:yes={isPassed}><Icon name="check" size={13} /></span>{words?.title}
          {#if isPassed}<span class="visually-hidden">({t.passed})</span>{/if}
        </button>
      </li>
    {/if}
  {/each}
  {#each [false, true] as isChallenge (isChallenge)}
    {@const title = isChallenge ? t.bugs.challenge : t.bugs.title}
    {#if example !== null && (example.mode === 'challenge') === isChallenge}
      <li aria-current="step">
        <section class="pane" data-testid={isChallenge ? 'challenge' : 'bug-example'} {@attach reveal}>
          <h2>{title}</h2>
          <BugSwitch {practice} {example} {oncopy} />
        </section>
      </li>
    {:else}
      <li>
        <button
          type="button"
          class="name"
          data-testid={isChallenge ? 'lesson-challenge' : 'lesson-bugs'}
          onclick={() =>
            practice.beginExample({ bug: example?.bug ?? 'half-quorum', mode: isChallenge ? 'challenge' : 'on' })}
          ><Icon name={isChallenge ? 'cut' : 'warning'} />{title}</button
        >
      </li>
    {/if}
  {/each}
  {#if current === null && example === null && practice.view !== null}
    <li aria-current="step">
      <section class="pane" data-testid="free-practice" {@attach reveal}>
        <h2>{t.play}</h2>
        <FreePractice {practice} />
      </section>
    </li>
  {:else}
    <li>
      <button type="button" class="name" data-testid="lesson-free" onclick={() => practice.beginFreely(5)}
        ><Icon name="flask" />{t.play}</button
      >
    </li>
  {/if}
</ol>

<style>
  ol {
    margin: 0 -8px 0 -10px;
    padding: 4px 8px 8px 10px;
    overflow-y: auto;
  }
  .name {
    display: flex;
    align-items: center;
    gap: 10px;
    width: 100%;
    min-height: 35px;
    padding: 0 10px;
    border: 0;
    border-radius: var(--radius-small);
    background: none;
    color: var(--ink-2);
    font-weight: 550;
    text-align: start;
  }
  .name:hover {
    background: var(--hover);
    color: var(--ink);
  }
  section {
    margin: 6px 0 10px;
    padding: 15px 16px 14px;
    outline: 0;
    scroll-margin: 8px;
  }
  h2 {
    font-size: 16px;
    font-weight: 650;
    line-height: 1.35;
    letter-spacing: -0.01em;
  }
  section :global(.text) {
    margin-top: 6px;
    color: var(--ink-2);
    font-size: 14px;
    line-height: 1.55;
    text-wrap: pretty;
  }
  section :global(.caption) {
    margin: 14px 0 6px;
    font-size: 11.5px;
  }
  ol :global(.tick) {
    display: grid;
    place-items: center;
    flex: none;
    width: 18px;
    height: 18px;
    border-radius: 50%;
    box-shadow: inset 0 0 0 1.5px var(--line-strong);
    color: transparent;
  }
  ol :global(.tick.yes) {
    background: var(--accent);
    box-shadow: none;
    color: var(--on-accent);
    animation: tick 0.2s ease-out;
  }
  .name > .tick {
    opacity: 0.55;
  }
  ol .name > .tick.yes {
    background: var(--accent-soft);
    color: var(--accent);
    opacity: 1;
  }
  @keyframes tick {
    from {
      scale: 0.4;
    }
  }
</style>
