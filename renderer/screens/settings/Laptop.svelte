<!-- The name of this laptop, and its connection to the others. -->
<script lang="ts">
  import type { MemberStatus } from '../../../src/api/contract.ts';
  import Face from '../../ui/people/Face.svelte';
  import Icon from '../../ui/Icon.svelte';
  import { Action } from '../../ui/action.svelte.ts';
  import Failure from '../../ui/feedback/Failure.svelte';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import LaptopLabel from './LaptopLabel.svelte';

  let { self }: { self: MemberStatus['self'] } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const saving = new Action();
  let draft = $state<string | null>(null);
  let saved = $state(false);
  const name = $derived(draft ?? self.name);
  const isChanged = $derived(name.trim() !== '' && name.trim() !== self.name);
  const paused = $derived(app.member.namesakes.find(({ state, isFormer }) => state === 'paused' && !isFormer));

  async function save(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    saved = await saving.run(() => app.connection.call('setName', { name: name.trim() }));
    if (saved) draft = null;
  }
</script>

<section>
  <h2>{t.settings.laptop}</h2>
  <div class="pane">
    <form onsubmit={save}>
      <Face {name} color={app.member.colorOf(self.member)} initials={app.member.initialsOf(self.member)} size={34} />
      <label for="own-name">{app.groups.isPrivate ? t.groups.privateName : t.settings.laptopName}</label>
      <input
        id="own-name"
        class="input"
        maxlength="80"
        autocomplete="off"
        spellcheck="false"
        data-testid="laptop-name"
        value={name}
        oninput={(event) => {
          draft = event.currentTarget.value;
          saved = false;
        }}
      />
      {#if isChanged}
        <button class="button primary" disabled={saving.busy} data-testid="save-laptop-name">{t.settings.save}</button>
      {/if}
      <span class="hint" role="status">{saved ? t.settings.saved : ''}</span>
    </form>
    <Failure of={saving} />
    {#if paused !== undefined}
      <p class="hint" data-testid="rename-other-laptop">{t.ownLaptops.renameOther(paused.name, self.name)}</p>
    {/if}
    {#if !app.groups.isPrivate}
      <LaptopLabel {self} />
      <button type="button" class="way" data-testid="check-network" onclick={() => app.navigation.show('network')}>
        <Icon name="network" />
        {t.network.open}
        <Icon name="turn" size={16} />
      </button>
    {/if}
  </div>
</section>

<style>
  form,
  .way {
    display: flex;
    align-items: center;
    gap: 12px;
    min-height: 60px;
    padding: 8px 16px;
  }
  label {
    color: var(--ink-2);
  }
  .input {
    flex: 1;
    max-width: 240px;
    font-weight: 600;
  }
  .pane > :global(p) {
    padding: 0 16px 10px;
  }
  .way {
    width: 100%;
    min-height: 48px;
    border: 0;
    border-top: 1px solid var(--hair);
    border-radius: 0 0 var(--radius) var(--radius);
    background: none;
    text-align: start;
  }
  .way:hover {
    background: var(--hover);
  }
  .way > :global(svg) {
    color: var(--ink-3);
  }
  .way > :global(svg:last-child) {
    margin-inline-start: auto;
  }
</style>
