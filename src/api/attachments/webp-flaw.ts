/** A WebP image can run code in the decoder of an old Electron (CVE-2023-4863), so none may reach it. */
import { photoFormatOf } from '../files/photo-blocks.ts';
import { isImageName, typeOfAttachment } from './attachments.ts';

const firstSafeElectron = 27;

/** True in the main process, the window and the workers of such an Electron. */
export function hasWebpFlaw(): boolean {
  const { process, navigator } = globalThis as {
    process?: { versions?: Record<string, string | undefined> };
    navigator?: { userAgent: string };
  };
  const version = process?.versions?.['electron'] ?? navigator?.userAgent.split('Electron/')[1];
  return Number.parseInt(version ?? '') < firstSafeElectron;
}

/** False: the attachment appears as a file. */
export function isShownAsPicture(name: string): boolean {
  return isImageName(name) && !(typeOfAttachment(name) === 'webp' && hasWebpFlaw());
}

/** Chromium chooses its decoder by the content, whatever the name says. */
export function isSafeToDecode(image: Uint8Array): boolean {
  return !(photoFormatOf(image) === 'webp' && hasWebpFlaw());
}
