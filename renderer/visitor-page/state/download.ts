/** A browser may ask the person before it saves. */
const savingMs = 60_000;

/** Hands a file to the browser as a download. */
export function download(parts: BlobPart[], fileName: string): void {
  // With this type, no browser shows the file as a page of this address.
  const href = URL.createObjectURL(new Blob(parts, { type: 'application/octet-stream' }));
  Object.assign(document.createElement('a'), { href, download: fileName }).click();
  setTimeout(() => URL.revokeObjectURL(href), savingMs);
}
