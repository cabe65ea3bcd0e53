<!-- Illustrates the route from this laptop to the others, and where it is broken. -->
<script lang="ts">
  import Icon from '../../../ui/Icon.svelte';
  import { i18n } from '../../../i18n/i18n.svelte.ts';
  import type { Link } from './connectivity-status.ts';

  let { links }: { links: readonly [Link, Link] } = $props();
  const t = $derived(i18n.messages.network);
  const [toNetwork, toOthers] = $derived(links);
</script>

<!-- Decorative: the heading below gives the same information. -->
<div class="route" aria-hidden="true">
  <div class="stop reached">
    <span><Icon name="laptop" size={24} /></span>{t.thisLaptop}
  </div>
  <i class={toNetwork}></i>
  <div class={['stop', { reached: toNetwork === 'works' }]}>
    <span><Icon name="network" size={24} /></span>{t.network}
  </div>
  <i class={[toOthers, { travelling: toOthers === 'searching' }]}></i>
  <div class={['stop others', { reached: toOthers === 'works' }]}>
    <span><Icon name="cluster" size={24} /></span>{t.others}
  </div>
</div>

<style>
  .route {
    display: flex;
    align-items: flex-start;
    width: fit-content;
    margin: 0 0 28px -10px;
  }
  .stop {
    display: grid;
    justify-items: center;
    gap: 8px;
    width: 76px;
    color: var(--ink-3);
    font-size: 12.5px;
    white-space: nowrap;
  }
  .stop > span {
    display: grid;
    place-items: center;
    width: 56px;
    height: 56px;
    border: 1.75px dashed var(--away);
    border-radius: 50%;
  }
  .reached {
    color: var(--ink-2);
  }
  .reached > span {
    border: 1.75px solid var(--accent);
    background: var(--accent-soft);
    color: var(--accent);
  }
  .others :global(svg) {
    fill: currentcolor;
  }
  i {
    position: relative;
    width: 64px;
    height: 2px;
    margin: 27px 2px 0;
  }
  .works {
    border-radius: 2px;
    background: var(--accent);
  }
  .unknown,
  .searching {
    background: radial-gradient(circle, var(--line-strong) 1px, transparent 1.4px) 0 / 9px 2px;
  }
  .broken {
    background: linear-gradient(90deg, var(--danger) 19px, transparent 19px 45px, var(--danger) 45px);
  }
  .broken::before,
  .broken::after {
    content: '';
    position: absolute;
    top: 0;
    left: 22px;
    width: 20px;
    height: 2.5px;
    border-radius: 2px;
    background: var(--danger);
    rotate: 45deg;
  }
  .broken::after {
    rotate: -45deg;
  }
  .searching::after {
    animation: search 1.6s cubic-bezier(0.5, 0, 0.5, 1) infinite alternate;
  }
  @keyframes search {
    to {
      translate: 54px;
    }
  }
  @media (max-height: 700px) {
    .route {
      margin-bottom: 20px;
    }
  }
</style>
