import type { Embed } from '../../../src/api/attachments/upright-image.ts';

export const dataAddressOf: Embed = ({ type, bytes }) =>
  new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onloadend = () =>
      typeof reader.result === 'string' ? resolve(reader.result) : reject(new Error('The picture could not be read.'));
    reader.readAsDataURL(new Blob([bytes], { type }));
  });
