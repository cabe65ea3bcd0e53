<!-- Shows what an import would add, because the whole group receives the notes. -->
<script lang="ts">
  import { onMount, tick } from 'svelte';
  import { isArchiveName } from '../../../../src/api/files/import-extensions.ts';
  import type { Params } from '../../../../src/api/contract.ts';
  import type { ChosenFile } from '../../../../src/api/shell/shell.ts';
  import { Action } from '../../../ui/action.svelte.ts';
  import { closeDialog } from '../../../ui/dialogs/close-dialog.ts';
  import Dialog from '../../../ui/dialogs/Dialog.svelte';
  import Spinner from '../../../ui/feedback/Spinner.svelte';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { templateTagsAmong } from '../../../../src/markdown/templates.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { Query } from '../../../ui/query.svelte.ts';
  import Failure from '../../../ui/feedback/Failure.svelte';
  import EncodingChoice from './EncodingChoice.svelte';
  import ImportLists from './ImportLists.svelte';

  interface Props {
    source: ChosenFile;
    onconfirm: (choices: Pick<Params<'notes.import'>, 'folderTags' | 'encoding'>) => void;
    onclose: () => void;
  }
  let { source, onconfirm, onclose }: Props = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  let encoding = $state<string>();
  const query = new Query(() => app.connection.call('notes.previewImport', { path: source.ticket, encoding }));
  const preview = $derived(query.answer);
  const hasNotes = $derived((preview?.titles.length ?? 0) > 0);
  /** The guess misses a short UTF-16 file without a byte order mark. */
  const hasOnlyNuls = $derived(!hasNotes && preview?.remarks.some(({ kind }) => kind === 'not-text') === true);
  const templateTags = $derived(templateTagsAmong(preview?.folderTags ?? []));
  const checking = new Action();
  const shownTags = 3;
  let folderTags = $state(true);
  let confirmButton = $state<HTMLButtonElement | null>(null);

  const title = $derived.by(() => {
    if (preview !== null && hasNotes) return t.files.previewTitle(preview.titles.length, source.name);
    return preview === null && query.failure === null ? t.files.reading(source.name) : t.files.imported(0, 0, 0);
  });
  const problem = $derived.by(() => {
    if (isArchiveName(source.name) && query.failure === 'file-unreadable') return t.files.badArchive;
    if (isArchiveName(source.name) && query.failure === 'too-many-files') return t.files.largeArchive;
    return query.failure === null ? null : t.failures[query.failure];
  });

  function examplesOf(tags: readonly string[]): string {
    return [...tags.slice(0, shownTags).map((tag) => `#${tag}`), ...(tags.length > shownTags ? ['…'] : [])].join(' ');
  }

  async function confirm(): Promise<void> {
    const choices = { folderTags, encoding };
    if (await app.shares.allows({ type: 'import', path: source.ticket, ...choices })) onconfirm(choices);
  }

  function choose(chosen: string | undefined): void {
    encoding = chosen;
    void query.load();
  }

  onMount(async () => {
    await query.load();
    await tick();
    confirmButton?.focus();
  });
</script>

<Dialog {title} class="import-dialog" data-testid="import-preview" {onclose}>
  <div class="words">
    {#if problem !== null}
      <p class="error" role="alert">{problem}</p>
    {:else if preview === null}
      <Spinner label={t.app.loadingShort} />
    {:else}
      <p>{hasNotes ? t.backup.importText(app.member.cluster?.name ?? '') : t.files.noMarkdown}</p>
      {#if preview.otherFiles > 0}
        <p>
          {hasNotes ? t.files.previewFiles(preview.otherFiles) : t.files.convertFirst}
        </p>
      {/if}
      {#if preview.samples.length > 0 || encoding !== undefined || hasOnlyNuls}
        <EncodingChoice samples={preview.samples} {encoding} onchoose={choose} />
      {/if}
      <ImportLists label={t.files.previewNotes} titles={preview.titles} remarks={preview.remarks} />
      {#if preview.folderTags.length > 0}
        <label class="labelled">
          <input type="checkbox" class="tick-box" bind:checked={folderTags} data-testid="import-folder-tags" />
          <b>{t.files.folderTags}</b>
          <span class="hint">{t.files.folderTagsHint(examplesOf(preview.folderTags))}</span>
          {#if templateTags.length > 0}<span class="hint">{t.files.templatesHint(examplesOf(templateTags))}</span>{/if}
        </label>
      {/if}
    {/if}
    <Failure of={checking} />
  </div>
  <div class="actions">
    <button type="button" class="button" onclick={closeDialog}>{t.app.cancel}</button>
    {#if hasNotes}
      <button
        type="button"
        class="button primary"
        data-testid="confirm-button"
        bind:this={confirmButton}
        aria-busy={checking.busy}
        onclick={() => void checking.run(confirm)}
      >
        {t.backup.importAction(0)}
      </button>
    {/if}
  </div>
</Dialog>

<style>
  label {
    gap: 0 10px;
    cursor: pointer;
  }
  b {
    color: var(--ink);
  }
  span {
    grid-column: 2;
    overflow-wrap: anywhere;
  }
</style>
