<!-- The end of a file chip: the type, the size, and the button that saves the file. -->
<script lang="ts">
  import { savedFileName } from '../../../src/api/attachments/attachments.ts';
  import { isProgram, shownTypeOf } from '../../../src/api/attachments/file-kinds.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { Action } from '../../ui/action.svelte.ts';
  import Icon from '../../ui/Icon.svelte';
  import type { VisitFiles } from '../state/visit-files.svelte.ts';

  let { files, name, label, onsave }: { files: VisitFiles; name: string; label: string; onsave: () => Promise<void> } =
    $props();
  const t = $derived(i18n.messages);
  const line = $derived(files.stateOf(name));
  const fileName = $derived(savedFileName(name, label));
  const type = $derived(shownTypeOf(fileName));
  const saving = new Action();
  const size = $derived(line?.here === true ? i18n.bytes(line.bytes) : t.visitorPage.fileMissing);
</script>

<span class="details">
  <span class={{ program: isProgram(fileName) }} data-testid="file-state">
    {[isProgram(fileName) ? t.chips.program(type) : type, saving.busy ? t.app.loadingShort : size]
      .filter((fact) => fact !== '')
      .join(' · ')}
  </span>
  {#if line?.here === true}
    <button
      type="button"
      class="button quiet square"
      aria-label="{t.chips.save} {fileName}"
      disabled={saving.busy}
      data-testid="save-file"
      onmousedown={(event) => event.preventDefault()}
      onclick={() => void saving.run(onsave)}
    >
      <Icon name="export" />
    </button>
  {/if}
</span>

<style>
  .details {
    display: flex;
    align-items: center;
    min-height: 44px;
    color: var(--ink-2);
    font-size: 12.5px;
    font-weight: 400;
    white-space: normal;
  }
  .details > span {
    padding-inline: 8px 6px;
  }
  .program {
    color: var(--warn);
    font-weight: 650;
  }
</style>
