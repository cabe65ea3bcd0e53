<!--
  Adds photos from the camera or the library. They have separate buttons, because Android's picker has no camera
  option.
-->
<script lang="ts">
  import type { EditorView } from '@codemirror/view';
  import { attachmentTypes } from '../../../src/api/attachments/attachments.ts';
  import { visitLimits } from '../../../src/api/visits/visitor.ts';
  import { focusForWriting } from '../../editor/commands/unplaced-cursor.ts';
  import { insertFiles } from '../../editor/paste/dropped-files.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';

  let { view, onchosen }: { view: EditorView; onchosen: () => void } = $props();

  const t = i18n.messages.visitorPage.photo;
  /** With these types, an iPhone converts a HEIC to a JPEG. */
  const accept = Object.values(attachmentTypes).join();
  let camera: HTMLInputElement;
  let library: HTMLInputElement;

  function add({ files }: HTMLInputElement): void {
    if (files === null || files.length === 0) return;
    focusForWriting(view);
    void insertFiles(view, Array.from(files), false);
    onchosen();
  }
</script>

<div class="choice" role="group" aria-label={t.add} data-testid="photo-choice">
  <button type="button" class="button" data-testid="take-photo" onclick={() => camera.click()}>{t.take}</button>
  <button type="button" class="button" data-testid="choose-photo" onclick={() => library.click()}>{t.choose}</button>
  <p>{t.hint(visitLimits.photoBytes / 2 ** 20)}</p>
  <input type="file" accept="image/*" capture="environment" hidden bind:this={camera} onchange={() => add(camera)} />
  <input type="file" {accept} multiple hidden bind:this={library} onchange={() => add(library)} />
</div>

<style>
  .choice {
    display: grid;
    grid-template-columns: 1fr 1fr;
    gap: 8px;
    padding-top: 12px;
  }
  p {
    grid-column: 1 / -1;
    color: var(--ink-2);
    font-size: 13.5px;
  }
  input {
    display: none;
  }
</style>
