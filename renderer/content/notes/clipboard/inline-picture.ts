/** Pictures that contain their bytes, for the HTML that other programs paste. */
import type { WrittenTarget } from '../../../../main/shared/links/targets.ts';
import { sizedWords, type SizedWords } from '../../files/picture-size.ts';
import { sized, type Pictures } from '../../files/picture-store.ts';

/** The longer side of a picture on the clipboard, so that a photo fits into a mail. */
const INLINE_PX_MAX = 1_600;

/** Returns `null` if the target is not a picture. */
export function inlinePicture(
  pictures: Pick<Pictures, 'imagesOf'>,
  target: WrittenTarget,
  written: string,
): HTMLElement | 'loading' | null {
  const images = pictures.imagesOf(target);
  if (images?.every(({ complete }) => complete) !== true) return 'loading';
  const frame = document.createElement('span');
  frame.append(...images.flatMap((image) => inlined(image, sizedWords(target.kind, written)) ?? []));
  return frame.hasChildNodes() ? frame : null;
}

/**
 * Encodes a picture as a `data:` URL. It uses a canvas, because a copy event cannot wait for a blob's bytes, and mail
 * programs show only JPEG and PNG reliably.
 */
function inlined(image: HTMLImageElement, look: SizedWords): HTMLImageElement | undefined {
  const { naturalWidth, naturalHeight } = image;
  if (naturalWidth === 0) return undefined;
  const scale = Math.min(1, INLINE_PX_MAX / Math.max(naturalWidth, naturalHeight));
  const [width, height] = [Math.ceil(naturalWidth * scale), Math.ceil(naturalHeight * scale)];
  const canvas = Object.assign(document.createElement('canvas'), { width, height });
  canvas.getContext('2d')?.drawImage(image, 0, 0, width, height);
  const copy = sized(canvas.toDataURL(image.dataset['type'] === 'image/jpeg' ? 'image/jpeg' : 'image/png'), look);
  copy.style.maxWidth = '100%';
  return copy;
}
