<!-- Shows how many people are here, and links to the Laptops page. -->
<script lang="ts">
  import type { ClusterStatus } from '../../../src/api/contract.ts';
  import { useApp } from '../../state/app-state.svelte.ts';
  import { i18n } from '../../i18n/i18n.svelte.ts';

  let { cluster }: { cluster: ClusterStatus } = $props();
  const app = useApp();
  const t = $derived(i18n.messages);
  const here = $derived(app.member.peopleHere);
  const all = $derived(app.member.people.length);
  const dots = [
    [9, 3.6],
    [3.9, 12.6],
    [14.1, 12.6],
  ] as const;
  /** The proportion of people who are here, as one to three dots. */
  const lit = $derived(Math.max(1, Math.floor((dots.length * here) / Math.max(2, all))));
  const leader = $derived(cluster.leader === null ? null : app.member.distinctNameOf(cluster.leader));
</script>

<button
  type="button"
  aria-current={app.navigation.screen === 'laptops' ? 'page' : undefined}
  data-testid="nav-cluster"
  data-here="{app.member.laptopsHere}/{app.member.laptops.length}"
  onclick={() => app.navigation.show('laptops')}
>
  <svg width="18" height="18" viewBox="0 0 18 18" aria-hidden="true" focusable="false">
    {#each dots as [x, y], at (at)}<circle cx={x} cy={y} r="2.6" class={{ faint: at >= lit }} />{/each}
  </svg>
  <span class="one-line">
    {app.groups.isPrivate ? t.groups.onlyHere : t.window.here(here, all)}{#if i18n.isTechnical && !app.groups.isPrivate}
      <small>{t.window.leads(leader, cluster.term)}</small>
    {/if}
  </span>
</button>

<style>
  button {
    flex: auto;
    display: flex;
    align-items: center;
    gap: 7px;
    min-width: 0;
    min-height: 36px;
    padding: 2px 2px 2px 8px;
    border: 0;
    border-radius: var(--radius-small);
    background: none;
    color: var(--ink-2);
    font-size: 12.5px;
    line-height: 1.3;
    text-align: start;
  }
  button:hover {
    background: var(--hover);
  }
  button[aria-current] {
    background: var(--accent-soft);
    color: var(--accent);
    font-weight: 600;
  }
  svg {
    flex: none;
    fill: var(--accent);
  }
  .faint {
    opacity: 0.28;
  }
  small {
    display: block;
    overflow: hidden;
    text-overflow: ellipsis;
    font-size: 11.5px;
  }
</style>
