<!-- The page that `raftpad check --play` serves. -->
<script lang="ts">
  import { playMark } from '../../src/api/checked-run/play.ts';
  import { languages, type Language } from '../../src/api/shell/languages.ts';
  import { i18n } from '../i18n/i18n.svelte.ts';
  import { endonyms } from '../i18n/languages.ts';
  import { sendPlayRequest } from '../lab/play/play-connection.ts';
  import { PlayState } from '../lab/play/play-state.svelte.ts';
  import Play from '../lab/play/Play.svelte';
  import { SceneCourse } from '../lab/play/scene-course.svelte.ts';
  import { ToastState } from '../ui/feedback/toast-state.svelte.ts';
  import Toast from '../ui/feedback/Toast.svelte';
  import Segments from '../ui/Segments.svelte';
  import { remember, remembered } from '../ui/window-memory.ts';

  const toast = new ToastState();
  const t = $derived(i18n.messages);
  const started = sendPlayRequest({ type: 'resume' }).then(
    (answer) => answer && { play: new PlayState(answer, toast), course: new SceneCourse(answer) },
  );

  const wishes = [remembered('lab.language'), document.documentElement.getAttribute(playMark)];
  choose(wishes.flatMap((wish) => languages.filter((each) => each === wish))[0] ?? i18n.language);

  function choose(language: Language): void {
    i18n.use(language, 'raft');
    remember('lab.language', language);
  }
</script>

<svelte:head>
  <title>{t.lab.played.title} · Raftpad</title>
</svelte:head>

{#snippet onlySentence(text: string)}
  <main><h1>{text}</h1></main>
{/snippet}

{#await started}
  {@render onlySentence(t.lab.played.starting)}
{:then states}
  {#if states === null}
    {@render onlySentence(t.lab.played.ended)}
  {:else}
    <Play {...states} {toast}>
      <Segments
        label={t.settings.language}
        choices={languages.map((value) => ({ value, name: endonyms[value] }))}
        current={i18n.language}
        testId="language"
        onchoose={choose}
      />
    </Play>
  {/if}
{/await}
<Toast {toast} />

<style>
  main {
    display: grid;
    place-content: center;
    height: 100%;
  }
  h1 {
    color: var(--ink-2);
    font-size: 16px;
    font-weight: 500;
  }
</style>
