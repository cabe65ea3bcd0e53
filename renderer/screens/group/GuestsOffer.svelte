<!-- Reminds of the guests on the page of the laptops, because the group loses its majority if they never return. -->
<script lang="ts">
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { guestsOf, invitesWithGuests } from '../../state/guests.ts';
  import RemoveGuests from './RemoveGuests.svelte';

  const app = useApp();
  const t = $derived(i18n.messages.guests);
  const invites = $derived(app.member.status === null ? [] : invitesWithGuests(app.member.status));
  let asked = $state<string | null>(null);
</script>

{#each invites as line (line.invite)}
  <div data-testid="guests-offer">
    <p><b>{t.offer(guestsOf([line]).length, line.inviterName)}</b> {t.offerText}</p>
    <button type="button" class="button" data-testid="remove-guests" onclick={() => (asked = line.invite)}>
      {t.ask}
    </button>
  </div>
{/each}

{#if asked !== null}
  <RemoveGuests invites={invites.filter(({ invite }) => invite === asked)} onclose={() => (asked = null)} />
{/if}

<style>
  div {
    display: flex;
    align-items: center;
    justify-content: space-between;
    gap: 16px;
    padding: 10px 0;
    border-top: 1px solid var(--hair);
  }
  p {
    color: var(--ink-2);
    overflow-wrap: anywhere;
  }
  b {
    color: var(--ink);
    font-weight: 600;
  }
  button {
    flex: none;
  }
</style>
