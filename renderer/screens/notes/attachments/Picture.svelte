<!-- An image in a note. The frame has its final size before the file has arrived. -->
<script lang="ts">
  import type { PictureSource } from '../../../state/files/attachments-state.ts';
  import { i18n } from '../../../i18n/i18n.svelte.ts';

  let { images, name, tooltip }: { images: PictureSource; name: string; tooltip?: () => string | undefined } = $props();
  const t = $derived(i18n.messages.images);
  const line = $derived(images.find(name));
  const address = $derived(images.addressOf(name));
  const isHere = $derived(address !== null);
  /** Also false after an error, until the file arrives again. */
  let isShown = $derived(isHere);

  /** In pixels. A portrait image shrinks to this height, unless that makes it too narrow to read. */
  const usualHeight = 560;
  const readableWidth = 340;
  const maxHeight = 4_000;
  const ratio = $derived(line === null ? null : line.width / line.height);
  const width = $derived(
    line === null || ratio === null
      ? readableWidth
      : Math.min(line.width, Math.max(readableWidth, usualHeight * ratio), maxHeight * ratio),
  );

  function failed(): void {
    isShown = false;
    images.check(name);
  }
</script>

<span class="frame" title={tooltip?.()} data-testid="picture" style:width="{width}px" style:aspect-ratio={ratio ?? 4}>
  {#if isShown}
    <img src={address} alt={t.image} draggable="false" decoding="async" onerror={failed} />
    <span class="cm-picture-handle" title={i18n.messages.formatting.picture.handle} data-testid="picture-handle"></span>
  {:else}
    <span class="absent">{isHere ? t.broken : line === null ? t.missing : t.arriving}</span>
  {/if}
</span>

<style>
  .frame {
    position: relative;
    display: block;
    max-width: 100%;
    overflow: hidden;
    border-radius: 10px;
  }
  img,
  .absent {
    position: absolute;
    width: 100%;
    height: 100%;
  }
  img {
    object-fit: contain;
    /* Outlined, because a screenshot may be the same colour as the page. */
    border-radius: inherit;
    outline: 1px solid color-mix(in srgb, var(--ink) 14%, transparent);
    outline-offset: -1px;
  }
  .absent {
    display: grid;
    place-items: center;
    padding: 0 16px;
    border: 1px dashed var(--line-strong);
    border-radius: inherit;
    color: var(--ink-2);
    font-size: 13px;
    line-height: 1.5;
    text-align: center;
  }
</style>
