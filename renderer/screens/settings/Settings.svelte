<script lang="ts">
  import type { MemberStatus } from '../../../src/api/contract.ts';
  import Details from '../../ui/Details.svelte';
  import ArchivedCopies from '../group/copies/ArchivedCopies.svelte';
  import FileSettings from '../files/FileSettings.svelte';
  import MirrorSettings from '../files/MirrorSettings.svelte';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import About from './About.svelte';
  import Background from './Background.svelte';
  import Backups from './Backups.svelte';
  import Laptop from './Laptop.svelte';
  import Space from './Space.svelte';
  import Spelling from './Spelling.svelte';
  import Technical from './Technical.svelte';
  import WindowSettings from './WindowSettings.svelte';
  import Words from './Words.svelte';

  let { status }: { status: MemberStatus } = $props();
  const t = $derived(i18n.messages);
  const disk = $derived(status.cluster?.disk ?? null);
</script>

<main class="screen">
  <div class="sheet">
    <div class="page">
      <h1 class="title">{t.settings.title}</h1>
      <WindowSettings />
      <Backups clusterName={status.cluster?.name ?? ''} />
      <Laptop self={status.self} />
      <Background />
      <FileSettings />
      <ArchivedCopies />
      <div class="folds">
        <Spelling />
        <Words />
        <MirrorSettings />
        <Space />
        <!-- Keyed, so that switching the terminology opens or closes it. -->
        {#key i18n.isTechnical}
          <Details isOpen={i18n.isTechnical} testId="settings-details">
            <Technical self={status.self} {disk} />
          </Details>
        {/key}
      </div>
      <About self={status.self} />
    </div>
  </div>
</main>

<style>
  .page {
    display: grid;
    gap: 28px;
  }
  .page > :global(section),
  .folds > :global(details > .inside) {
    display: grid;
    gap: 10px;
  }
  .page > :global(section > h2) {
    font-size: 15px;
    font-weight: 650;
  }
  .page > :global(section > h2 + .hint) {
    margin-top: -8px;
  }
  .page > :global(section > .actions),
  .folds :global(.inside > .actions) {
    display: flex;
    flex-wrap: wrap;
    gap: 8px;
  }
</style>
