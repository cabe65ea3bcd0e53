<!-- The part of a request's card that says what replacing the lost laptop does, and who is needed for it. -->
<script lang="ts">
  import type { LostLaptopLine } from '../../../../src/api/contract.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import Choices from '../../../ui/Choices.svelte';
  import { distinctNames } from '../../../ui/people/distinct-names.ts';
  import { helpWithLostLaptop } from '../../shared/lost-laptop.ts';
  import NeedsMajority from '../../shared/NeedsMajority.svelte';
  import InvitesEnd from './InvitesEnd.svelte';

  interface Props {
    /** The laptops that fit the request. */
    laptops: readonly LostLaptopLine[];
    lost: LostLaptopLine | undefined;
    onchoose: (member: string) => void;
  }
  let { laptops, lost, onchoose }: Props = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const words = $derived(t.access.replacement);
  const names = $derived(distinctNames(laptops));
  const isOnline = (laptop: string): boolean =>
    app.member.laptops.some(({ member, connected }) => member === laptop && connected);
  const choices = $derived(
    laptops.map(({ member, name, isLockedOut }) => ({
      value: member,
      name: names.get(member) ?? name,
      description: isLockedOut ? words.lockedOut : isOnline(member) ? words.online : words.offline,
    })),
  );
</script>

<div>
  {#if laptops.length > 1}
    <p><b>{words.which}</b></p>
    <Choices label={words.which} {choices} current={lost?.member ?? null} columns={1} testId="lost-laptop" {onchoose} />
  {:else if lost !== undefined && isOnline(lost.member)}
    <p data-testid="lost-laptop-online"><b>{words.lostIsOnline}</b></p>
  {/if}
  <p>{words.effect}</p>
  {#if !lost?.isLockedOut}<InvitesEnd />{/if}
  {#if !app.member.hasMajority && lost?.isOnlyColleague !== true}
    <NeedsMajority without={lost?.member} />
    <button type="button" class="link" data-testid="card-laptop-lost" onclick={() => helpWithLostLaptop(app)}>
      {t.alone.laptopLost}
    </button>
  {/if}
</div>

<style>
  div {
    display: grid;
    gap: 8px;
    margin-top: 8px;
    color: var(--ink-2);
  }
  button {
    justify-self: start;
  }
</style>
