<!-- The deleted notes, which everyone in the group can restore. -->
<script lang="ts">
  import { onDestroy } from 'svelte';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { StorageUsage } from '../../state/files/storage-usage.ts';
  import Spinner from '../../ui/feedback/Spinner.svelte';
  import Failure from '../../ui/feedback/Failure.svelte';
  import AwaitedLaptops from '../shared/AwaitedLaptops.svelte';
  import BinList from './BinList.svelte';
  import EmptyBin from './EmptyBin.svelte';

  const app = useApp();
  const t = $derived(i18n.messages);
  const notes = $derived(app.bin.answer?.notes ?? null);

  const space = new StorageUsage(app.connection);
  onDestroy(() => space.stop());

  $effect(() => void app.bin.load());
</script>

<main class="screen" data-testid="bin">
  <div class="sheet">
    <div>
      <h1 class="title">{t.bin.title}</h1>
      <p class="lead">{app.groups.isPrivate ? t.bin.privateLead : t.bin.lead}</p>
      <AwaitedLaptops {space} />
      {#if app.member.cluster?.purge === 'disk-full'}
        <p class="error" role="alert">{t.bin.purgeNeedsSpace}</p>
      {/if}
      {#if notes === null && app.bin.failure !== null}
        <Failure of={app.bin} />
        <button type="button" class="button" onclick={() => void app.bin.load()}>{t.app.tryAgain}</button>
      {:else if notes === null}
        <Spinner label={t.app.loadingShort} />
      {:else if notes.length === 0}
        <p class="empty"><strong>{t.bin.empty}</strong><br />{t.bin.emptyHint}</p>
      {:else}
        <BinList {notes} />
      {/if}
      {#if app.deletion.canErase}
        <EmptyBin isOffered={(notes?.length ?? 0) > 0} />
      {:else if (notes?.length ?? 0) > 0}
        <p class="hint" data-testid="guest-bin">{t.observers.bin}</p>
      {/if}
    </div>
  </div>
</main>

<style>
  .lead {
    margin: 6px 0 22px;
    font-size: 14.5px;
  }
  .empty {
    padding: 22px 0;
    border-top: 1px solid var(--hair);
    color: var(--ink-3);
  }
  .empty strong {
    color: var(--ink);
  }
</style>
