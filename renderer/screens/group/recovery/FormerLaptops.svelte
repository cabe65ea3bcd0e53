<!-- The laptops left out of a recovery, and whether they have rejoined or need approval. The user can block them. -->
<script lang="ts">
  import type { RecoveryLine } from '../../../../src/api/contract.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import RemoveDialog from '../invites/RemoveDialog.svelte';
  import { distinctNames } from '../../../ui/people/distinct-names.ts';
  import LaptopList from './LaptopList.svelte';

  type Former = { readonly member: string; readonly name: string };

  let { recovery }: { recovery: RecoveryLine } = $props();
  const app = useApp();
  const words = $derived(i18n.messages.access.former);
  const mayBar = $derived(app.member.cluster?.members.some(({ self, observer }) => self && !observer) === true);
  const laptops = $derived(
    recovery.former.map((laptop) => {
      const right = laptop.needsApproval ? words.needsApproval : words.mayReturn;
      return { ...laptop, text: laptop.seen ? `${words.here} · ${right}` : right };
    }),
  );
  const names = $derived(distinctNames(app.member.laptops, recovery.former));
  let asked = $state.raw<readonly Former[] | null>(null);
</script>

<div class="former">
  {#if laptops.length > 0}
    <LaptopList label={i18n.messages.recovery.former} {laptops} testId="former-member">
      {#snippet action(laptop: Former)}
        {#if mayBar}
          <button
            type="button"
            class="button quiet"
            aria-label={words.barNamed(laptop.name)}
            data-testid="bar-laptop"
            onclick={() => (asked = [laptop])}
          >
            {words.bar}
          </button>
        {/if}
      {/snippet}
    </LaptopList>
  {/if}
  {#if mayBar && laptops.length > 1}
    <button type="button" class="button" data-testid="bar-all" onclick={() => (asked = laptops)}>{words.barAll}</button>
  {/if}
  {#if recovery.returned.length > 0}
    <p data-testid="returned-laptops">{words.returned(app.member.namesOf(recovery.returned))}</p>
  {/if}
</div>

{#if asked !== null}
  {const blocked = $derived(asked)}
  <RemoveDialog
    title={words.barTitle(blocked.map(({ member, name }) => names.get(member) ?? name))}
    confirmLabel={words.barAction}
    members={blocked.map(({ member }) => member)}
    onclose={() => (asked = null)}
  >
    <p>{words.barText}</p>
  </RemoveDialog>
{/if}

<style>
  .former {
    display: grid;
    gap: 10px;
  }
  .former > button {
    justify-self: start;
  }
  p {
    color: var(--ink-2);
  }
</style>
