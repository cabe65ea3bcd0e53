<!-- Asks the visitor to stay while photos are on their way, and names those that didn't reach their note. -->
<script lang="ts">
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { DelayedFlag } from '../../ui/delayed-flag.svelte.ts';
  import Banner from '../../ui/feedback/Banner.svelte';
  import type { PendingPhotos } from '../state/pending-photos.svelte.ts';

  let { photos }: { photos: PendingPhotos } = $props();
  const t = $derived(i18n.messages);
  /** Most photos arrive sooner, and the banner would only make the text jump. */
  const slow = new DelayedFlag(() => photos.isAdding, 2_000);
</script>

{#if slow.holds && photos.problems.length === 0}
  <Banner rank="photos" title={t.visitorPage.photo.keepOpen} isNews testId="photo-pending" />
{/if}
{#if photos.problems.length > 0}
  <div class="problems">
    <Banner rank="photos" title={photos.problems.join('\n')} testId="photo-problems">
      <!-- Keep the focus in the editor, so that the keyboard stays open. -->
      <button
        type="button"
        class="button quiet"
        data-testid="dismiss-photos"
        onmousedown={(event) => event.preventDefault()}
        onclick={() => photos.dismiss()}
      >
        {t.app.close}
      </button>
    </Banner>
  </div>
{/if}

<style>
  .problems {
    font-size: 13.5px;
  }
  /* Many problems must not push the note off the screen. */
  .problems :global(p) {
    max-height: 25vh;
    overflow-y: auto;
    white-space: pre-line;
  }
</style>
