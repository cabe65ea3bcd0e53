<!-- The current task of a lesson. It may ask for a prediction first, and ticks off each statement as soon as it is true. -->
<script lang="ts">
  import type { Answer } from '../../../src/simulation/lab/lessons/lesson.ts';
  import { lessons } from '../../../src/simulation/lab/lessons/lessons.ts';
  import { extensionIds } from '../../../src/simulation/lab/moment.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import Prediction from '../lessons/Prediction.svelte';
  import Tick from '../lessons/Tick.svelte';
  import { unlessDoubleClick } from '../pointer.ts';
  import Differences from './Differences.svelte';
  import type { PracticeState } from './practice-state.svelte.ts';
  import type { TaskState } from './session.ts';

  let { practice, current }: { practice: PracticeState; current: TaskState } = $props();
  const t = $derived(i18n.messages.lab);
  const position = $derived(lessons.findIndex(({ id }) => id === current.lesson));
  const tasks = $derived(lessons[position]?.tasks ?? []);
  const task = $derived(tasks[current.task]);
  const words = $derived(t.lessons[current.lesson]?.tasks[task?.id ?? '']);
  const isDone = $derived(task?.statements.length === current.ticked);
  const { isStuck } = $derived(current);
  const isLast = $derived(current.task === tasks.length - 1);
  /** The statements would give away the answer to a question. */
  const statements = $derived(
    task?.statements.slice(0, task.prediction === undefined ? Infinity : current.ticked) ?? [],
  );
  const isPausedAtTick = $derived(current.ticked > 0 && !practice.isPlaying);
  /** The statements that the lesson has paused for, or else the one to watch for, if it is listed. */
  const isCurrent = (number: number): boolean =>
    isPausedAtTick || current.ticked === statements.length
      ? number >= current.tickedBefore && number < current.ticked
      : number === current.ticked;
  const extensions = $derived(extensionIds.filter((id) => practice.extensions[id]).map((id) => t.extensions.each[id]));

  /** Some solutions work at once, and Continue then takes the place of their button. */
  let wasSolvePressedLast = false;

  function solve(): void {
    wasSolvePressedLast = true;
    practice.solve();
  }

  function next({ detail }: MouseEvent): void {
    if (wasSolvePressedLast && detail > 1) return;
    wasSolvePressedLast = false;
    const following = lessons[position + 1];
    if (!isDone) practice.play();
    else if (!isLast) practice.nextTask();
    else if (following === undefined) practice.beginFreely(5);
    else practice.begin(following.id);
  }
</script>

<div
  class={[
    'task',
    {
      begun: current.ticked > 0 || isStuck,
      followed: current.isFollowed,
      stuck: isStuck,
      undecided: current.answer === null,
    },
  ]}
>
  <div class="setting">
    <p class="note" data-testid="lesson-core">
      {#if practice.hasBug}
        {t.bugs.on}
      {:else if extensions.length === 0}
        {t.extensions.none}
      {:else if extensions.length === extensionIds.length}
        {t.extensions.all}
      {:else}
        {t.extensions.some(i18n.fullList(extensions))}
      {/if}
      {#if tasks.length > 1}· {t.taskOf(current.task + 1, tasks.length)}{/if}
    </p>
    {#if extensions.length === 0 && i18n.isTechnical}<Differences />{/if}
    {#if current.wasReset}<p class="warning" role="status" data-testid="lesson-reset">{t.wasReset}</p>{/if}
  </div>
  {#if current.isBorrowed}
    <p class="warning" data-testid="lesson-borrowed">
      {t.borrowed}
      <button type="button" class="link" data-testid="lesson-own" onclick={() => practice.begin(current.lesson)}>
        {t.doItMyself}
      </button>
    </p>
  {/if}
  <p class="text" data-testid="lesson-text">{current.isWaiting ? words?.waiting : words?.text}</p>
  {#if task?.prediction !== undefined}
    <Prediction
      question={words?.question ?? ''}
      labels={t.answer}
      prediction={practice.prediction}
      answer={current.answer}
      isTooLate={current.ticked > 0}
      onpredict={(answer: Answer) => (practice.prediction = answer)}
    />
  {/if}
  {#if statements.length > 0}<p class="caption">{t.watch}</p>{/if}
  <ul aria-live="polite">
    {#each statements as statement, number (statement.id)}
      <li class={{ current: isCurrent(number) }} data-testid="lesson-statement">
        <Tick state={number < current.ticked ? 'yes' : number === current.ticked ? 'next' : 'open'} />
        <span>
          {words?.statements[statement.id]}
          {#if number < current.ticked}<span class="visually-hidden">({t.passed})</span>{/if}
        </span>
      </li>
    {/each}
  </ul>
  {#if isStuck}<p class="dead-end" role="status" data-testid="lesson-stuck">{t.stuck}</p>{/if}
</div>
<div class="actions">
  {#if isDone || (isPausedAtTick && !isStuck)}
    <button type="button" class="button primary onward" data-testid="lesson-next" onclick={next}>
      {isDone && isLast ? (position === lessons.length - 1 ? t.play : t.nextLesson) : t.next}
    </button>
  {:else if position === 0 && !practice.isPlaying && practice.endMs === 0}
    <button type="button" class="button primary onward" data-testid="lesson-start" onclick={() => practice.play()}>
      {t.startLesson}
    </button>
  {:else if (current.isSolving || current.isFollowed) && practice.isPlaying}
    <p class="now-watch">{t.nowWatch}</p>
  {:else}
    <button type="button" class="button soft" data-testid="lesson-solve" onclick={unlessDoubleClick(solve)}>
      {current.isWaiting ? t.chooseForMe : words?.solve}
    </button>
    {#if isStuck}
      <button
        type="button"
        class="button primary onward"
        data-testid="lesson-restart"
        onclick={unlessDoubleClick(() => practice.restartTask())}
      >
        {t.restartTask}
      </button>
    {/if}
  {/if}
</div>

<style>
  .note {
    color: var(--ink-3);
    font-size: 11.5px;
  }
  .warning {
    margin-top: 4px;
    color: var(--warn);
    font-size: 12.5px;
  }
  li {
    display: grid;
    grid-template-columns: 18px minmax(0, 1fr);
    gap: 9px;
    padding: 4px 0;
    color: var(--ink-2);
    line-height: 18px;
  }
  li.current {
    color: var(--ink);
    font-weight: 550;
  }
  .dead-end {
    margin-top: 8px;
    padding: 8px 12px;
    border-radius: var(--radius-small);
    background: var(--danger-soft);
    line-height: 18px;
  }
  .actions {
    display: grid;
    grid-auto-rows: minmax(34px, auto);
    gap: 6px;
    margin-top: 13px;
  }
  .actions > .button {
    white-space: normal;
  }
  .now-watch {
    display: grid;
    grid-column: 1 / -1;
    place-items: center;
    color: var(--ink-3);
    font-size: 12.5px;
  }
  /* On a phone, show only what matters now, and leave the rest of the screen to the ring and the logs. */
  @media (max-width: 700px), (max-height: 500px) {
    .task {
      min-height: 0;
      overflow-y: auto;
    }
    .caption,
    li:not(.current),
    .stuck li,
    .begun > .setting > .warning,
    .begun:not(.stuck) > .text,
    .followed > .text,
    .begun.undecided > :global(.question) {
      display: none;
    }
    .setting {
      display: flex;
      flex-wrap: wrap;
      column-gap: 8px;
      line-height: 15px;
    }
    /* The button for the list of lessons is beside it. */
    .note {
      max-width: calc(100% - 100px);
    }
    .setting > :global(details) {
      width: 100%;
    }
    .warning {
      margin: 0;
      font-size: 11.5px;
    }
    .task > :global(.question) {
      grid-template-columns: minmax(0, 1fr) auto auto;
      align-items: center;
      gap: 0 6px;
      margin-top: 4px;
      padding: 4px 4px 4px 10px;
      font-size: 13px;
      line-height: 17px;
    }
    .undecided > :global(.question > p) {
      grid-column: 1;
    }
    /* Solving and moving on have separate places, so that a double tap cannot do both. */
    .actions {
      flex: none;
      grid-template: minmax(40px, auto) / 1fr 1fr;
      margin-top: 5px;
    }
    .actions > .button {
      padding: 2px 8px;
      line-height: 16px;
    }
    .onward {
      grid-column: 2;
    }
  }
</style>
