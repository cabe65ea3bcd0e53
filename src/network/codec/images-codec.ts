/** Encodes and decodes the frame in which a member announces its attachments. */
import { text, checkStrings, wholeNumber } from '../../wire/checks.ts';
import type { raftpad } from '../../wire/generated/raftpad.js';
import { networkLimits } from '../protocols.ts';
import type { PeerFrame } from '../types.ts';

type ImagesFrame = Extract<PeerFrame, { type: 'images' }>;

const nameLength = 80;
export const imagesLimits = { added: networkLimits.attachmentsPerFrame, removed: networkLimits.attachmentsPerFrame };

export function imagesToWire({ added, removed }: ImagesFrame): raftpad.HeldImages {
  return {
    added: added.map(({ name, bytes, width, height }) => ({ name, size: bytes, width, height })),
    removed: [...removed],
  };
}

export function imagesFromWire({ added, removed }: raftpad.HeldImages): ImagesFrame {
  return {
    type: 'images',
    added: added.map(({ name, size, width, height }) => ({
      name: text(name, nameLength, 'image.name'),
      bytes: wholeNumber(size, 'image.size'),
      width: wholeNumber(width, 'image.width'),
      height: wholeNumber(height, 'image.height'),
    })),
    removed: checkStrings(removed, imagesLimits.removed, nameLength, 'images.removed'),
  };
}
