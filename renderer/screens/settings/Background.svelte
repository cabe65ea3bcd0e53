<script lang="ts">
  import { useApp } from '../../state/app-state.svelte.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import Choice from './Choice.svelte';

  const { settings, shell } = useApp();
  const t = $derived(i18n.messages);
  let startsAtLogin = $state(false);
  void shell.startsAtLogin().then((isOn) => (startsAtLogin = isOn));

  async function setStartAtLogin(isOn: boolean): Promise<void> {
    await shell.setStartAtLogin(isOn);
    startsAtLogin = isOn;
  }
</script>

<section>
  <h2>{t.background.title}</h2>
  <div class="pane">
    <Choice
      label={t.background.keepRunning}
      hint={t.background.keepRunningHint}
      isOn={settings.current?.keepRunning === true}
      testId="keep-running"
      save={(keepRunning: boolean) => settings.change({ keepRunning })}
    />
    <Choice
      label={t.background.startAtLogin}
      hint={t.background.startAtLoginHint}
      isOn={startsAtLogin}
      testId="start-at-login"
      save={setStartAtLogin}
    />
    <Choice
      label={t.alone.keepAwake}
      hint={t.alone.keepAwakeHint}
      isOn={settings.current?.keepAwake === true}
      testId="keep-awake"
      save={(keepAwake: boolean) => settings.change({ keepAwake, ...(keepAwake && { keepRunning: true }) })}
    />
    <Choice
      label={t.forMe.notify}
      hint={t.forMe.notifyHint}
      isOn={settings.current?.notifyOfMentions === true}
      testId="notify-of-mentions"
      save={(notifyOfMentions: boolean) => settings.change({ notifyOfMentions })}
    />
    {#if settings.releasePage !== null}
      <Choice
        label={t.update.check}
        hint={t.update.checkHint}
        isOn={settings.current?.checkForUpdates === true}
        testId="check-for-updates"
        save={(checkForUpdates: boolean) => settings.change({ checkForUpdates })}
      />
    {/if}
  </div>
</section>
