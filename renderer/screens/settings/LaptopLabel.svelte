<!-- The label that tells this laptop from the user's others. -->
<script lang="ts">
  import type { MemberStatus } from '../../../src/api/contract.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import Failure from '../../ui/feedback/Failure.svelte';
  import { NameField } from './name-field.svelte.ts';

  let { self }: { self: MemberStatus['self'] } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const field = new NameField(
    () => self.label ?? '',
    (label) => app.connection.call('setLabel', { label }),
  );
  const shownName = $derived(app.member.distinctNameOf(self.member));
  // The name that the others see has a number if another laptop has the same label.
  const example = $derived(field.isChanged || shownName === self.name ? `${self.name} (${field.name})` : shownName);
</script>

<form onsubmit={(event) => field.submit(event)}>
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
      bind:value={field.text}
    />
    {#if field.isChanged}
      <button class="button primary" disabled={field.saving.busy} data-testid="save-laptop-label">
        {t.settings.save}
      </button>
    {/if}
    <span class="hint" role="status">{field.isSaved ? t.settings.saved : ''}</span>
  </div>
  <p class="hint" id="own-label-hint">{t.ownLaptops.labelHint(example)}</p>
  <Failure of={field.saving} />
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
