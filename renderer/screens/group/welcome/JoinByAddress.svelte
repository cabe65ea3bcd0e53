<!-- A single field that accepts either an invite link or an address. -->
<script lang="ts">
  import { Action } from '../../../ui/action.svelte.ts';
  import Failure from '../../../ui/feedback/Failure.svelte';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { looksLikeInvite } from '../../../state/group/invitations-state.svelte.ts';
  import UpdateOffer from '../../shared/UpdateOffer.svelte';
  import type { LostLaptopClaim } from './old-laptop.ts';

  let { laptopName, lostLaptop }: { laptopName: string; lostLaptop?: LostLaptopClaim } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const words = $derived(t.welcome.address);
  const id = $props.id();
  const ask = new Action();
  let address = $state('');
  const isInvite = $derived(looksLikeInvite(address));

  async function submit(event: SubmitEvent): Promise<void> {
    event.preventDefault();
    if (!isInvite) {
      await ask.run(() =>
        app.connection.call('requestJoin', { address: address.trim(), name: laptopName, lostLaptop }),
      );
    } else if (await ask.run(() => app.invitations.open(address, laptopName))) {
      // Clear the link, which is a secret. The dialog shows its details.
      address = '';
    }
  }
</script>

<form onsubmit={(event) => void submit(event)}>
  <input
    class="input"
    maxlength="5000"
    autocomplete="off"
    autocapitalize="off"
    spellcheck="false"
    aria-label={words.label}
    placeholder={words.label}
    aria-invalid={ask.failure !== null}
    aria-describedby={id}
    data-testid="join-address"
    bind:value={address}
    oninput={() => ask.clear()}
  />
  <button
    class="button large"
    disabled={laptopName === '' || ask.busy || address.trim() === ''}
    data-testid="join-address-button"
  >
    {ask.busy ? words.busy : isInvite ? words.open : words.action}
  </button>
  <div {id} aria-live="polite">
    {#if ask.failure !== null}
      <Failure of={ask} testId="join-address-error" />
      <UpdateOffer after={ask.failure} />
    {:else if isInvite}
      <p class="hint">{words.invite}</p>
    {/if}
  </div>
</form>

<style>
  form {
    display: grid;
    grid-template-columns: minmax(0, 1fr) auto;
    gap: 0 8px;
  }
  div {
    grid-column: 1 / -1;
  }
  div > :global(p) {
    padding-top: 6px;
  }
</style>
