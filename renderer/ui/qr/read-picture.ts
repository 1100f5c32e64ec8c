/** Decodes the QR code in an image that the user chose or pasted. The file is untrusted. */
import { decodeQR } from 'qr/decode.js';
import { PICTURE_HEAD_BYTES, pictureProblem } from './picture-limits.ts';
import { t } from '../messages.ts';

/** Enough to read a dense code. More pixels only slow decoding down. */
const SIDE_MAX = 2_048;
const DECODE_MS_MAX = 500;

/** Its message can be displayed. */
export class PictureError extends Error {}

/** @throws PictureError If the file is rejected or has no readable code. */
export async function readPicture(file: Blob): Promise<string> {
  const head = new Uint8Array(await file.slice(0, PICTURE_HEAD_BYTES).arrayBuffer());
  const problem = pictureProblem(file.size, head);
  if (problem !== undefined) throw new PictureError(problem);
  const pixels = await decodePixels(file);
  try {
    return decodeQR(pixels, { timeLimit: DECODE_MS_MAX });
  } catch {
    throw new PictureError(t('qrNotFound'));
  }
}

async function decodePixels(file: Blob): Promise<ImageData> {
  const picture = await createImageBitmap(file).catch(() => {
    throw new PictureError(t('pictureDamaged'));
  });
  try {
    const scale = Math.min(1, SIDE_MAX / Math.max(picture.width, picture.height));
    const [width, height] = [
      Math.max(1, Math.round(picture.width * scale)),
      Math.max(1, Math.round(picture.height * scale)),
    ];
    const context = new OffscreenCanvas(width, height).getContext('2d');
    if (context === null) throw new PictureError(t('picturesUnsupported'));
    // Treat transparent pixels as white.
    context.fillStyle = '#fff';
    context.fillRect(0, 0, width, height);
    context.drawImage(picture, 0, 0, width, height);
    return context.getImageData(0, 0, width, height);
  } finally {
    picture.close();
  }
}
