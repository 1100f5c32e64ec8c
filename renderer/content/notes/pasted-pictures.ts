/**
 * Extracts the pictures of pasted HTML. Their bytes come from data URLs or, for word processors, from the clipboard's
 * RTF. Pictures with only a web address are never fetched.
 */
import { webPicture } from '../../../main/shared/html/to-markdown.ts';

export interface PastedPicture {
  readonly type: string;
  readonly bytes: Uint8Array<ArrayBuffer>;
}

/** Smaller images are icons or tracking pixels. */
const ICON_PX_MAX = 24;
/** Smaller data URLs are placeholders for lazily loaded images. */
const DOT_BYTES_MAX = 200;
const OPEN = '\uFDD0';
const CLOSE = '\uFDD1';
/** A placeholder for a picture. Its delimiters are Unicode noncharacters, which real text does not contain. */
const PLACE = new RegExp(`${OPEN}(\\d+)${CLOSE}`);
const MARKS = new RegExp(`[${OPEN}${CLOSE}]`, 'g');

export function stripPlaceholderDelimiters(text: string): string {
  return text.replaceAll(MARKS, '');
}

/** Collects the pictures of a document in order, and returns the text that replaces each. */
export class PictureCollector {
  readonly #ofRtf: readonly PastedPicture[];
  readonly #found: PastedPicture[] = [];
  #files = 0;
  linked = 0;
  #missing = 0;

  constructor(rtf: string) {
    this.#ofRtf = picturesInRtf(rtf);
  }

  /** RTF pictures are matched by position, so they are used only if their count equals the HTML's. */
  get #isRtfWhole(): boolean {
    return this.#files === this.#ofRtf.length;
  }

  get missing(): number {
    return this.#missing + (this.#isRtfWhole ? 0 : this.#files);
  }

  /** Returns a placeholder, the Markdown for a web picture, or the alt text. */
  take({ src = '', alt = '', width, height }: Readonly<Record<string, string>>, words: string): string {
    const isIcon = [width, height].every((size) => size !== undefined && Number.parseFloat(size) <= ICON_PX_MAX);
    if (isIcon || src === '' || /^\p{Extended_Pictographic}/u.test(alt)) return words;
    if (/^file:/i.test(src)) return this.#mark(this.#ofRtf[this.#files++]);
    if (/^data:/i.test(src)) {
      const picture = pictureIn(src);
      return picture === undefined || picture.bytes.length <= DOT_BYTES_MAX ? words : this.#mark(picture);
    }
    const linked = webPicture(src, words);
    if (linked === undefined) this.#missing += 1;
    else this.linked += 1;
    return linked ?? words;
  }

  /** Removes the placeholders, and returns the offset of each picture. */
  place(marked: string): {
    readonly markdown: string;
    readonly pictures: readonly (PastedPicture & { readonly at: number })[];
  } {
    const pictures: (PastedPicture & { readonly at: number })[] = [];
    let markdown = marked;
    for (let found = PLACE.exec(markdown); found !== null; found = PLACE.exec(markdown)) {
      const picture = this.#found[Number(found[1])];
      if (picture !== undefined && (this.#isRtfWhole || !this.#ofRtf.includes(picture)))
        pictures.push({ ...picture, at: found.index });
      markdown = markdown.slice(0, found.index) + markdown.slice(found.index + found[0].length);
    }
    return { markdown, pictures };
  }

  #mark(picture: PastedPicture | undefined): string {
    return picture === undefined ? '' : `${OPEN}${this.#found.push(picture) - 1}${CLOSE}`;
  }
}

function pictureIn(url: string): PastedPicture | undefined {
  const [, type = '', base64 = ''] =
    /^data:(image\/(?:png|jpeg|gif|webp|avif|bmp));base64,([\w+/=\s]+)$/i.exec(url) ?? [];
  try {
    return base64 === ''
      ? undefined
      : { type: type.toLowerCase(), bytes: Uint8Array.from(atob(base64), (letter) => letter.charCodeAt(0)) };
  } catch {
    return undefined;
  }
}

/** Matches the picture type, then size control words and an id in braces, then the bytes in hex. */
const RTF_PICTURE = /\\(png|jpeg)blip(?:\\[a-z]+-?\d* ?|\{[^{}]*\}|[\r\n])*([\da-f\r\n ]+)\}/gi;

function picturesInRtf(rtf: string): readonly PastedPicture[] {
  return [...rtf.matchAll(RTF_PICTURE)].map(([, kind = '', digits = '']) => {
    const hex = digits.replaceAll(/\s+/g, '');
    return {
      type: `image/${kind.toLowerCase()}`,
      bytes: Uint8Array.from({ length: hex.length >> 1 }, (_, at) =>
        Number.parseInt(hex.slice(2 * at, 2 * at + 2), 16),
      ),
    };
  });
}
