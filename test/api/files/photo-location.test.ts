import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { orientationOf } from '../../../src/api/files/photo-blocks.ts';
import { withoutLocation } from '../../../src/api/files/photo-location.ts';
import { png } from '../../support/members/images.ts';
import { exif, hex, latitude, withBlock, withExif } from '../../support/members/photos.ts';
import { sampleSize } from '../../support/thorough.ts';

const jpeg = hex('ffd8 ffe0 0004 0000 ffc0 0011 08 0003 0004 03 011100 021100 031100 ffda 0003 00 12ff00ffd034 ffd9');
const webp = Buffer.from('UklGRhoAAABXRUJQVlA4TA0AAAAvAAAAEAcQERGIiP4HAA==', 'base64');
const plainPng = png(4, 3, 0).content;
const xmp = (property: string): string => `<rdf:RDF><rdf:Description ${property}="12,34N"/></rdf:RDF>`;
const xmpName = 'http://ns.adobe.com/xap/1.0/\0';
const heic = (...parts: (Buffer | string)[]) =>
  Buffer.concat(['\0\0\0\0ftypheic', ...parts].map((part) => Buffer.from(part)));
const cleaned = (bytes: Buffer): Buffer => Buffer.from(withoutLocation(new Uint8Array(bytes)));
/** 0x26 is the offset of the GPS directory in `exif`. */
const erased = exif(6).fill(0, 0x26);

describe('removing the location from a photo', () => {
  it.each([
    ['Exif in a JPEG', withExif(jpeg, 6), withBlock(jpeg, 'e1', 'Exif\0\0', erased)],
    ['Exif in a PNG', withExif(plainPng, 6), withBlock(plainPng, 'eXIf', erased)],
    ['Exif in a WebP', withExif(webp, 6), withBlock(webp, 'EXIF', erased)],
    ['Exif in a HEIC', heic('Exif\0\0', exif(6), 'pixels'), heic('Exif\0\0', erased, 'pixels')],
    ['XMP in a JPEG', withBlock(jpeg, 'e1', xmpName, xmp('exif:GPSLatitude')), jpeg],
    ['XMP written by a drone', withBlock(jpeg, 'e1', xmpName, xmp('drone-dji:Longitude')), jpeg],
    ['XMP in a PNG', withBlock(plainPng, 'iTXt', 'XML:com.adobe.xmp\0\0\0\0\0', xmp('photoshop:City')), plainPng],
    ['XMP in a WebP', withBlock(webp, 'XMP ', xmp('exif:GPSLatitude')), webp],
    ['XMP in a HEIC', heic(xmp('exif:GPSLatitude')), heic(' '.repeat(xmp('exif:GPSLatitude').length))],
    ['a city in IPTC', withBlock(jpeg, 'ed', 'Photoshop 3.0\0', hex('1c025a0005'), 'Porto'), jpeg],
    ['an ImageMagick profile', withBlock(plainPng, 'zTXt', 'Raw profile type exif\0\0x'), plainPng],
    ['an embedded second image', Buffer.concat([withBlock(jpeg, 'e2', 'MPF\0'), withExif(jpeg, 1)]), jpeg],
    ['the video in a motion photo', Buffer.concat([jpeg, Buffer.from('ftypmp42©xyz+38.7-009.1/', 'latin1')]), jpeg],
  ])('handles %s', (_what, photo, expected) => {
    expect(cleaned(photo)).toEqual(expected);
    expect(cleaned(expected)).toEqual(expected);
  });

  it('handles little-endian Exif data', () => {
    const head = '49492a00 08000000 0200 1201 0300 01000000 08000000 2588 0400 01000000 26000000 00000000';
    const gps = hex('0100 0200 0500 03000000 38000000 00000000');
    const photo = cleaned(withBlock(jpeg, 'e1', 'Exif\0\0', hex(head), gps, latitude));
    expect(photo).toEqual(withBlock(jpeg, 'e1', 'Exif\0\0', hex(head), Buffer.alloc(gps.length + latitude.length)));
    expect(orientationOf(photo)).toBe(8);
  });
});

it('leaves a file without a location unchanged', () => {
  const rated = withBlock(jpeg, 'e1', xmpName, xmp('xmp:Rating'));
  for (const file of [Buffer.concat([rated, jpeg]), png().content, Buffer.concat([Buffer.from('%PDF'), exif(1)])])
    expect(cleaned(file)).toEqual(file);
});

it('never throws on a corrupt photo', async () => {
  const photos = fc.constantFrom(...[jpeg, plainPng, webp].map((image) => withExif(image, 6)), heic(exif(6)));
  const changes = fc.array(fc.tuple(fc.nat(160), fc.nat(255)), { maxLength: 4 });
  const property = fc.property(photos, changes, fc.nat(250), (photo, bytes, length) => {
    const damaged = new Uint8Array(photo.subarray(0, length));
    for (const [at, byte] of bytes) damaged[at] = byte;
    expect(withoutLocation(damaged).length).toBeLessThanOrEqual(damaged.length);
    expect(orientationOf(damaged)).toBeLessThanOrEqual(8);
  });
  await fc.assert(property, { numRuns: sampleSize(5_000), seed: 1 });
});
