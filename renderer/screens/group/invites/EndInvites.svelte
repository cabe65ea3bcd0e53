<!-- During a removal, offers to revoke the invites that would let the person return as a new laptop. -->
<script lang="ts">
  import type { InviteLine } from '../../../../src/api/contract.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { audienceOf, audiences, type Audience } from '../../../state/group/guests.ts';

  /** `chosen` holds the audiences whose invites will be revoked. */
  let { invites, chosen = $bindable() }: { invites: readonly InviteLine[]; chosen: Audience[] } = $props();
  const words = $derived(i18n.messages.access);

  function choose(audience: Audience, isChosen: boolean): void {
    chosen = audiences.filter((each) => (each === audience ? isChosen : chosen.includes(each)));
  }
</script>

{#each audiences as audience (audience)}
  {const count = $derived(invites.filter((invite) => audienceOf(invite) === audience).length)}
  {#if count > 0}
    <label class="labelled">
      <input
        type="checkbox"
        class="tick-box"
        bind:checked={() => chosen.includes(audience), (isChecked) => choose(audience, isChecked)}
        data-testid="end-{audience}-invites"
      />
      <b>{words.endInvites[audience](count)}</b>
    </label>
  {/if}
{/each}
{#if invites.length > 0}<p class="hint">{words.endInvitesHint}</p>{/if}

<style>
  label {
    gap: 2px 8px;
  }
  b {
    color: var(--ink);
  }
</style>
