/**
 * The window shows a diagram as an image, because an image runs no script and loads nothing. The content security policy allows
 * no `data:` images. So the address of the image contains the SVG, and the main process answers with it.
 */
const prefix = 'diagram.svg?';

/** `encodedSvg`: the result of `encodeURIComponent`. */
export const diagramAddress = (encodedSvg: string): string => prefix + encodedSvg;

/** Returns the SVG in an address. Null: the address belongs to no diagram. */
export function diagramAt(address: string): string | null {
  try {
    return address.startsWith(prefix) ? decodeURIComponent(address.slice(prefix.length)) : null;
  } catch {
    return null;
  }
}
