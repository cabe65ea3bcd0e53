import { readFile } from 'node:fs/promises';
import path from 'node:path';
import { imageSize } from 'image-size';
import jpeg from 'jpeg-js';
import { PNG } from 'pngjs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { attachmentsIn } from '../../src/api/attachments/attachments.ts';
import { orientationOf } from '../../src/api/files/photo-blocks.ts';
import { Laptops, type MemberProcess } from '../support/members/harness.ts';
import { png } from '../support/members/images.ts';
import { withExif } from '../support/members/photos.ts';
import { reviewed, saveWordFile } from '../word/support/reviewed.ts';
import type { WordParts } from '../word/support/word-parts.ts';

describe('a picture imported from Word', () => {
  const laptops = new Laptops();
  const wide = jpeg.encode({ width: 80, height: 40, data: Buffer.alloc(80 * 40 * 4, 90) }).data;
  const drawing = PNG.sync.write(new PNG({ width: 80, height: 40 }));
  let shelf: MemberProcess;

  beforeAll(async () => {
    shelf = await laptops.start({ name: 'Shelf' });
    await shelf.call('create', { clusterName: 'Camp' });
  });
  afterAll(() => laptops.close());

  function fileWith(bytes: Buffer, type: 'jpg' | 'png' | 'gif'): Promise<WordParts> {
    const { name, markdown } = png();
    return reviewed(markdown, {
      pictures: new Map([[name, { type, bytes: new Uint8Array(bytes), width: 80, height: 40 }]]),
    });
  }

  /** Replaces the stored picture, from which an export would remove the Exif data, and a part of the body. */
  async function editedFile(bytes: Buffer, part: RegExp | string, xml: string, type: 'jpg' | 'gif' = 'jpg') {
    const parts = await fileWith(wide, type);
    const media = Object.keys(parts).find((name) => name.endsWith(`.${type}`))!;
    const body = parts['word/document.xml']!;
    expect(body).toMatch(part);
    return { ...parts, [media]: bytes.toString('latin1'), 'word/document.xml': body.replace(part, xml) };
  }

  let files = 0;
  async function imported(parts: WordParts) {
    const title = `Picture ${(files += 1)}`;
    const file = await saveWordFile(path.join(await laptops.folder(), `${title}.docx`), parts);
    const { remarks } = await shelf.call('notes.import', { path: file });
    const { note } = (await shelf.call('notes.list', { named: title })).notes[0]!;
    const [name] = attachmentsIn((await shelf.call('notes.read', { note })).text);
    const bytes = await readFile(path.join(shelf.dataDirectory, 'attachments', name!));
    const { width, height } = (await shelf.call('images.list', {})).images.find((image) => image.name === name)!;
    const simplified = remarks.flatMap(({ kind, detail }) => (kind === 'simplified' ? detail : []));
    return { bytes, orientation: imageSize(bytes).orientation ?? 1, size: [width, height], simplified };
  }

  it.each([2, 3, 4, 5, 6, 7, 8])('keeps the orientation %i that it had before the export', async (orientation) => {
    const photo = await imported(await fileWith(withExif(wide, orientation), 'jpg'));
    expect(photo).toMatchObject({ orientation, size: orientation < 5 ? [80, 40] : [40, 80], simplified: [] });
    expect(jpeg.decode(photo.bytes).data).toEqual(jpeg.decode(wide).data);
  });

  it('is also turned if it is a PNG', async () => {
    const { bytes, size } = await imported(await fileWith(withExif(drawing, 8), 'png'));
    expect([orientationOf(bytes), size, PNG.sync.read(bytes).width]).toEqual([8, [40, 80], 80]);
  });

  const transform = /<a:xfrm[^>]*>/;
  it.each([
    ['flipV="1"', 4],
    ['flipH="true" flipV="true"', 3],
    ['rot="-5400000"', 8],
    ['rot="5400000" flipH="1"', 7],
    ['rot="5400000" flipV="1"', 5],
  ])('with %s gets the orientation %i', async (attributes, orientation) => {
    const photo = await imported(await editedFile(wide, transform, `<a:xfrm ${attributes}>`));
    expect(photo).toMatchObject({ orientation, simplified: [] });
  });

  it.each([
    ['once if Word has copied it into the drawing', '<a:xfrm rot="5400000"><a:ext cx="80" cy="40"/>', 6],
    ['not at all if the author has turned it back', '<a:xfrm><a:ext cx="80" cy="40"/>', 1],
    ['if the frame only fits the upright photo', '<a:xfrm><a:ext cx="40" cy="80"/>', 6],
  ])('follows its own Exif orientation %s', async (_name, xml, orientation) => {
    expect(await imported(await editedFile(withExif(wide, 6), transform, xml))).toMatchObject({ orientation });
  });

  it('is cropped before it is turned', async () => {
    const parts = await editedFile(withExif(wide, 6), transform, '<a:xfrm rot="5400000">');
    const body = parts['word/document.xml'].replace('<a:srcRect/>', '<a:srcRect l="75000"/>');
    expect(await imported({ ...parts, 'word/document.xml': body })).toMatchObject({ orientation: 6, size: [40, 20] });
  });

  it('turns with its group, and in the older VML', async () => {
    const group = '<a:wgp><a:grpSpPr><a:xfrm rot="5400000"/></a:grpSpPr>$&</a:wgp>';
    expect(await imported(await editedFile(wide, /<pic:pic[ >].*<\/pic:pic>/, group))).toMatchObject({
      orientation: 6,
    });
    const shape = '<w:pict><v:shape style="rotation:-5898240fd"><v:imagedata r:id="$1"/></v:shape></w:pict>';
    const drawn = /<w:drawing>.*r:embed="([^"]*)".*<\/w:drawing>/;
    expect(await imported(await editedFile(wide, drawn, shape))).toMatchObject({ orientation: 8 });
  });

  it('is reported if it is tilted, recoloured, or turned in a format without an orientation', async () => {
    const simplified = ['image-effects'];
    const gif = Buffer.from('R0lGODlhAQABAAAAACH5BAEKAAEALAAAAAABAAEAAAICTAEAOw==', 'base64');
    expect(await imported(await editedFile(wide, transform, '<a:xfrm rot="4800000">'))).toMatchObject({
      orientation: 6,
      simplified,
    });
    expect(await imported(await editedFile(wide, /(<a:blip [^>]*)\/>/, '$1><a:grayscl/></a:blip>'))).toMatchObject({
      simplified,
    });
    for (const type of ['gif', 'jpg'] as const)
      expect(await imported(await editedFile(gif, transform, '<a:xfrm flipH="1">', type))).toMatchObject({
        simplified,
      });
  });
});
