<!-- The scenes of each stage, and which of them the student's program passes. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import LessonName from '../lessons/LessonName.svelte';
  import Tick from '../lessons/Tick.svelte';
  import type { SceneCourse } from './scene-course.svelte.ts';

  let { course }: { course: SceneCourse } = $props();
  const t = $derived(i18n.messages.lab);
  const words = $derived(t.played.lessons);
  const ticks = { passed: 'yes', failed: 'failed', playing: 'open', 'not run': 'open' } as const;
  let list: HTMLElement;

  onMount(() => list.querySelector<HTMLElement>('[aria-current=true]')?.focus());
</script>

<section bind:this={list} class="pane" aria-label={t.course} data-testid="scenes">
  <p class="hint">{words.hint}</p>
  {#each course.stages as stage (stage)}
    {const lessons = $derived(course.lessons.filter((each) => each.stage === stage))}
    {const passed = $derived(lessons.filter(({ result }) => result === 'passed').length)}
    <details open data-testid="scenes-{stage}">
      <summary>
        {t.checked.stages[stage]}
        <span>{course.isPlaying(stage) ? t.played.replaying : words.score(passed, lessons.length)}</span>
      </summary>
      <ol>
        {#each lessons as lesson (lesson.name)}
          <li>
            <LessonName
              aria-current={course.wasOpenLast(lesson)}
              data-scene={lesson.name}
              data-result={lesson.result}
              onclick={() => course.open(lesson)}
            >
              <Tick state={ticks[lesson.result]} />{words.title(lesson.name)}
              <span class="visually-hidden">{words.results[lesson.result]}</span>
            </LessonName>
          </li>
        {/each}
      </ol>
    </details>
  {/each}
</section>

<style>
  section {
    position: relative;
    flex: 1;
    padding: 6px;
    overflow-y: auto;
  }
  p,
  summary {
    padding: 8px 10px;
  }
  summary {
    font-weight: 650;
    cursor: pointer;
  }
  summary > span {
    float: right;
    color: var(--ink-2);
    font-weight: 450;
  }
</style>
