import { mount, unmount } from 'svelte';
import type { PictureSource } from '../../../state/files/images-state.ts';
import EnlargedPicture from './EnlargedPicture.svelte';

/** Shows a picture as large as the window. Returns false if it has not arrived. */
export function enlarge(images: PictureSource, name: string, label: string): boolean {
  const [line, address] = [images.find(name), images.addressOf(name)];
  if (line === null || address === null) return false;
  const { width, height } = line;
  const onclose = (): void => void unmount(dialog);
  const dialog = mount(EnlargedPicture, { target: document.body, props: { address, label, width, height, onclose } });
  return true;
}
