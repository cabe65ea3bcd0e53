<!-- The lessons. The current one shows its task, and ticks off each statement as soon as it is true. -->
<script lang="ts">
  import { lessons } from '../../src/simulation/lab/lessons.ts';
  import Icon from '../components/Icon.svelte';
  import Segments from '../components/Segments.svelte';
  import { i18n } from '../lib/i18n.svelte.ts';
  import BugSwitch from './BugSwitch.svelte';
  import type { PracticeState } from './practice-state.svelte.ts';

  let { practice }: { practice: PracticeState } = $props();
  const t = $derived(i18n.messages.lab);
  const current = $derived(practice.task);
  const position = $derived(lessons.findIndex(({ id }) => id === current?.lesson));
  const sizes = [3, 5, 7, 9] as const;
  const size = $derived(practice.view?.members.length ?? 0);

  function next(): void {
    const following = lessons[position + 1];
    if (following === undefined) practice.beginFreely(5);
    else practice.begin(following.id);
  }

  /** Keeps the whole card in view, also when it grows. The card takes the focus of the button that it replaces. */
  function reveal(card: HTMLElement): () => void {
    card.tabIndex = -1;
    if (document.activeElement === document.body) card.focus({ preventScroll: true });
    const observer = new ResizeObserver(() => card.scrollIntoView({ block: 'nearest' }));
    observer.observe(card);
    return () => observer.disconnect();
  }
</script>

<ol aria-label={t.course} data-testid="lessons">
  {#each lessons as { id, tasks } (id)}
    {@const words = t.lessons[id]}
    {@const isPassed = practice.passed.includes(id)}
    {#if current?.lesson === id}
      {@const task = tasks[current.task]}
      {@const taskWords = words?.tasks[task?.id ?? '']}
      {@const isDone = task?.statements.length === current.done}
      {@const isLast = current.task === tasks.length - 1}
      <li aria-current="step">
        <section class="pane" data-testid="lesson" data-done={current.done} {@attach reveal}>
          <header>
            <h2>{words?.title}</h2>
            {#if tasks.length > 1}<small>{t.taskOf(current.task + 1, tasks.length)}</small>{/if}
          </header>
          <p class="text">{current.isWaiting ? taskWords?.waiting : taskWords?.text}</p>
          <p class="caption">{t.watch}</p>
          <ul>
            {#each task?.statements ?? [] as statement, number (statement.id)}
              <li class="statement" class:next={number === current.done}>
                <span class="tick" class:yes={number < current.done}><Icon name="check" size={13} /></span>
                <span
                  >{taskWords?.statements[statement.id]}
                  {#if number < current.done}<span class="visually-hidden">({t.passed})</span>{/if}</span
                >
              </li>
            {/each}
          </ul>
          {#if isDone}
            <button
              type="button"
              class="button primary"
              data-testid="lesson-next"
              onclick={isLast ? next : () => practice.nextTask()}
              >{isLast ? (position === lessons.length - 1 ? t.play : t.nextLesson) : t.next}</button
            >
          {:else if !practice.isPlaying && practice.endMs === 0}
            <button type="button" class="button primary" data-testid="lesson-start" onclick={() => practice.play()}
              >{t.startLesson}</button
            >
          {:else if current.isSolving}
            <p class="now-watch">{t.nowWatch}</p>
          {:else}
            <button type="button" class="button soft" data-testid="lesson-solve" onclick={() => practice.solve()}
              >{current.isWaiting ? t.chooseForMe : taskWords?.solve}</button
            >
          {/if}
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
  {#if practice.example !== null}
    <li aria-current="step">
      <section class="pane" data-testid="bug-example" {@attach reveal}>
        <header><h2>{t.bugs.title}</h2></header>
        <BugSwitch {practice} example={practice.example} />
      </section>
    </li>
  {:else}
    <li>
      <button
        type="button"
        class="name"
        data-testid="lesson-bugs"
        onclick={() => practice.beginExample({ bug: 'half-quorum', isOn: true })}
        ><Icon name="warning" />{t.bugs.title}</button
      >
    </li>
  {/if}
  {#if current === null && practice.example === null && practice.view !== null}
    <li aria-current="step">
      <section class="pane" data-testid="free-practice" {@attach reveal}>
        <header><h2>{t.play}</h2></header>
        <p class="text">{t.playText}</p>
        <p class="caption">{t.laptops}</p>
        <Segments
          label={t.laptops}
          choices={sizes.map((value) => ({ value, name: String(value) }))}
          current={sizes.find((each) => each === size) ?? null}
          testId="laptops"
          onchoose={(value: number) => practice.beginFreely(value)}
        />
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
  header {
    display: flex;
    align-items: baseline;
    gap: 8px;
  }
  h2 {
    flex: 1;
    font-size: 16px;
    font-weight: 650;
    line-height: 1.35;
    letter-spacing: -0.01em;
  }
  small {
    color: var(--ink-3);
    font-size: 11.5px;
    white-space: nowrap;
  }
  .text {
    margin-top: 6px;
    color: var(--ink-2);
    font-size: 14px;
    line-height: 1.55;
    text-wrap: pretty;
  }
  .caption {
    margin: 14px 0 6px;
    font-size: 11.5px;
  }
  .statement {
    display: grid;
    grid-template-columns: 18px minmax(0, 1fr);
    gap: 9px;
    padding: 4px 0;
    color: var(--ink-2);
    line-height: 18px;
  }
  .statement.next {
    color: var(--ink);
    font-weight: 550;
  }
  .tick {
    display: grid;
    place-items: center;
    flex: none;
    width: 18px;
    height: 18px;
    border-radius: 50%;
    box-shadow: inset 0 0 0 1.5px var(--line-strong);
    color: transparent;
  }
  .next > .tick {
    box-shadow: inset 0 0 0 1.5px var(--gold);
  }
  .tick.yes {
    background: var(--accent);
    box-shadow: none;
    color: var(--on-accent);
    animation: tick 0.2s ease-out;
  }
  .name > .tick {
    opacity: 0.55;
  }
  .name > .tick.yes {
    background: var(--accent-soft);
    color: var(--accent);
    opacity: 1;
  }
  @keyframes tick {
    from {
      scale: 0.4;
    }
  }
  section > .button,
  .now-watch {
    width: 100%;
    height: 34px;
    margin-top: 13px;
  }
  .now-watch {
    display: grid;
    place-items: center;
    color: var(--ink-3);
    font-size: 12.5px;
  }
</style>
