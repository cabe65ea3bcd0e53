<!--
  A modal dialog with a title. Escape and `closeDialog` close it. Enter presses its primary button, or else its only
  action. A destructive button is therefore never the primary or only one.
-->
<script lang="ts">
  import type { HTMLDialogAttributes } from 'svelte/elements';
  import { on } from 'svelte/events';
  import { watch } from '../watch.svelte.ts';
  import { openDialogs } from './open-dialogs.ts';

  interface Props extends HTMLDialogAttributes {
    title: string;
    /** Whether the title is for screen readers only. */
    hidesTitle?: boolean;
    isOpen?: boolean;
  }
  let { title, hidesTitle = false, isOpen = true, children, ...attributes }: Props = $props();
  const titleId = $props.id();
  let dialog: HTMLDialogElement;

  const mainButton = (): HTMLElement | null =>
    dialog.querySelector('.button.primary') ?? dialog.querySelector('.actions > .button:only-child');

  $effect(() => {
    if (!isOpen) return dialog.close();
    dialog.showModal();
    // The browser focuses the first control. If that is a button, it is usually Cancel, which Enter would then press.
    if (document.activeElement instanceof HTMLButtonElement) mainButton()?.focus();
  });

  watch(
    () => isOpen,
    () => {
      if (!isOpen) return undefined;
      const element = dialog;
      openDialogs.add(element);
      const stopListening = on(element, 'close', () => element.open || openDialogs.delete(element));
      return () => {
        stopListening();
        openDialogs.delete(element);
      };
    },
  );

  function keydown(event: KeyboardEvent): void {
    const { key, target } = event;
    if (key !== 'Enter' || event.isComposing || event.defaultPrevented || !(target instanceof Element)) return;
    if (target.closest('dialog') !== dialog) return;
    // The key that opened the dialog may still be down.
    if (event.repeat) return event.preventDefault();
    if (target.matches('button, a, summary, textarea')) return;
    event.preventDefault();
    mainButton()?.click();
  }
</script>

<svelte:window onkeydown={keydown} />

<dialog bind:this={dialog} aria-labelledby={titleId} {...attributes}>
  <h2 id={titleId} class={{ 'visually-hidden': hidesTitle }} aria-live="polite">{title}</h2>
  {@render children?.()}
</dialog>
