<!-- A person on the Laptops page: a single row, or a heading with a row for each of their laptops. -->
<script lang="ts">
  import type { ClusterStatus, MemberLine, NewcomerLine } from '../../../../src/api/contract.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import { useApp } from '../../../state/app-state.svelte.ts';
  import Face from '../../../ui/people/Face.svelte';
  import MemberRow from './MemberRow.svelte';

  interface Props {
    cluster: ClusterStatus;
    laptops: readonly [NewcomerLine, ...NewcomerLine[]];
    onremove: (member: MemberLine) => void;
  }
  let { cluster, laptops, onremove }: Props = $props();
  const app = useApp();
  const [first] = $derived(laptops);
  const isSelf = ({ member }: NewcomerLine): boolean => member === app.member.self;
  const ordered = $derived([...laptops].sort((a, b) => Number(isSelf(b)) - Number(isSelf(a))));
</script>

{#snippet face()}
  <Face
    name={first.name}
    color={first.color ?? 0}
    initials={app.member.initialsOf(first.member)}
    size={34}
    offline={!laptops.some((laptop) => isSelf(laptop) || laptop.connected)}
  />
{/snippet}

{#if laptops.length === 1}
  <MemberRow {cluster} laptop={first} {face} {onremove} />
{:else}
  <li data-testid="person-card">
    <header>
      {@render face()}
      <div>
        <h3 dir="auto">{first.name}</h3>
        <p class="hint">{i18n.messages.ownLaptops.laptops(laptops.length)}</p>
      </div>
    </header>
    <ul>
      {#each ordered as laptop (laptop.member)}<MemberRow {cluster} {laptop} {onremove} />{/each}
    </ul>
  </li>
{/if}

<style>
  header {
    display: flex;
    align-items: center;
    gap: 12px;
    padding: 8px 0;
    border-top: 1px solid var(--hair);
  }
  h3 {
    font-size: inherit;
    font-weight: 600;
    overflow-wrap: anywhere;
  }
  ul {
    margin-inline-start: 46px;
  }
</style>
