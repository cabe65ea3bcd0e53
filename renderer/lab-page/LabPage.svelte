<!-- The practice lab as a web page. The URL fragment encodes a moment in a simulation. -->
<script lang="ts">
  import { languages, type Language } from '../../src/api/shell/languages.ts';
  import type { Settings } from '../../src/api/shell/shell.ts';
  import Segments from '../ui/Segments.svelte';
  import Toast from '../ui/feedback/Toast.svelte';
  import { practiceUrl } from '../lab/practice/practice-url.ts';
  import { PracticeState } from '../lab/practice/practice-state.svelte.ts';
  import Practice from '../lab/practice/Practice.svelte';
  import WordsSwitch from '../lab/WordsSwitch.svelte';
  // Inline, because browsers cannot start a worker from a `file:` URL.
  import LabThread from '../lab/practice/worker.ts?worker&inline';
  import { i18n } from '../i18n/i18n.svelte.ts';
  import { ToastState } from '../ui/feedback/toast-state.svelte.ts';
  import { remember, remembered } from '../ui/window-memory.ts';
  import { endonyms } from '../i18n/languages.ts';

  const practice = new PracticeState(LabThread);
  const toast = new ToastState();
  const t = $derived(i18n.messages);
  /** Null outside lessons, and in a lesson from someone's link. */
  const ownTask = $derived(
    practice.task?.isBorrowed === false ? `${practice.task.lesson} ${practice.task.task}` : null,
  );
  /** The history state of an address that this tab has already shown. A reload returns to the student's work instead. */
  const shownLink = 'shown-link';

  i18n.use(
    languages.find((each) => each === remembered('lab.language')) ?? i18n.language,
    remembered('lab.words') === 'raft' ? 'raft' : 'plain',
  );
  if (history.state !== shownLink || !practice.hasWorkInTab) openAddress();

  // A link in the address bar is out of date once the student has moved on to a task of their own.
  $effect(() => {
    if (ownTask !== null && location.hash !== '') history.replaceState(null, '', location.pathname + location.search);
  });

  function choose(language: Language, words: Settings['words']): void {
    i18n.use(language, words);
    remember('lab.language', language);
    remember('lab.words', words);
  }

  function openAddress(): void {
    if (location.hash === '') return;
    if (practice.openMoment(location.hash)) markAddress();
    else toast.show(t.lab.openMoment.invalid);
  }

  function markAddress(address = location.href): void {
    history.replaceState(shownLink, '', address);
  }

  /**
   * Also updates the address bar, because the clipboard API needs HTTPS. A `file:` URL would not work on other
   * computers and would reveal the user's folders, so the app's link is copied instead. The app and "Open a moment"
   * both accept it.
   */
  function copyLink(moment: string): Promise<void> {
    markAddress(`#${moment}`);
    return navigator.clipboard.writeText(location.protocol === 'file:' ? `${practiceUrl}#${moment}` : location.href);
  }
</script>

<svelte:window onhashchange={openAddress} />
<svelte:head>
  <title>{t.lab.pageTitle} · Raftpad</title>
</svelte:head>

<div>
  <Practice {practice} {toast} {copyLink} isHeaderMinor>
    <header>
      <h1>{t.lab.pageTitle} <small>Raftpad</small></h1>
      <WordsSwitch onchoose={(words: Settings['words']) => choose(i18n.language, words)} />
      <Segments
        label={t.settings.language}
        choices={languages.map((value) => ({ value, name: endonyms[value] }))}
        current={i18n.language}
        testId="language"
        onchoose={(language: Language) => choose(language, i18n.isTechnical ? 'raft' : 'plain')}
      />
    </header>
  </Practice>
  <Toast {toast} />
</div>

<style>
  div {
    display: grid;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
    height: 100%;
  }
  header {
    display: flex;
    align-items: center;
    gap: 12px;
  }
  h1 {
    flex: 1;
    font-size: 16px;
    font-weight: 650;
  }
  small {
    margin-inline-start: 6px;
    color: var(--ink-3);
    font-weight: 500;
  }
  @media (max-width: 700px), (max-height: 500px) {
    header {
      position: relative;
      justify-content: space-between;
      gap: 6px;
      padding: 4px 0;
    }
    /* A toast takes the headline's place, so that it leaves the menu button, the ring and the lesson free. */
    div > :global(.toasts) {
      inset: 2px 44px auto 6px;
      width: auto;
      max-width: none;
      translate: none;
    }
    div :global(.toast) {
      gap: 0;
      min-height: 38px;
      padding-inline: 12px 4px;
      font-size: 12.5px;
      line-height: 16px;
      animation: none;
    }
    div :global(.toast > span) {
      flex: 1;
      padding: 5px 0;
      white-space: normal;
    }
    h1 {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
  }
  @media (max-height: 500px) and (min-width: 600px) {
    div > :global(.toasts) {
      right: calc(max(344px, 52%) + 52px);
    }
  }
</style>
