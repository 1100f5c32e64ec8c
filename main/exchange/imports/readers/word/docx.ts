/** Converts a DOCX file to HTML with mammoth, which reads only through a bounded view of the archive. */
import { ApiError } from '../../../../contract/api-error.ts';
import type { Phrase } from '../../../../contract/phrase.ts';
import { t } from '../../../../shared/messages/imports.ts';
import type { Package } from '../../../sheets/workbook/package.ts';
import { readCheckboxLevels, withMarks, type Boxes } from './ticks.ts';

export interface Docx {
  /** The `src` of a picture is the name of its part. List items have the marks of `ticks.ts`. */
  readonly html: string;
  /** The content type of each picture by its part. */
  readonly pictures: ReadonlyMap<string, string>;
  /** The number of pictures that are links to files outside the document. */
  readonly external: number;
  /** The parts whose content mammoth does not convert in full, such as charts and headers. */
  readonly unconverted: readonly string[];
}

const MIB = 1024 ** 2;
/** mammoth builds a DOM of each part. Both limits count all parts together. */
const XML_BYTES_MAX = 64 * MIB;
const ELEMENTS_MAX = 500_000;
const STYLE_MAP = [
  "p[style-name='Title'] => h1:fresh",
  "p[style-name='Quote'] => blockquote > p:fresh",
  "p[style-name='Intense Quote'] => blockquote > p:fresh",
  "p[style-name='Block Quotation'] => blockquote > p:fresh",
  "p[style-name='Quotations'] => blockquote > p:fresh",
  "r[style-name='Emphasis'] => em",
  'comment-reference => sup',
];
/** mammoth leaves the switches of a field such as `HYPERLINK "address" \l "fragment"` in the address. */
const FIELD_SWITCHES = /<a href="([^"]*?)&quot;(\s+\\[^"]*)"/g;
const MAIN_PART = 'word/document.xml';
/** The types of relationships to content that has no Markdown. */
const OBJECTS = new Set(['chart', 'chartEx', 'diagramData', 'oleObject', 'package', 'aFChunk']);
const MARGINS = new Set(['header', 'footer']);

/** @throws ApiError `VALUE_TOO_LARGE`, or any error if the document is damaged. */
export async function readDocx(archive: Package, name: string): Promise<Docx> {
  const { default: mammoth } = await import('mammoth');
  const pictures = new Map<string, string>();
  const parts = new Parts(archive, name, await readCheckboxLevels(archive));
  const convertImage = mammoth.images.imgElement(async (image) => {
    const src = (await image.readAsBuffer()).toString();
    // The type is null if the document declares none.
    pictures.set(src, image.contentType || '');
    return { src };
  });
  // mammoth takes an opened archive as `file`, which its types omit.
  const input = { file: parts } as unknown as Parameters<typeof mammoth.convertToHtml>[0];
  const options = { convertImage, styleMap: STYLE_MAP, includeEmbeddedStyleMap: false, externalFileAccess: false };
  const { value, messages } = await mammoth.convertToHtml(input, options);
  const html = value.replaceAll(FIELD_SWITCHES, (_, address: string, switches: string) => {
    const fragment = /\\l\s+&quot;(.*?)(?:&quot;|$)/.exec(switches)?.[1];
    return `<a href="${address}${fragment === undefined ? '' : `#${fragment}`}"`;
  });
  const external = messages.filter(({ type }) => type === 'error').length;
  return { html, pictures, external, unconverted: [...parts.withFormulas, ...(await unconvertedParts(archive))] };
}

/** The archive as mammoth reads it. */
class Parts {
  readonly withFormulas = new Set<string>();
  readonly #archive: Package;
  readonly #name: string;
  readonly #boxes: Boxes;
  #bytes = 0;
  #elements = 0;

  constructor(archive: Package, name: string, boxes: Boxes) {
    this.#boxes = boxes;
    this.#archive = archive;
    this.#name = name;
  }

  exists(part: string): boolean {
    return this.#archive.has(part);
  }

  /** mammoth reads XML with an encoding. For a picture it gets the part's name, and the bytes are streamed later. */
  async read(part: string, encoding?: string): Promise<string | Uint8Array> {
    if (encoding === undefined) return new TextEncoder().encode(part);
    const chunks: Buffer[] = [];
    for await (const chunk of this.#archive.inflate(part)) {
      this.#count(chunk);
      chunks.push(chunk);
    }
    const xml = Buffer.concat(chunks).toString();
    if (/<\w+:oMath\b/.test(xml)) this.withFormulas.add(`${part} (oMath)`);
    return withMarks(xml, this.#boxes);
  }

  #count(chunk: Buffer): void {
    this.#bytes += chunk.length;
    for (let at = chunk.indexOf('<'); at >= 0; at = chunk.indexOf('<', at + 1))
      if (chunk[at + 1] !== 0x2f) this.#elements += 1;
    if (this.#bytes > XML_BYTES_MAX || this.#elements > ELEMENTS_MAX)
      throw new ApiError('VALUE_TOO_LARGE', explodes(this.#name));
  }
}

export function explodes(name: string): Phrase {
  return t.phrase('documentTooLarge', { name, mib: XML_BYTES_MAX / MIB, elements: ELEMENTS_MAX });
}

async function unconvertedParts(archive: Package): Promise<readonly string[]> {
  const main = await archive.mainPart();
  const found = new Set<string>();
  for (const { type, target } of (await archive.relationships(main ?? MAIN_PART)).values()) {
    if (OBJECTS.has(type)) found.add(target);
    else if (MARGINS.has(type) && archive.has(target))
      await archive.parse(target, {
        close(element, text) {
          // A page number alone is no content.
          if (element === 'blip' || (element === 't' && /\p{L}/u.test(text))) found.add(target);
        },
      });
  }
  return [...found];
}
