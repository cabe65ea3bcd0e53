<!-- Shares notes or the practice lab with browsers: a new link, its code, or all links. -->
<script lang="ts">
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import type { SharePage } from '../../state/notes/shares-state.svelte.ts';
  import Dialog from '../../ui/dialogs/Dialog.svelte';
  import { closeDialog } from '../../ui/dialogs/close-dialog.ts';
  import { command } from '../commands/commands.ts';
  import NewShare from './NewShare.svelte';
  import RunningShare from './RunningShare.svelte';
  import ShareList from './ShareList.svelte';
  import { subjectOf } from './share-words.ts';

  let { page }: { page: SharePage } = $props();
  const app = useApp();
  const { shares } = app;
  const t = $derived(i18n.messages);
  const link = $derived(page.type === 'link' ? shares.links.find(({ visit }) => visit === page.visit) : undefined);

  const title = $derived.by(() => {
    const { titles, overview } = t.sharing;
    if (page.type === 'overview') return overview;
    const { scope } = page;
    if (scope.type === 'note') return titles.note(subjectOf(scope, app.notes));
    return scope.type === 'tag' ? titles.tag(scope.tag) : titles[scope.type];
  });

  /** Moves focus to the new page, because the focused control was removed with the previous one. */
  function takeFocus(shown: HTMLElement): void {
    shown.querySelector<HTMLElement>('input:checked, .primary')?.focus();
  }
</script>

<Dialog {title} class="share-dialog" data-testid="share-dialog" onclose={() => (shares.page = null)}>
  {#key link?.visit ?? page}
    <div class="page" {@attach takeFocus}>
      {#if app.groups.isPrivate}
        {const isLab = $derived(page.type !== 'overview' && page.scope.type === 'lab')}
        <p data-testid="share-private">{isLab ? t.sharing.privateLab : t.sharing.privateNotes}</p>
        <div class="actions">
          <button type="button" class="button primary" onclick={closeDialog}>{t.app.close}</button>
        </div>
      {:else if page.type === 'overview'}
        <ShareList />
      {:else if page.type === 'new'}
        <NewShare scope={page.scope} />
      {:else if link !== undefined}
        <RunningShare {link} />
      {:else}
        {const { scope } = $derived(page)}
        <p role="status" data-testid="share-ended">{t.sharing.ended}</p>
        <div class="actions">
          <button type="button" class="button" onclick={() => (shares.page = { type: 'new', scope })}>
            {t.sharing.another}
          </button>
          <button type="button" class="button primary" onclick={closeDialog}>{t.app.close}</button>
        </div>
      {/if}
      {#if page.type !== 'overview' && page.scope.type === 'note'}
        {const copy = $derived(command(app, 'copy-link', { notes: [page.scope.note] }))}
        <p class="hint">
          {app.groups.isPrivate ? t.noteAddress.forYourself : t.noteAddress.forMembers}
          <button
            type="button"
            class="link"
            data-testid="copy-link"
            onclick={(event) => {
              copy.run();
              closeDialog(event);
            }}
          >
            {copy.label}
          </button>
        </p>
      {/if}
    </div>
  {/key}
</Dialog>

<style>
  :global(.share-dialog) {
    width: min(620px, calc(100vw - 48px));
    max-height: calc(100vh - 48px);
  }
  .page {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 12px;
    margin-top: 8px;
    color: var(--ink-2);
    overflow-wrap: anywhere;
  }
  .page :global(.actions) {
    display: flex;
    flex-wrap: wrap;
    justify-content: flex-end;
    gap: 8px;
  }
</style>
