<!-- Lists the lessons, the bugs and free practice. The current item is expanded into a card. -->
<script lang="ts">
  import { lessons } from '../../../src/simulation/lab/lessons/lessons.ts';
  import Icon from '../../ui/Icon.svelte';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import LessonCard from '../lessons/LessonCard.svelte';
  import LessonName from '../lessons/LessonName.svelte';
  import Tick from '../lessons/Tick.svelte';
  import { unlessDoubleClick } from '../pointer.ts';
  import BugSwitch from './BugSwitch.svelte';
  import FreePractice from './FreePractice.svelte';
  import type { PracticeState } from './practice-state.svelte.ts';
  import Task from './Task.svelte';

  /** `oncopy` puts a link to the shown moment on the clipboard. */
  let { practice, oncopy }: { practice: PracticeState; oncopy: () => void } = $props();
  const t = $derived(i18n.messages.lab);
  const current = $derived(practice.task);
  const example = $derived(practice.example);
</script>

<ol aria-label={t.course} data-testid="lessons">
  {#each lessons as { id } (id)}
    {const words = $derived(t.lessons[id])}
    {const isPassed = $derived(practice.passed.includes(id))}
    {#if current?.lesson === id}
      <li aria-current="step">
        <LessonCard title={words?.title} data-testid="lesson" data-task={current.task} data-done={current.ticked}>
          <Task {practice} {current} />
        </LessonCard>
      </li>
    {:else}
      <li>
        <LessonName data-testid="lesson-{id}" onclick={unlessDoubleClick(() => practice.begin(id))}>
          <Tick state={isPassed ? 'yes' : 'open'} />{words?.title}
          {#if isPassed}<span class="visually-hidden">({t.passed})</span>{/if}
        </LessonName>
      </li>
    {/if}
  {/each}
  {#each [false, true] as isChallenge (isChallenge)}
    {const title = $derived(isChallenge ? t.bugs.challenge : t.bugs.title)}
    {#if example !== null && (example.mode === 'challenge') === isChallenge}
      <li aria-current="step">
        <LessonCard {title} data-testid={isChallenge ? 'challenge' : 'bug-example'}>
          <BugSwitch {practice} {example} {oncopy} />
        </LessonCard>
      </li>
    {:else}
      <li>
        <LessonName
          data-testid={isChallenge ? 'lesson-challenge' : 'lesson-bugs'}
          onclick={() =>
            practice.beginExample({ bug: example?.bug ?? 'half-quorum', mode: isChallenge ? 'challenge' : 'on' })
          }
        >
          <Icon name={isChallenge ? 'cut' : 'warning'} />{title}
        </LessonName>
      </li>
    {/if}
  {/each}
  {#if current === null && example === null && practice.view !== null}
    <li aria-current="step">
      <LessonCard title={t.play} data-testid="free-practice">
        <FreePractice {practice} />
      </LessonCard>
    </li>
  {:else}
    <li>
      <LessonName data-testid="lesson-free" onclick={() => practice.beginFreely(5)}>
        <Icon name="flask" />{t.play}
      </LessonName>
    </li>
  {/if}
</ol>

<style>
  ol {
    margin: 0 -8px 0 -10px;
    padding: 4px 8px 8px 10px;
    overflow-y: auto;
  }
</style>
