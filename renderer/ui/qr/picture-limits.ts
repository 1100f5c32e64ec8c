import { t } from '../messages.ts';

/**
 * Checks an image's dimensions from its header before it is decoded: a file of a few kilobytes can expand to gigabytes.
 */
export const QR_PICTURE_BYTES_MAX = 20 * 1024 * 1024;
/** Phone cameras produce up to 50 megapixels. */
const PIXELS_MAX = 50_000_000;
/** Large enough for the metadata that cameras put before a JPEG's dimensions. */
export const PICTURE_HEAD_BYTES = 512 * 1024;

const PNG_SIGNATURE = 0x89504e47;
const PNG_IHDR = 0x49484452;
const JPEG_START = 0xffd8;
const JPEG_SCAN = 0xda;

export interface PictureSize {
  readonly width: number;
  readonly height: number;
}

/** The reason to reject an image, or `undefined` if it is acceptable. `head` is the start of the file. */
export function pictureProblem(bytes: number, head: Uint8Array): string | undefined {
  if (bytes > QR_PICTURE_BYTES_MAX) return t('qrFileTooLarge');
  const size = pictureSize(head);
  if (size === undefined) return t('qrWrongFormat');
  if (size.width * size.height === 0 || size.width * size.height > PIXELS_MAX) return t('qrTooManyPixels');
  return undefined;
}

/** The dimensions of a PNG or JPEG, or `undefined` for other formats. */
export function pictureSize(head: Uint8Array): PictureSize | undefined {
  const view = new DataView(head.buffer, head.byteOffset, head.byteLength);
  return pngSize(view) ?? jpegSize(view);
}

function pngSize(view: DataView): PictureSize | undefined {
  if (view.byteLength < 24 || view.getUint32(0) !== PNG_SIGNATURE || view.getUint32(12) !== PNG_IHDR) return undefined;
  return { width: view.getUint32(16), height: view.getUint32(20) };
}

/** The dimensions are in the first frame header (SOF). Earlier segments are skipped. */
function jpegSize(view: DataView): PictureSize | undefined {
  if (view.byteLength < 2 || view.getUint16(0) !== JPEG_START) return undefined;
  let at = 2;
  while (at + 9 <= view.byteLength && view.getUint8(at) === 0xff) {
    const marker = view.getUint8(at + 1);
    if (isFrame(marker)) return { width: view.getUint16(at + 7), height: view.getUint16(at + 5) };
    if (marker === JPEG_SCAN) return undefined;
    // A marker may be preceded by fill bytes.
    at += marker === 0xff ? 1 : 2 + view.getUint16(at + 2);
  }
  return undefined;
}

/** SOF0 to SOF15. The range also holds DHT, JPG and DAC, which are not frames. */
function isFrame(marker: number): boolean {
  return marker >= 0xc0 && marker <= 0xcf && ![0xc4, 0xc8, 0xcc].includes(marker);
}
