<!-- The top bar for the list and note screens, with warnings about link expiry and unsent text below it. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { closeDialog } from '../../ui/dialogs/close-dialog.ts';
  import Dialog from '../../ui/dialogs/Dialog.svelte';
  import Banner from '../../ui/feedback/Banner.svelte';
  import Icon from '../../ui/Icon.svelte';
  import { DelayedFlag } from '../../ui/delayed-flag.svelte.ts';
  import type { VisitState } from '../state/visit-state.svelte.ts';
  import NameFields from './NameFields.svelte';
  import PhotoWarnings from './PhotoWarnings.svelte';
  import TextsToCopy from './TextsToCopy.svelte';

  interface Props {
    visit: VisitState;
    /** Saves a copy of the open note. */
    onsave?: (() => void) | undefined;
    /** The screen's own banner. */
    warning?: Snippet;
    children: Snippet;
  }
  let { visit, onsave, warning, children }: Props = $props();
  const t = $derived(i18n.messages.visitorPage);
  const { link, text, unsent } = $derived(visit);
  /** Delay the warning, because a phone reconnects shortly after waking. */
  const away = new DelayedFlag(() => link.standing !== 'connected', 2_000);
  const whereabouts = $derived(unsent.isStored ? t.unsent.kept : t.unsent.notKept);
  const hasUnsent = $derived(text.isLate || unsent.comments.all.length > 0);
  let dialog = $state<'name' | 'waiting' | 'returned' | null>(null);
  const texts = $derived(dialog === 'waiting' ? unsent.all : unsent.stranded);

  // The text has arrived after all.
  $effect(() => {
    if (dialog !== 'name' && texts.length === 0) close();
  });

  function close(): void {
    dialog = null;
  }

  function discard(): void {
    unsent.discardStranded();
    close();
  }
</script>

{#snippet show(kind: 'waiting' | 'returned')}
  <button type="button" class="button quiet" data-testid="show-{kind}" onclick={() => (dialog = kind)}>
    {t.unsent.show}
  </button>
{/snippet}

<header>
  {@render children()}
  {#if onsave !== undefined}
    <button
      type="button"
      class="button quiet square"
      aria-label={t.copy.title}
      title={t.copy.title}
      data-testid="save-copy"
      onclick={onsave}
    >
      <Icon name="export" size={20} />
    </button>
  {/if}
  <button
    type="button"
    class="button quiet square"
    aria-label={t.name.change}
    data-testid="preferences"
    onclick={() => (dialog = 'name')}
  >
    <Icon name="settings" size={20} />
  </button>
</header>

<div class="warnings" role="status">
  {#if away.holds}
    {const isFull = $derived(link.standing === 'full')}
    <Banner
      rank="disconnected"
      title={isFull ? t.obstacles.full.title : t.away(link.welcome?.hostName ?? '')}
      text={t.sentences(isFull ? '' : t.mayHaveEnded, hasUnsent ? whereabouts : '')}
      testId="away"
    >
      {#if hasUnsent}{@render show('waiting')}{/if}
    </Banner>
  {:else if link.end.isNear}
    <Banner rank="link-ends" title={t.endsAt(i18n.timeOfDay(link.end.atMs))} text={t.hostCanExtend} testId="ends-soon">
      {#if onsave !== undefined}<button type="button" class="button quiet" onclick={onsave}>{t.copy.title}</button>{/if}
    </Banner>
  {/if}
  {@render warning?.()}
  <PhotoWarnings photos={visit.photos} />
  {#if unsent.stranded.length > 0}
    <Banner rank="returned-text" title={t.unsent.title} testId="returned">{@render show('returned')}</Banner>
  {/if}
</div>

{#if dialog !== null}
  <Dialog title={dialog === 'name' ? t.name.change : t.unsent.title} onclose={close}>
    <div class="contents">
      {#if dialog === 'name'}
        <NameFields action={t.name.save} ondone={close} />
      {:else}
        <TextsToCopy {texts} hint={dialog === 'waiting' ? whereabouts : t.unsent.unconfirmed} />
      {/if}
    </div>
    <div class="actions">
      {#if dialog === 'returned'}
        <button type="button" class="button danger" data-testid="discard-text" onclick={discard}>
          {t.unsent.discard}
        </button>
      {/if}
      <button type="button" class="button" data-testid="close-dialog" onclick={closeDialog}>
        {i18n.messages.app.close}
      </button>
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
    overflow-y: auto;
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
