/**
 * URLs for the bytes of files. A `blob:` URL has the window's origin but not its content security policy: opened in a new tab, an
 * HTML, XML or SVG blob would run its scripts with access to drafts and token. No other module calls `URL.createObjectURL`.
 */
import { t } from '../messages.ts';

const SVG = 'image/svg+xml';
/** Types that no browser parses as markup. Excludes `+xml`, and parameters or lists, which can hide a second type. */
const INERT =
  /^(?:(?:image|audio|video)\/[\w.-]+|text\/(?:plain|csv)|application\/(?:pdf|json|zip|msword|vnd\.[\w.-]+))$/;

/** A URL for downloads and players. Release it with `URL.revokeObjectURL`. */
export function blobUrl(blob: Blob): string {
  // eslint-disable-next-line no-restricted-properties
  return URL.createObjectURL(INERT.test(blob.type) ? blob : new Blob([blob], { type: 'application/octet-stream' }));
}

/** Like `blobUrl`, but an `<img>` also shows SVG: that gets a `data:` URL, whose origin is opaque. */
export async function previewUrl(blob: Blob): Promise<string> {
  if (blob.type !== SVG) return blobUrl(blob);
  return new Promise((resolve, reject) => {
    const reader = new FileReader();
    reader.onload = () => resolve(reader.result as string);
    reader.onerror = () => reject(reader.error ?? new Error(t('pictureUnreadable')));
    reader.readAsDataURL(blob);
  });
}
