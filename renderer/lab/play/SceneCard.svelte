<!-- A scene as a lesson: the situation, a prediction and, once the student's program has run, the reason for the rule. -->
<script lang="ts">
  import { failingStep } from '../../../src/api/checked-run/checked-run.ts';
  import type { Answer } from '../../../src/simulation/lab/lessons/lesson.ts';
  import { sceneLessonsEn } from '../../i18n/en/scene-lessons.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { sceneLessonsZhCN } from '../../i18n/zh-CN/scene-lessons.ts';
  import LessonCard from '../lessons/LessonCard.svelte';
  import Prediction from '../lessons/Prediction.svelte';
  import { unlessDoubleClick } from '../pointer.ts';
  import type { SceneCourse, SceneLesson } from './scene-course.svelte.ts';

  let { course, lesson }: { course: SceneCourse; lesson: SceneLesson } = $props();
  const t = $derived(i18n.messages.lab);
  const words = $derived(t.played.lessons);
  const { situation, question, why } = $derived(
    { en: sceneLessonsEn, 'zh-CN': sceneLessonsZhCN }[i18n.language][lesson.name],
  );
  const { player, isDecided, next } = $derived(course);

  $effect(() => course.noteShownStep());

  const mainAction = $derived.by(() => {
    const failure = failingStep(player.replay.run);
    if (isDecided && lesson.result === 'failed' && player.shownStep < failure)
      return { label: words.showFailure, run: () => player.show(failure) };
    if (isDecided) return next && { label: t.nextLesson, run: () => course.open(next) };
    if (player.isPlaying || course.hasStarted)
      return { label: words.skip, run: () => player.show(course.steps.answer) };
    return { label: words.start, run: () => player.toggle() };
  });
</script>

<LessonCard title={words.title(lesson.name)} data-testid="lesson">
  <p class="text">{t.checked.sentences(situation, lesson.stage === 'persistence' ? words.withCrashes : '')}</p>
  {#if lesson.run !== null && lesson.steps === null}
    <p class="text" data-testid="lesson-unreached">
      {words.unreached}
    </p>
  {/if}
  <Prediction
    {question}
    labels={words.answer}
    prediction={isDecided && lesson.steps === null ? null : course.prediction}
    answer={isDecided ? sceneLessonsEn[lesson.name].answer : null}
    onpredict={(answer: Answer) => (course.prediction = answer)}
  >
    <p class="why" data-testid="lesson-why">{why}</p>
  </Prediction>
  <div role="status">
    {#if isDecided}
      <p class="result" data-testid="lesson-result" data-result={lesson.result}>
        {words.results[course.isFixed(lesson) ? 'fixed' : lesson.result]}
      </p>
    {/if}
  </div>
  <div class="buttons">
    <button type="button" class="button" data-testid="lesson-close" onclick={() => course.close()}>
      {t.checked.close}
    </button>
    {#if mainAction !== undefined}
      <button
        type="button"
        class="button primary"
        data-testid="lesson-next"
        onclick={unlessDoubleClick(mainAction.run)}
      >
        {mainAction.label}
      </button>
    {/if}
  </div>
</LessonCard>

<style>
  .why {
    margin-top: -6px;
    font-size: 13px;
    line-height: 18px;
  }
  .result {
    margin-top: 10px;
    font-weight: 600;
  }
  [data-result='passed'] {
    color: var(--accent);
  }
  [data-result='failed'] {
    color: var(--danger);
  }
  .buttons {
    display: flex;
    gap: 8px;
    margin-top: 10px;
  }
  .primary {
    flex: 1;
  }
</style>
