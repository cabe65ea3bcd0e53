<!-- The end of a file chip: the size, the laptops that have the file, and the buttons. -->
<script lang="ts">
  import { savedFileName } from '../../../../src/api/attachments/attachments.ts';
  import { isProgram, shownTypeOf } from '../../../../src/api/attachments/file-kinds.ts';
  import { editorKeys } from '../../../editor/marks/editor-keys.ts';
  import type { FileAction } from '../../../editor/preview/attachments.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import type { AppState } from '../../../state/app-state.svelte.ts';
  import Icon from '../../../ui/Icon.svelte';
  import type { IconName } from '../../../ui/icons.ts';
  import { shortcutName } from '../../../ui/input/shortcuts.ts';
  import { actOnFile } from './file-actions.ts';
  import PictureState from './PictureState.svelte';

  let { app, name, label }: { app: AppState; name: string; label: string } = $props();
  const t = $derived(i18n.messages.chips);
  const line = $derived(app.images.stateOf(name));
  const fileName = $derived(savedFileName(name, label));
  /** Anyone can write any label, so the chip always names the type of the saved file. */
  const type = $derived(shownTypeOf(fileName));
  const facts = $derived([isProgram(fileName) ? '' : type, line === null ? '' : i18n.bytes(line.bytes)]);
</script>

{#snippet button(action: FileAction, icon: IconName, key: string)}
  <button
    type="button"
    class="button quiet square"
    aria-label={`${t[action]} ${fileName}`}
    title={`${t[action]} (${shortcutName(key)})`}
    data-testid="{action}-file"
    onmousedown={(event) => event.preventDefault()}
    onclick={() => void actOnFile(app, action, name, label)}><Icon name={icon} size={16} /></button
  >
{/snippet}

<span class="details">
  {#if isProgram(fileName)}<strong data-testid="file-program">{t.program(type)}</strong>{/if}
  <span class="facts-of-file" data-testid="file-state">
    {facts.map((fact) => (fact === '' ? '' : `${fact} · `)).join('')}{#if line?.here === true}<PictureState
        {app}
        {name}
      />{:else}{line === null ? t.missing : t.arriving}{/if}
  </span>
  {#if line?.here === true}
    {@render button('save', 'export', editorKeys.openLink)}
    {@render button('show', 'folder', editorKeys.showFile)}
  {/if}
</span>

<style>
  .details {
    display: flex;
    align-items: center;
    /* The chip has its height before the buttons appear. */
    min-height: 32px;
    white-space: normal;
  }
  strong {
    margin-inline-start: 8px;
    color: var(--warn);
    font-size: 12.5px;
    font-weight: 650;
    white-space: nowrap;
  }
  .facts-of-file {
    padding-inline: 8px 6px;
    color: var(--ink-2);
    font-size: 12.5px;
    font-weight: 400;
    line-height: 1.3;
  }
  .details .button {
    width: 32px;
    min-height: 32px;
  }
  .details .button:hover {
    background: none;
    color: var(--accent);
  }
</style>
