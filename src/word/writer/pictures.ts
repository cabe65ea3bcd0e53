import { ImageRun, type IMediaTransformation } from 'docx';
import { turnedSize, turnOf, withoutExif } from '../../api/files/orientation.ts';
import { withoutLocation } from '../../api/files/photo-location.ts';
import type { WordPicture, WordSource } from '../types.ts';
import { xmlText } from './runs.ts';
import type { DocumentSize } from './size.ts';

const twipsPerPixel = 15;
/** 220 mm, which leaves room for a title and a caption on the page. */
const maxHeightPixels = 830;

export interface PicturePlacement {
  readonly description: string;
  /** The width that the note asks for, in pixels. */
  readonly width: number | null;
  readonly roomTwips: number;
}

export class DocumentPictures {
  readonly #source: WordSource;
  readonly #size: DocumentSize;

  constructor(source: WordSource, size: DocumentSize) {
    this.#source = source;
    this.#size = size;
  }

  /** Returns the picture of an attachment, or the reason why there is none. */
  image(name: string, place: PicturePlacement): ImageRun | 'missing-pictures' | 'unconverted-pictures' {
    const picture = this.#source.pictures.get(name);
    if (picture === undefined) return 'missing-pictures';
    return picture === 'unconverted' ? 'unconverted-pictures' : this.#runOf(picture, place);
  }

  diagram(source: string, roomTwips: number): ImageRun | null {
    const diagram = this.#source.diagrams.get(source);
    if (diagram === undefined) return null;
    return this.#runOf(diagram, { description: diagram.description, width: null, roomTwips });
  }

  #runOf(picture: WordPicture, place: PicturePlacement): ImageRun {
    this.#size.addPicture(picture.bytes.length);
    return new ImageRun({
      type: picture.type,
      data: withoutExif(withoutLocation(picture.bytes)),
      transformation: transformationOf(picture, place),
      altText: { name: 'Picture', description: xmlText(place.description) },
    });
  }
}

function transformationOf({ bytes, width, height }: WordPicture, place: PicturePlacement): IMediaTransformation {
  const shownWidth = Math.min(place.width ?? width, place.roomTwips / twipsPerPixel);
  const scale = Math.min(shownWidth / width, maxHeightPixels / height);
  const turn = turnOf(bytes);
  // Word expects the size before rotation. It also flips a picture first, and then rotates it clockwise.
  const size = turnedSize({ width: width * scale, height: height * scale }, turn);
  return { ...size, rotation: turn.degrees, ...(turn.isFlipped && { flip: { horizontal: true } }) };
}
