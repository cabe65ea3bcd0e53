<!-- The choice between plain language and Raft terms. -->
<script lang="ts">
  import Details from '../../ui/Details.svelte';
  import type { Settings } from '../../../src/api/shell/shell.ts';
  import Choices from '../../ui/Choices.svelte';
  import { Action } from '../../ui/action.svelte.ts';
  import Failure from '../../ui/feedback/Failure.svelte';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';

  const app = useApp();
  const t = $derived(i18n.messages);
  const change = new Action();
  const current = $derived(app.settings.current?.words ?? 'plain');
  const choices = $derived([
    { value: 'plain', name: t.settings.wordsPlain, description: t.settings.wordsPlainExample },
    { value: 'raft', name: t.settings.wordsRaft, description: t.settings.wordsRaftExample },
  ] as const);
</script>

<Details heading={t.settings.words} testId="words-settings">
  <p class="hint">{t.settings.wordsHint}</p>
  <Choices
    label={t.settings.words}
    {choices}
    {current}
    columns={2}
    testId="words"
    onchoose={(words: Settings['words']) => void change.run(() => app.settings.change({ words }))}
  />
  <Failure of={change} />
</Details>
