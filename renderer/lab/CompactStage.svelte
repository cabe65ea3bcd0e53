<!--
  The stage's layout on a small screen. Everything that a lesson can name fills the first screen: the headline, the
  ring, the clients and the logs. The controls and legends follow below. It must be inside a size container that scrolls.
-->
<script lang="ts">
  import type { Snippet } from 'svelte';
  import Icon from '../ui/Icon.svelte';
  import { i18n } from '../i18n/i18n.svelte.ts';

  interface Props {
    orientation: 'portrait' | 'landscape';
    headline: Snippet;
    menu: Snippet;
    drawing: Snippet;
    footer: Snippet;
    logs: Snippet;
    /** The controls and legends. */
    children: Snippet;
  }
  let { orientation, headline, menu, drawing, footer, logs, children }: Props = $props();
  const label = $derived(i18n.messages.stage.showControls);
  let below: HTMLElement;
</script>

<div>
  <div class="screen {orientation}">
    <div class="top">{@render headline()}{@render menu()}</div>
    <section class="picture">{@render drawing()}</section>
    <div class="footer">{@render footer()}</div>
    {@render logs()}
    <!-- The first screen is full, so nothing else shows that there is more. -->
    <button
      type="button"
      class="button quiet square"
      aria-label={label}
      title={label}
      data-testid="lab-show-controls"
      onclick={() => below.scrollIntoView({ block: 'start' })}
    >
      <Icon name="down" />
    </button>
  </div>
  <div class="below" bind:this={below}>{@render children()}</div>
</div>

<style>
  .screen {
    --headline-lines: 3;
    display: grid;
    grid-template: 'top' auto 'picture' minmax(150px, 4fr) 'footer' auto 'logs' minmax(min-content, 3fr) / minmax(
        0,
        1fr
      );
    height: min(100cqh, 600px);
    min-height: min-content;
  }
  .landscape {
    grid-template: 'top logs' auto 'picture logs' minmax(110px, 1fr) 'picture footer' auto / minmax(0, 1fr) max(
        344px,
        52%
      );
    column-gap: 8px;
  }
  .top {
    display: flex;
    grid-area: top;
    align-items: start;
    gap: 4px;
  }
  .picture {
    display: grid;
    grid-area: picture;
    grid-template: minmax(0, 1fr) / minmax(0, 1fr);
  }
  .footer {
    grid-area: footer;
  }
  button {
    position: relative;
    grid-area: picture;
    place-self: start end;
    margin-top: -14px;
  }
  .below {
    display: grid;
    grid-template-columns: minmax(0, 1fr);
    gap: 8px;
    padding-top: 8px;
  }
  .below > :global(.hint) {
    margin-bottom: -4px;
  }
</style>
