<script lang="ts">
  import Details from '../../ui/Details.svelte';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { Action } from '../../ui/action.svelte.ts';
  import { rovingTabIndex } from '../../ui/input/list-keys.ts';
  import Icon from '../../ui/Icon.svelte';
  import { isMac } from '../../ui/input/shortcuts.ts';
  import Choice from './Choice.svelte';

  const { settings } = useApp();
  const t = $derived(i18n.messages.spelling);
  const words = $derived([...new Set(settings.current?.ownWords)].sort((a, b) => a.localeCompare(b)));
  const removing = new Action();

  async function remove(word: string): Promise<void> {
    await removing.run(() => settings.change({ ownWords: words.filter((each) => each !== word) }));
  }
</script>

<Details heading={t.title} testId="spelling-settings">
  <div class="pane">
    <Choice
      label={t.check}
      hint={isMac ? t.systemHint : t.hint}
      isOn={settings.current?.checkSpelling === true}
      testId="check-spelling"
      save={(checkSpelling: boolean) => settings.change({ checkSpelling })}
    />
  </div>
  {#if words.length > 0}
    <p class="hint" id="own-words">{t.ownWords}</p>
    <ul aria-labelledby="own-words" data-testid="own-words" {@attach rovingTabIndex}>
      {#each words as word (word)}
        <li>
          <button type="button" class="button" aria-label={t.remove(word)} onclick={() => void remove(word)}>
            {word}<Icon name="close" size={14} />
          </button>
        </li>
      {/each}
    </ul>
  {/if}
  {#if removing.failure !== null}<p class="error" role="alert">{i18n.messages.background.failed}</p>{/if}
</Details>

<style>
  ul {
    display: flex;
    flex-wrap: wrap;
    gap: 6px;
    max-height: 190px;
    margin: -4px;
    padding: 4px;
    overflow-y: auto;
    list-style: none;
  }
</style>
