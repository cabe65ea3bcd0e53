<!-- The name of this laptop, and its connection to the others. -->
<script lang="ts">
  import type { MemberStatus } from '../../../src/api/contract.ts';
  import Face from '../../ui/people/Face.svelte';
  import Icon from '../../ui/Icon.svelte';
  import Failure from '../../ui/feedback/Failure.svelte';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import LaptopLabel from './LaptopLabel.svelte';
  import { NameField } from './name-field.svelte.ts';

  let { self }: { self: MemberStatus['self'] } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const field = new NameField(
    () => self.name,
    (name) => app.connection.call('setName', { name }),
  );
  const paused = $derived(app.member.namesakes.find(({ state, isFormer }) => state === 'paused' && !isFormer));
</script>

<section>
  <h2>{t.settings.laptop}</h2>
  <div class="pane">
    <form onsubmit={(event) => field.submit(event)}>
      <Face
        name={field.name}
        color={app.member.colorOf(self.member)}
        initials={app.member.initialsOf(self.member)}
        size={34}
      />
      <label for="own-name">{app.groups.isPrivate ? t.groups.privateName : t.settings.laptopName}</label>
      <input
        id="own-name"
        class="input"
        maxlength="80"
        autocomplete="off"
        spellcheck="false"
        data-testid="laptop-name"
        bind:value={field.text}
      />
      {#if field.isChanged}
        <button class="button primary" disabled={field.saving.busy} data-testid="save-laptop-name">
          {t.settings.save}
        </button>
      {/if}
      <span class="hint" role="status">{field.isSaved ? t.settings.saved : ''}</span>
    </form>
    <Failure of={field.saving} />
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
