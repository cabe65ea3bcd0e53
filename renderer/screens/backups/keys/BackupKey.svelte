<!-- Shows a backup key, and lets the user copy or print it. -->
<script lang="ts">
  import { groupsOfKey } from '../../../../src/api/import-export/backup-key.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { Action } from '../../../ui/action.svelte.ts';
  import CopyButton from '../../shared/CopyButton.svelte';

  let { backupKey, folder }: { backupKey: string; folder: string | null } = $props();
  const { shell } = useApp();
  const t = $derived(i18n.messages.backupKeys);
  const printing = new Action();

  function element(tag: string, text: string, style = ''): HTMLElement {
    return Object.assign(document.createElement(tag), { textContent: text, style });
  }

  function print(): void {
    const page = element('main', '', 'font: 12pt/1.6 sans-serif');
    page.lang = document.documentElement.lang;
    page.append(
      element('h1', t.sheet.title),
      element('p', groupsOfKey(backupKey).join(' '), 'font: 18pt/1.8 monospace'),
      element('p', t.sheet.made(i18n.time(Date.now()), folder)),
      element('p', t.sheet.use),
      element('p', t.sheet.secret),
      element('p', t.sheet.withoutRaftpad),
    );
    void printing.run(() => shell.printPage(page.outerHTML));
  }
</script>

<!-- The gaps are not spaces, so that a selection copies the key as age expects it. -->
<code dir="ltr" translate="no" data-testid="backup-key">
  {#each groupsOfKey(backupKey) as group, position (position)}<span>{group}</span>{/each}
</code>
<div class="buttons">
  <CopyButton text={backupKey} label={t.copy} />
  <button type="button" class="button" disabled={printing.busy} data-testid="print-key" onclick={print}>
    {t.print}
  </button>
</div>
{#if printing.failure !== null}<p class="error" role="alert">{t.notPrinted}</p>{/if}

<style>
  code {
    display: block;
    padding: 12px 14px;
    border-radius: var(--radius-small);
    background: var(--hover);
    color: var(--ink);
    font: 14px/1.8 var(--mono);
    user-select: all;
  }
  span {
    display: inline-block;
    margin-inline-end: 1.1ch;
  }
  .buttons {
    display: flex;
    gap: 8px;
  }
</style>
