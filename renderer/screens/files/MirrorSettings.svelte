<!-- The mirror's settings, which are folded unless it is on. -->
<script lang="ts">
  import Details from '../../ui/Details.svelte';
  import { onMount, tick } from 'svelte';
  import type { MirrorLine } from '../../../src/api/contract.ts';
  import Spinner from '../../ui/feedback/Spinner.svelte';
  import { Action } from '../../ui/action.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { DelayedFlag } from '../../ui/delayed-flag.svelte.ts';
  import FileList from './FileList.svelte';
  import FolderCard from './FolderCard.svelte';

  const app = useApp();
  const t = $derived(i18n.messages.files);
  const checking = new Action();
  const switching = new Action();
  const slow = new DelayedFlag(() => checking.busy, 400);
  const failure = $derived(switching.failure ?? checking.failure);
  let mirrorSwitch = $state<HTMLButtonElement>();
  let mirror = $state.raw<MirrorLine | null>(null);
  /** A slow check implies that the mirror is running. */
  const isOn = $derived(mirror !== null || slow.holds);
  let isOpen = $state(false);

  $effect(() => {
    if (isOn) isOpen = true;
  });

  function check(): void {
    if (switching.busy) return;
    void checking.run(async () => ({ mirror } = await app.connection.call('mirror.check', {})));
  }

  async function start(): Promise<void> {
    const folder = await app.shell.chooseFile({ purpose: 'mirror-notes', name: '' });
    if (folder === null) return;
    await app.connection.call('mirror.start', { path: folder.ticket, untitled: i18n.messages.notes.untitled });
  }

  async function toggle(): Promise<void> {
    await switching.run(() => (isOn ? app.connection.call('mirror.stop', {}) : start()));
    check();
  }

  onMount(check);
  $effect(() => {
    if (!app.files.isMirrorWanted) return;
    app.files.isMirrorWanted = false;
    isOpen = true;
    void tick().then(() => {
      mirrorSwitch?.scrollIntoView({ block: 'center' });
      mirrorSwitch?.focus();
    });
  });
</script>

<!-- Check again on focus, because the files may have been changed in another app. -->
<svelte:window onfocus={check} />

<Details heading={t.mirror} testId="mirror-settings" bind:isOpen>
  <p class="hint">{t.mirrorHint}</p>
  {#if mirror !== null}
    {const { folder, isFailing, changedFiles } = $derived(mirror)}
    <FolderCard {folder} testId="mirror">
      {#if isFailing}
        <p class="error" role="alert">{t.mirrorFailing}</p>
      {:else if changedFiles.length === 0}
        <p class="current" role="status">{t.mirrorCurrent}</p>
      {:else}
        <p class="changed" role="status">{t.mirrorChanged(changedFiles.length)}</p>
        <FileList label={t.mirrorChanged(changedFiles.length)} items={changedFiles} />
        <p class="hint">{t.mirrorChangedHint}</p>
      {/if}
    </FolderCard>
  {/if}
  <div class="actions">
    <button
      type="button"
      class="button"
      data-testid="mirror-switch"
      bind:this={mirrorSwitch}
      onclick={() => void toggle()}
    >
      {isOn ? t.mirrorStop : t.mirrorStart}
    </button>
    {#if slow.holds}<Spinner label={t.mirrorChecking} />{/if}
  </div>
  {#if failure !== null}
    <p class="error" role="alert">{failure === 'refused' ? t.mirrorTaken : i18n.messages.failures[failure]}</p>
  {/if}
</Details>

<style>
  .current {
    color: var(--accent);
  }
  .changed {
    color: var(--warn);
  }
</style>
