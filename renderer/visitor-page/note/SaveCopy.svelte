<!-- The dialog that saves the open note on the visitor's device. Markdown needs no connection. -->
<script lang="ts">
  import { MediaQuery } from 'svelte/reactivity';
  import { proposedFileName } from '../../../src/api/files/file-names.ts';
  import { inlineCommentsAsText } from '../../../src/markdown/readable-comments.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { Action } from '../../ui/action.svelte.ts';
  import Choices from '../../ui/Choices.svelte';
  import { closeDialog } from '../../ui/dialogs/close-dialog.ts';
  import Dialog from '../../ui/dialogs/Dialog.svelte';
  import Spinner from '../../ui/feedback/Spinner.svelte';
  import { download } from '../state/download.ts';
  import type { VisitState } from '../state/visit-state.svelte.ts';

  /** Without HTTPS, Chrome blocks downloads of all but a few file types, such as `txt`. */
  type CopyFormat = 'html' | 'md' | 'txt';

  let { visit, note, onclose }: { visit: VisitState; note: string; onclose: () => void } = $props();
  /** In landscape, stacking the options would push the buttons off screen. */
  const isSideways = new MediaQuery('max-height: 400px');
  const t = $derived(i18n.messages);
  const words = $derived(t.visitorPage.copy);
  const saving = new Action();
  let format = $state<CopyFormat>('html');
  const lacksHost = $derived(format === 'html' && visit.link.standing !== 'connected');

  async function save(): Promise<void> {
    const title = visit.notes.find(note)?.title || t.notes.untitled;
    const text = visit.text.openNotes.sessionOf(note)?.text ?? '';
    const fileName = proposedFileName(title, format);
    const { files, toast } = visit;
    const { parts, missingImages } =
      format !== 'html'
        ? { parts: [format === 'txt' ? inlineCommentsAsText(text) : text], missingImages: 0 }
        : await (await import('./web-page.ts')).webPageOf({ note, title }, text, files);
    download(parts, fileName);
    const sentence = words.done(fileName);
    toast.show(missingImages === 0 ? sentence : `${sentence} ${words.missingImages(missingImages)}`);
    onclose();
  }
</script>

<Dialog title={words.title} style={isSideways.current ? 'width: 680px' : undefined} {onclose}>
  <div class="contents">
    <Choices
      label={words.format}
      choices={[
        { value: 'html', ...words.webPage },
        { value: 'md', ...words.markdown },
        { value: 'txt', ...words.text },
      ]}
      current={format}
      columns={isSideways.current ? 3 : 1}
      testId="copy-format"
      onchoose={(chosen: CopyFormat) => (format = chosen)}
    />
    {#if saving.busy}
      <Spinner label={words.preparing} />
    {:else if format === 'html' && (lacksHost || saving.failure !== null)}
      <p class="error" role="alert">{words.needsHost}</p>
    {:else}
      <p class="hint" data-testid="held-download">{t.visitorPage.heldDownload}</p>
    {/if}
  </div>
  <div class="actions">
    <button type="button" class="button" data-testid="close-dialog" onclick={closeDialog}>{t.app.cancel}</button>
    <button
      type="button"
      class="button primary"
      disabled={lacksHost || saving.busy}
      data-testid="confirm-copy"
      onclick={() => void saving.run(save)}
    >
      {words.save}
    </button>
  </div>
</Dialog>

<style>
  .contents {
    display: grid;
    gap: 12px;
    margin-block: 12px 16px;
    color: var(--ink);
  }
  /* A small screen must show all three options, so only the chosen one is described. */
  @media (max-width: 480px) and (max-height: 700px) {
    .contents :global(label:not(:has(:checked)) > span) {
      display: none;
    }
  }
</style>
