<!-- The trailing part of a file chip: its type, size and buttons. An inline chip omits as much as it can. -->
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
  import { attachmentTooltip } from './attachment-tooltip.ts';

  let { app, name, label }: { app: AppState; name: string; label: string } = $props();
  const t = $derived(i18n.messages.chips);
  const line = $derived(app.attachments.stateOf(name));
  const fileName = $derived(savedFileName(name, label));
  /** The label could be misleading, so show the type that the saved file will have. */
  const type = $derived(shownTypeOf(fileName));
  const whereabouts = $derived(attachmentTooltip(app, name));
</script>

{#snippet button(action: FileAction, icon: IconName, key: string)}
  <button
    type="button"
    class="button quiet square"
    aria-label={`${t[action]} ${fileName}`}
    title={`${t[action]} (${shortcutName(key)})\n${whereabouts ?? ''}`}
    data-testid="{action}-file"
    onmousedown={(event) => event.preventDefault()}
    onclick={() => void actOnFile(app, action, name, label)}
  >
    <Icon name={icon} size={16} />
  </button>
{/snippet}

<span class="details" title={whereabouts}>
  {#if isProgram(fileName)}<strong data-testid="file-program">{t.program(type)}</strong>{/if}
  <span class="facts-of-file" data-testid="file-state">
    {#if !isProgram(fileName) && type !== ''}<span class={{ optional: label === fileName }}>{type}</span>{/if}
    {#if line !== null}<span class="optional">{i18n.bytes(line.bytes)}</span>{/if}
    {#if line?.here === true}<PictureState {app} {name} />{:else}{line === null ? t.missing : t.arriving}{/if}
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
    /* Reserves the buttons' height before they appear. */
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
    display: flex;
    flex-wrap: wrap;
    column-gap: 8px;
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
  :global(.cm-file-small) .optional {
    display: none;
  }
  :global(.cm-file-small) .facts-of-file {
    padding-inline: 4px 0;
  }
  :global(.cm-file-small) .details {
    min-height: 24px;
  }
  :global(.cm-file-small) .details .button {
    width: 24px;
    min-height: 24px;
  }
</style>
