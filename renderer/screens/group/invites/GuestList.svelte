<!-- The laptops that joined with room invites. -->
<script lang="ts">
  import type { InviteLine } from '../../../../src/api/contract.ts';
  import { isolate } from '../../../../src/api/shared/isolation.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import { guestsOf } from '../../../state/group/guests.ts';
  import { distinctNames } from '../../../ui/people/distinct-names.ts';
  import Face from '../../../ui/people/Face.svelte';

  let { invites }: { invites: readonly InviteLine[] } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const people = $derived(new Map(app.member.laptops.map((laptop) => [laptop.member, app.member.faceOf(laptop)])));
  /** The latest first, so that the host sees each arrival without scrolling. */
  const guests = $derived([...guestsOf(invites)].reverse());
  const names = $derived(distinctNames(app.member.laptops, guests));
</script>

<!-- The list scrolls, so it must be focusable. -->
<!-- svelte-ignore a11y_no_noninteractive_tabindex -->
<ul tabindex="0" aria-label={t.guests.list} data-testid="guest-list">
  {#each guests as { member, name, fingerprint } (member)}
    {const face = $derived(people.get(member))}
    {const offline = $derived(face?.offline ?? false)}
    <li title={i18n.isTechnical ? `${isolate(name)} · ${fingerprint}` : name}>
      <Face {name} color={face?.color ?? 0} initials={face?.initials} {offline} size={22} />
      <span class={{ 'one-line': names.get(member) === name }} dir="auto">{names.get(member)}</span>
      {#if offline}<span class="visually-hidden">{t.people.away}</span>{/if}
    </li>
  {/each}
</ul>

<style>
  ul {
    display: grid;
    grid-template-columns: repeat(auto-fill, minmax(150px, 1fr));
    gap: 4px 12px;
    /* `--around`: the height of the rest of the dialog. */
    max-height: max(92px, 100vh - var(--around, 508px));
    overflow-y: auto;
  }
  li {
    position: relative;
    display: flex;
    align-items: center;
    gap: 8px;
    color: var(--ink);
  }
</style>
