<!-- A toast. It disappears after a few seconds, unless it is hovered or focused. -->
<script lang="ts">
  import { on } from 'svelte/events';
  import { liftAboveFields } from './lift-above-fields.ts';
  import type { ToastState } from './toast-state.svelte.ts';

  const shownMs = 10_000;
  let { toast }: { toast: ToastState } = $props();
  const shown = $derived(toast.shown);
  let isHeld = $state(false);

  $effect(() => {
    if (shown === null || isHeld) return undefined;
    const timer = setTimeout(() => toast.close(), shownMs);
    return () => clearTimeout(timer);
  });

  function keepOffFields(element: HTMLElement): () => void {
    // Rerun when the text changes, because that changes the width.
    void shown;
    liftAboveFields(element);
    // A button must not move away while it is being pressed.
    const lift = (): unknown => requestAnimationFrame(() => element.matches(':active') || liftAboveFields(element));
    const stops = [
      on(window, 'focusin', lift),
      on(document, 'selectionchange', lift),
      on(element, 'animationend', lift),
    ];
    return () => stops.forEach((stop) => stop());
  }
</script>

<div class="toasts" role="status">
  {#if shown !== null}
    {const { text, action } = $derived(shown)}
    <!-- svelte-ignore a11y_no_static_element_interactions -->
    <div
      class="toast"
      data-popup
      {@attach keepOffFields}
      data-testid="toast"
      onpointerenter={() => (isHeld = true)}
      onpointerleave={() => (isHeld = false)}
      onfocusin={() => (isHeld = true)}
      onfocusout={() => (isHeld = false)}
    >
      <span>{text}</span>
      {#if action !== null}
        <button
          id="toast-action"
          type="button"
          data-testid="toast-action"
          onclick={() => {
            isHeld = false;
            toast.act();
          }}
        >
          {action.label}
        </button>
      {/if}
    </div>
  {/if}
</div>

<style>
  .toasts {
    position: absolute;
    z-index: 30;
    bottom: 24px;
    left: 50%;
    width: max-content;
    max-width: calc(100% - 48px);
    translate: -50%;
    pointer-events: none;
  }
  .toast {
    position: relative;
    display: flex;
    align-items: center;
    gap: 14px;
    min-height: 44px;
    padding: 0 8px 0 18px;
    border-radius: 12px;
    background: var(--ink);
    box-shadow: var(--float);
    color: var(--paper);
    pointer-events: auto;
    animation: up 0.18s ease-out;
  }
  span {
    padding-block: 10px;
    padding-inline-end: 10px;
    overflow-wrap: anywhere;
  }
  button {
    min-height: 32px;
    padding: 0 12px;
    border: 0;
    border-radius: 7px;
    background: none;
    color: color-mix(in srgb, var(--accent-soft) 70%, var(--paper));
    font-weight: 650;
  }
  button:hover {
    background: color-mix(in srgb, var(--paper) 12%, transparent);
  }
  @media (prefers-color-scheme: dark) {
    button {
      color: #0f6d65;
    }
  }
  @keyframes up {
    from {
      opacity: 0;
      translate: 0 10px;
    }
  }
</style>
