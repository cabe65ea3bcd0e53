<!-- The layout that the practice and the live view share: a sentence, the ring, the logs and the time. -->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Menu from '../components/Menu.svelte';
  import { i18n } from '../lib/i18n.svelte.ts';

  interface Props {
    sentence: string;
    /** The type of the event that the sentence describes. */
    event: string | undefined;
    hint: string;
    isMenuMarked?: boolean;
    menuItems: Snippet;
    ring: Snippet;
    logs: Snippet;
    time: Snippet;
  }
  let { sentence, event, hint, isMenuMarked = false, menuItems, ring, logs, time }: Props = $props();
  const t = $derived(i18n.messages.lab);
</script>

<div class="stage">
  <p class="sentence" role="status" data-testid="lab-sentence" data-event={event}>
    {#key sentence}<span>{sentence}</span>{/key}
  </p>
  <section class="pane ring">
    <header class:marked={isMenuMarked}>
      <p>
        <span class="legend change">{t.legend.change}</span>
        <span class="legend stored">{t.legend.stored}</span>
        <span class="legend request">{t.legend.request}</span>
        <span class="legend vote">{t.legend.vote}</span>
        <span class="legend beat">{t.legend.beat}</span>
      </p>
      <Menu label={t.more}>{@render menuItems()}</Menu>
    </header>
    {@render ring()}
    <p class="hint">{hint}</p>
  </section>
  {@render logs()}
  <section class="pane time">{@render time()}</section>
</div>

<style>
  .stage {
    display: grid;
    grid-template: auto minmax(0, 1fr) auto / minmax(0, 11fr) minmax(0, 10fr);
    gap: 0 14px;
    min-width: 0;
    min-height: 0;
  }
  .sentence {
    grid-column: 1 / -1;
    min-height: 44px;
    padding: 4px 0 12px;
    font-size: 19px;
    font-weight: 600;
    line-height: 1.35;
    letter-spacing: -0.016em;
    overflow-wrap: anywhere;
    text-wrap: balance;
  }
  .sentence > span {
    display: block;
    animation: rise 0.2s ease-out;
  }
  @keyframes rise {
    from {
      translate: 0 5px;
    }
  }
  .ring {
    display: grid;
    grid-template-rows: auto minmax(0, 1fr) auto;
    min-height: 0;
    padding: 6px 8px 10px 16px;
  }
  .ring > header {
    display: flex;
    align-items: center;
    color: var(--ink-2);
    font-size: 12px;
  }
  .marked > :global(.button) {
    background: var(--accent);
    color: var(--on-accent);
  }
  header > p {
    display: flex;
    flex: 1;
    flex-wrap: wrap;
    gap: 0 10px;
  }
  .legend::before {
    content: '';
    display: inline-block;
    width: 8px;
    height: 8px;
    margin-inline-end: 4px;
    border-radius: 50%;
    background: var(--dot);
  }
  .change {
    --dot: var(--gold);
  }
  .stored {
    --dot: var(--accent);
  }
  .request::before {
    box-shadow: inset 0 0 0 1.5px var(--candidate);
  }
  .vote {
    --dot: var(--candidate);
  }
  .beat {
    --dot: var(--line-strong);
  }
  .hint {
    font-size: 12px;
  }
  .time {
    grid-column: 1 / -1;
    min-width: 0;
    margin-top: 14px;
    padding: 9px 14px 10px;
  }
  @media (max-width: 1080px) {
    .stage {
      grid-template: auto 330px auto 260px / minmax(0, 1fr);
      align-content: start;
    }
    .sentence {
      min-height: 56px;
      font-size: 16.5px;
    }
    .time {
      grid-row: 3;
      margin-bottom: 14px;
    }
  }
</style>
