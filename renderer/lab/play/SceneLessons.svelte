<!-- The list of scenes, or the open lesson and its steps. Watches the student's code for changes while visible. -->
<script lang="ts">
  import { onMount } from 'svelte';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import Banner from '../../ui/feedback/Banner.svelte';
  import RunSteps from '../checked/RunSteps.svelte';
  import type { SceneCourse } from './scene-course.svelte.ts';
  import SceneCard from './SceneCard.svelte';
  import SceneList from './SceneList.svelte';

  let { course, command }: { course: SceneCourse; command: string } = $props();
  const words = $derived(i18n.messages.lab.played);
  const lesson = $derived(course.opened);

  onMount(() => course.watch());
</script>

<div class="lessons">
  {#if !course.isConnected}
    <Banner rank={null} title={words.ended} text={words.endedText} isGrave testId="play-ended" />
  {/if}
  {#if lesson === undefined}
    <SceneList {course} />
  {:else}
    <SceneCard {course} {lesson} />
    <!-- The steps would give away the answer to the question. -->
    {#if course.hasStarted}
      <div class="steps"><RunSteps player={course.player} hasHeader={false} {command} /></div>
    {/if}
  {/if}
</div>

<style>
  .lessons {
    display: flex;
    flex-direction: column;
    grid-row: 1 / -1;
    margin: -2px;
    padding: 2px;
    overflow-y: auto;
  }
  .steps {
    display: grid;
    flex: 1 0 180px;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    min-height: 0;
    margin-top: -8px;
  }
</style>
