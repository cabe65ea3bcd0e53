<!-- The label that tells this laptop from the user's others. -->
<script lang="ts">
  import type { MemberStatus } from '../../../src/api/contract.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { Action } from '../../ui/action.svelte.ts';
  import Failure from '../../ui/feedback/Failure.svelte';

  let { self }: { self: MemberStatus['self'] } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const saving = new Action();
  let draft = $state<string | null>(null);
  let isSaved = $state(false);
  const shown = $derived(draft ?? self.label ?? '');
  const label = $derived(shown.trim());
  const isChanged = $derived(label !== '' && label !== self.label);

  async function save(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (!isChanged) return;
    isSaved = await saving.run(() => app.connection.call('setLabel', { label }));
    if (isSaved) draft = null;
  }
</script>

<form onsubmit={save}>
  <div class="row">
    <label for="own-label">{t.ownLaptops.label}</label>
    <input
      id="own-label"
      class="input"
      maxlength="80"
      autocomplete="off"
      spellcheck="false"
      aria-describedby="own-label-hint"
      data-testid="laptop-label"
      value={shown}
      oninput={(event) => {
        draft = event.currentTarget.value;
        isSaved = false;
      }}
    />
    {#if isChanged}
      <button class="button primary" disabled={saving.busy} data-testid="save-laptop-label">{t.settings.save}</button>
    {/if}
    <span class="hint" role="status">{isSaved ? t.settings.saved : ''}</span>
  </div>
  <p class="hint" id="own-label-hint">{t.ownLaptops.labelHint(`${self.name} (${label || (self.label ?? '')})`)}</p>
  <Failure of={saving} />
</form>

<style>
  form {
    display: grid;
    gap: 6px;
    padding: 12px 16px;
    border-top: 1px solid var(--hair);
    overflow-wrap: anywhere;
  }
  .row {
    display: flex;
    align-items: center;
    gap: 12px;
  }
  label {
    flex: none;
    color: var(--ink-2);
  }
  .input {
    flex: 1;
    min-width: 0;
    max-width: 240px;
  }
</style>
