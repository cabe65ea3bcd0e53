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

  i18n.use(
    languages.find((each) => each === remembered('lab.language')) ?? i18n.language,
    remembered('lab.words') === 'raft' ? 'raft' : 'plain',
  );
  openAddress();

  function choose(language: Language, words: Settings['words']): void {
    i18n.use(language, words);
    remember('lab.language', language);
    remember('lab.words', words);
  }

  function openAddress(): void {
    if (location.hash !== '' && !practice.openMoment(location.hash)) toast.show(t.lab.openMoment.invalid);
  }

  /**
   * Also updates the address bar, because the clipboard API needs HTTPS. A `file:` URL would not work on other
   * computers and would reveal the user's folders, so the app's link is copied instead. The app and "Open a moment"
   * both accept it.
   */
  function copyLink(moment: string): Promise<void> {
    history.replaceState(null, '', `#${moment}`);
    return navigator.clipboard.writeText(location.protocol === 'file:' ? `${practiceUrl}#${moment}` : location.href);
  }
</script>

<svelte:window onhashchange={openAddress} />
<svelte:head><title>{t.lab.pageTitle} · Raftpad</title></svelte:head>

<div>
  <Practice {practice} {toast} {copyLink}>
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
  @media (max-width: 700px) {
    header {
      justify-content: space-between;
      gap: 6px;
      padding: 6px 0;
    }
    h1 {
      position: absolute;
      width: 1px;
      height: 1px;
      overflow: hidden;
      clip-path: inset(50%);
    }
  }
</style>
