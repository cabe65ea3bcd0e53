<!-- Shows a guided restore, reports automatic backups that are paused or keep failing, asks whether to encrypt them, or offers them for work that exists only on this laptop. -->
<script lang="ts">
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import Banner from '../../ui/feedback/Banner.svelte';
  import { BackupChoice } from '../backups/backup-choice.svelte.ts';

  /** Rounded up to the next midnight, so the offer appears on the fourth day. */
  const offerAfterMs = 2 * 24 * 3_600_000;

  const app = useApp();
  const { settings, groups, restore, member } = app;
  const t = $derived(i18n.messages.automaticBackups);
  const { folder: backupFolder, encryption, unprotectedSinceMs } = $derived(settings.backups);
  const overdue = $derived(
    groups.lines.flatMap(({ folder, clusterId }) => {
      const failure = settings.backups.groups[folder]?.failure;
      return clusterId !== null && failure?.isOverdue === true ? [{ name: groups.nameOf(folder), failure }] : [];
    }),
  );
  const choice = new BackupChoice(app);
  const onlyHereSinceMs = $derived(member.status?.onlyHereSinceMs);

  /** Settings then offers to delete the readable files. */
  async function encrypt(): Promise<void> {
    if (!(await choice.encrypt()) || settings.backups.encryption !== 'on') return;
    app.files.areBackupsWanted = true;
    app.navigation.show('settings');
  }

  const dismissReminder = (): void => void app.toast.catching(() => app.connection.call('dismissReminder', {}));
</script>

<div role="status">
  {#if restore.isShown && member.cluster !== null}
    {#await import('../backups/RestoreBanner.svelte') then { default: RestoreBanner }}<RestoreBanner />{/await}
  {:else if backupFolder !== null && encryption === 'inherited'}
    {const words = $derived(i18n.messages.backupKeys)}
    <Banner rank="backups" title={words.paused} text={choice.problem ?? words.pausedText} testId="backups-paused">
      <button type="button" class="button" data-testid="resume-backups" onclick={() => void encrypt()}>
        {words.replace}
      </button>
    </Banner>
  {:else if overdue[0] !== undefined}
    <Banner
      rank="backups"
      title={t.overdue(i18n.list(overdue.map(({ name }) => name)))}
      text={choice.problem ?? t.reasons[overdue[0].failure.reason]}
      testId="backups-overdue"
    >
      <button type="button" class="button" onclick={() => void choice.choose()}>{t.change}</button>
    </Banner>
  {:else if backupFolder !== null && encryption === 'undecided'}
    {const words = $derived(i18n.messages.backupKeys)}
    <Banner
      rank="backups"
      title={words.offer}
      text={choice.problem ?? words.offerText}
      isNews
      testId="encryption-offer"
    >
      <button type="button" class="button" data-testid="accept-encryption" onclick={() => void encrypt()}>
        {words.offerAction}
      </button>
      <button
        type="button"
        class="button quiet"
        data-testid="decline-encryption"
        onclick={() => void choice.keepReadable()}
      >
        {words.keepReadable}
      </button>
    </Banner>
  {:else if onlyHereSinceMs !== undefined}
    {const { alone, app: words } = $derived(i18n.messages)}
    <Banner
      rank="backups"
      title={alone.reminder(i18n.date(onlyHereSinceMs))}
      text={choice.problem ?? alone.reminderText}
      isNews
      testId="only-here-reminder"
    >
      <button type="button" class="button" data-testid="accept-backups" onclick={() => void choice.choose()}>
        {alone.backUp}
      </button>
      <button type="button" class="button" data-testid="home-guide" onclick={() => app.showGuide(alone.guide.home)}>
        {alone.guide.home}
      </button>
      <button type="button" class="button quiet" data-testid="dismiss-reminder" onclick={dismissReminder}>
        {words.close}
      </button>
    </Banner>
  {:else if unprotectedSinceMs !== null && i18n.isPastDay(unprotectedSinceMs + offerAfterMs)}
    <Banner rank="backups" title={t.offer} text={choice.problem ?? t.offerText} isNews testId="backup-offer">
      <button type="button" class="button" data-testid="accept-backups" onclick={() => void choice.choose()}>
        {t.choose}
      </button>
      <button type="button" class="button quiet" data-testid="decline-backups" onclick={() => void choice.decline()}>
        {t.decline}
      </button>
    </Banner>
  {/if}
</div>
