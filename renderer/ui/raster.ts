interface ImageSize {
  readonly width: number;
  readonly height: number;
}

/** The size defaults to the image's own. */
interface RasterOptions extends Partial<ImageSize> {
  readonly type: 'image/png' | 'image/jpeg';
  readonly scaleOf: (size: ImageSize) => number;
  /** A CSS colour, which is painted over white. Without one, the image keeps its transparency. */
  readonly background?: string;
}

/** The size is that before scaling. */
export interface Raster extends ImageSize {
  readonly blob: Blob;
}

/** Encodes the pixels of an image anew, upright and without any metadata. Returns null if it fails to load. */
export async function rasterise(address: string, options: RasterOptions): Promise<Raster | null> {
  try {
    const image = Object.assign(new Image(), { src: address });
    await image.decode();
    const { type, scaleOf, background, width = image.naturalWidth, height = image.naturalHeight } = options;
    const scale = scaleOf({ width, height });
    const canvas = new OffscreenCanvas(Math.ceil(width * scale), Math.ceil(height * scale));
    const context = canvas.getContext('2d');
    if (context === null) return null;
    for (const colour of background === undefined ? [] : ['white', background]) {
      context.fillStyle = colour;
      context.fillRect(0, 0, canvas.width, canvas.height);
    }
    context.drawImage(image, 0, 0, canvas.width, canvas.height);
    return { blob: await canvas.convertToBlob({ type, quality: 0.9 }), width, height };
  } catch {
    return null;
  }
}
