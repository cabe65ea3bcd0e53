<script lang="ts">
  import type { Settings } from '../../../src/api/shell/shell.ts';
  import { Action } from '../../ui/action.svelte.ts';
  import Failure from '../../ui/feedback/Failure.svelte';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { endonyms } from '../../i18n/languages.ts';

  const app = useApp();
  const t = $derived(i18n.messages);
  const settings = $derived(app.settings.current);
  const change = new Action();

  const languages: readonly Settings['language'][] = ['system', 'en', 'zh-CN'];
  const schemes: readonly Settings['colorScheme'][] = ['system', 'light', 'dark'];

  const languageName = (language: Settings['language']): string =>
    language === 'system' ? t.settings.languageSystem : endonyms[language];
  const schemeNames = $derived<{ readonly [S in Settings['colorScheme']]: string }>({
    system: t.settings.schemeSystem,
    light: t.settings.schemeLight,
    dark: t.settings.schemeDark,
  });

  function choose<T extends string>(
    choices: readonly T[],
    value: string,
    take: (choice: T) => Partial<Settings>,
  ): void {
    const choice = choices.find((each) => each === value);
    if (choice !== undefined) void change.run(() => app.settings.change(take(choice)));
  }
</script>

<section class="choices">
  <div class="field">
    <label for="language">{t.settings.language}</label>
    <select
      id="language"
      class="input"
      data-testid="language-select"
      value={settings?.language ?? 'system'}
      onchange={(event) => choose(languages, event.currentTarget.value, (language) => ({ language }))}
    >
      {#each languages as language (language)}<option value={language}>{languageName(language)}</option>{/each}
    </select>
  </div>
  <div class="field">
    <label for="scheme">{t.settings.scheme}</label>
    <select
      id="scheme"
      class="input"
      data-testid="scheme-select"
      value={settings?.colorScheme ?? 'system'}
      onchange={(event) => choose(schemes, event.currentTarget.value, (colorScheme) => ({ colorScheme }))}
    >
      {#each schemes as scheme (scheme)}<option value={scheme}>{schemeNames[scheme]}</option>{/each}
    </select>
  </div>
  <Failure of={change} />
</section>

<style>
  /* Overrides the page's grid. */
  section.choices {
    grid-template-columns: 1fr 1fr;
    gap: 12px;
  }
  section > :global(.error) {
    grid-column: 1 / -1;
  }
</style>
