<!-- Fields for the visitor's name and language. -->
<script lang="ts">
  import { languages, type Language } from '../../../src/api/shell/languages.ts';
  import { visitLimits } from '../../../src/api/visits/visitor.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { endonyms } from '../../i18n/languages.ts';
  import { Action } from '../../ui/action.svelte.ts';
  import Segments from '../../ui/Segments.svelte';
  import { preferences } from '../state/preferences.svelte.ts';

  let { action, ondone }: { action: string; ondone?: () => void } = $props();
  const id = $props.id();
  const loading = new Action();
  let name = $state(preferences.name ?? '');

  function submit(event: SubmitEvent): void {
    event.preventDefault();
    preferences.chooseName(name.trim());
    ondone?.();
  }
</script>

<form onsubmit={submit}>
  <div class="field">
    <label for={id}>{i18n.messages.visitorPage.name.label}</label>
    <input
      {id}
      class="input"
      dir="auto"
      autocomplete="given-name"
      enterkeyhint="go"
      maxlength={visitLimits.nameLength}
      data-testid="visitor-name"
      bind:value={name}
    />
  </div>
  <button class="button primary large" disabled={name.trim() === ''} data-testid="give-name">{action}</button>
  <Segments
    label={i18n.messages.visitorPage.language}
    choices={languages.map((value) => ({ value, name: endonyms[value] }))}
    current={i18n.language}
    testId="language"
    onchoose={(language: Language) => void loading.run(() => preferences.chooseLanguage(language))}
  />
  {#if loading.failure !== null}<p class="error" role="alert">{i18n.messages.visitorPage.saved.notConnected}</p>{/if}
</form>

<style>
  form {
    display: grid;
    gap: 16px;
  }
</style>
