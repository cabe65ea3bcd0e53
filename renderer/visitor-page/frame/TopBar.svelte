<!-- The bar of the list and of a note. Below it are the warnings about text that was not sent. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { closeDialog } from '../../ui/dialogs/close-dialog.ts';
  import Dialog from '../../ui/dialogs/Dialog.svelte';
  import Banner from '../../ui/feedback/Banner.svelte';
  import Icon from '../../ui/Icon.svelte';
  import { Steady } from '../../ui/steady.svelte.ts';
  import type { VisitState } from '../state/visit-state.svelte.ts';
  import NameFields from './NameFields.svelte';
  import TextsToCopy from './TextsToCopy.svelte';

  let { visit, children }: { visit: VisitState; children: Snippet } = $props();
  const t = $derived(i18n.messages.visitorPage);
  const { link, text } = $derived(visit);
  /** A phone that wakes up is connected again after a moment. */
  const away = new Steady(() => link.standing !== 'connected', 2_000);
  const whereabouts = $derived(text.isStored ? t.unsent.kept : t.unsent.notKept);
  let dialog = $state<'name' | 'waiting' | 'returned' | null>(null);

  function close(): void {
    dialog = null;
  }

  function discard(): void {
    text.discardReturned();
    close();
  }
</script>

{#snippet show(texts: 'waiting' | 'returned')}
  <button type="button" class="button quiet" data-testid="show-{texts}" onclick={() => (dialog = texts)}
    >{t.unsent.show}</button
  >
{/snippet}

<header>
  {@render children()}
  <button
    type="button"
    class="button quiet square"
    aria-label={t.name.change}
    data-testid="preferences"
    onclick={() => (dialog = 'name')}><Icon name="settings" size={20} /></button
  >
</header>

<div class="warnings" role="status">
  {#if away.holds}
    <Banner
      title={t.away(link.welcome?.hostName ?? '')}
      text={text.isLate ? whereabouts : visit.canWrite ? t.keepWriting : ''}
      testId="away"
    >
      {#if text.isLate}{@render show('waiting')}{/if}
    </Banner>
  {/if}
  {#if text.returned.length > 0}
    <Banner title={t.unsent.title} testId="returned">{@render show('returned')}</Banner>
  {/if}
</div>

{#if dialog !== null}
  <Dialog title={dialog === 'name' ? t.name.change : t.unsent.title} onclose={close}>
    <div class="contents">
      {#if dialog === 'name'}
        <NameFields action={t.name.save} ondone={close} />
      {:else}
        <TextsToCopy texts={text[dialog]} hint={dialog === 'waiting' ? whereabouts : t.unsent.doubtful} />
      {/if}
    </div>
    <div class="actions">
      {#if dialog === 'returned'}
        <button type="button" class="button danger" data-testid="discard-text" onclick={discard}
          >{t.unsent.discard}</button
        >
      {/if}
      <button type="button" class="button" data-testid="close-dialog" onclick={closeDialog}
        >{i18n.messages.app.close}</button
      >
    </div>
  </Dialog>
{/if}

<style>
  header {
    display: flex;
    flex: none;
    align-items: center;
    gap: 2px;
    height: 52px;
    padding-inline: 6px;
    border-bottom: 1px solid var(--hair);
  }
  .warnings {
    font-size: 13.5px;
    line-height: 1.35;
  }
  .warnings :global(strong) {
    display: block;
  }
  .contents {
    margin-block: 12px 16px;
  }
</style>
