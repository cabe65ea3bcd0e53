<!--
  An image lightbox. Clicking an image that is larger than the window toggles actual size, and any other click closes
  it.
-->
<script lang="ts">
  import { tick } from 'svelte';
  import { i18n } from '../../i18n/i18n.svelte.ts';
  import Dialog from '../../ui/dialogs/Dialog.svelte';
  import { closeDialog } from '../../ui/dialogs/close-dialog.ts';
  import Icon from '../../ui/Icon.svelte';
  import { isShortcut } from '../../ui/input/shortcuts.ts';
  import type { PictureActions } from './picture-actions.ts';

  interface Props {
    address: string;
    label: string;
    /** The natural size in pixels. */
    width: number;
    height: number;
    /** A CSS colour. */
    background: string;
    isDiagram?: boolean;
    actions?: PictureActions | undefined;
    onclose: () => void;
  }
  let { address, label, width, height, background, isDiagram = false, actions, onclose }: Props = $props();

  /** A small picture gets blurred beyond this factor. */
  const maxScale = 3;

  const t = $derived(i18n.messages);
  const title = $derived(label === '' ? t.images.image : label);
  let stage: HTMLElement;
  let roomWidth = $state(0);
  let roomHeight = $state(0);
  let isZoomed = $state(false);
  /** A toast would appear behind the dialog. */
  let result = $state('');
  const fit = $derived(Math.min(maxScale, roomWidth / width, roomHeight / height));
  const canZoom = $derived(fit < 1);

  /** `x` and `y` give the point of the image to centre, from 0 to 1. */
  async function toggleZoom(x = 0.5, y = 0): Promise<void> {
    isZoomed = !isZoomed;
    await tick();
    stage.scrollTo(x * width - roomWidth / 2, y * height - roomHeight / 2);
    stage.focus();
  }

  async function act(action: keyof PictureActions): Promise<void> {
    result = '';
    result = (await actions?.[action]()) ?? '';
  }

  function click(event: MouseEvent): void {
    const { target, offsetX, offsetY } = event;
    // Ignore the second click of the double click that opened the dialog.
    if (event.detail > 1 || !(target instanceof Element) || target.closest('button') !== null) return;
    if (target instanceof HTMLImageElement && canZoom) void toggleZoom(offsetX / target.width, offsetY / target.height);
    else closeDialog(event);
  }

  /** Closes on cut or copy, so that the shortcut applies to the image selected in the note. A diagram is not selected. */
  function keydown(event: KeyboardEvent): void {
    if (isDiagram && isShortcut(event, 'Mod-c')) void act('copy');
    else if (isShortcut(event, 'Mod-x') || isShortcut(event, 'Mod-c')) closeDialog(event);
  }
</script>

<Dialog {title} class="enlarged-picture" data-testid="enlarged-picture" onclick={click} onkeydown={keydown} {onclose}>
  <div class="buttons">
    <span class="result" role="status" data-testid="picture-result">{result}</span>
    {#if canZoom}
      <button type="button" class="button" data-testid="zoom-picture" onclick={() => void toggleZoom()}>
        {isZoomed ? t.formatting.picture.fit : t.formatting.picture.actualSize}
      </button>
    {/if}
    {#if actions !== undefined}
      {#each ['copy', 'save'] as const as action (action)}
        {const name = $derived(t.formatting.picture[action])}
        <button type="button" class="button square" aria-label={name} title={name} onclick={() => void act(action)}>
          <Icon name={action === 'copy' ? 'copy' : 'export'} />
        </button>
      {/each}
    {/if}
    <button type="button" class="button square" aria-label={t.app.close} title={t.app.close} onclick={closeDialog}>
      <Icon name="close" />
    </button>
  </div>
  <!-- svelte-ignore a11y_no_noninteractive_tabindex -->
  <div
    class="stage"
    role="group"
    aria-label={title}
    tabindex={isZoomed ? 0 : -1}
    bind:this={stage}
    bind:offsetWidth={roomWidth}
    bind:offsetHeight={roomHeight}
  >
    <img
      src={address}
      alt={title}
      draggable="false"
      style:width="{Math.floor(width * (isZoomed && canZoom ? 1 : fit))}px"
      style:background
      style:cursor={canZoom && !isZoomed ? 'zoom-in' : 'zoom-out'}
    />
  </div>
</Dialog>

<style>
  :global(dialog.enlarged-picture[open]) {
    display: grid;
    grid-template: auto minmax(0, 1fr) / minmax(0, 1fr) auto;
    align-items: center;
    gap: 12px;
    width: 100vw;
    max-width: none;
    height: 100vh;
    max-height: none;
    padding: 12px 16px 16px;
    border-radius: 0;
    background: var(--paper-2);
  }
  :global(dialog.enlarged-picture > h2) {
    overflow: hidden;
    font-size: 15px;
    text-overflow: ellipsis;
    white-space: nowrap;
  }
  .buttons {
    display: flex;
    align-items: center;
    gap: 8px;
  }
  .result {
    max-width: 30vw;
    color: var(--ink-2);
    font-size: 12px;
    overflow-wrap: anywhere;
  }
  .stage {
    display: flex;
    grid-column: 1 / -1;
    height: 100%;
    overflow: auto;
  }
  img {
    flex: none;
    margin: auto;
  }
</style>
