/** Extracts the text of a PDF with pdf.js. No script of the PDF runs, and nothing is rendered. */
import { fileURLToPath } from 'node:url';
import type * as PdfJs from 'pdfjs-dist/legacy/build/pdf.mjs';
import { listResources, readResource } from '../../base/disk/app-resources.ts';

const IS_SOURCE = import.meta.url.endsWith('.ts');
/** The bundle uses the window's copy of pdf.js and of the character maps, which are 2.5 MB. */
const ASSETS = new URL('../renderer/assets/', import.meta.url);
const CMAPS = new URL(
  IS_SOURCE ? '../../../node_modules/pdfjs-dist/cmaps/' : '../renderer/pdf/cmaps/',
  import.meta.url,
);

/** Loads the predefined encodings of Chinese, Japanese and Korean fonts. Text needs no font programs or decoders. */
class BinaryDataFactory {
  async fetch({ kind, filename }: { readonly kind: string; readonly filename: string }): Promise<Uint8Array> {
    if (kind !== 'cMapUrl') throw new Error(`${filename} is not a character map.`);
    return new Uint8Array(await readResource(fileURLToPath(new URL(encodeURIComponent(filename), CMAPS))));
  }
}

/** The fields that pdf.js gives an annotation, for which it declares no type. */
interface Annotation {
  readonly subtype?: string;
  readonly annotationFlags: number;
  readonly contentsObj?: { readonly str: string };
  readonly fieldType?: string;
  readonly fieldValue?: string | readonly string[] | null;
  readonly options?: readonly {
    readonly exportValue: string;
    readonly displayValue: string | readonly string[] | null;
  }[];
  readonly password?: boolean;
}

/** The annotation flags Hidden and NoView. */
const CONCEALED = 0x02 | 0x20;

/** Yields the text of each page, and then that of its form fields and comments. */
export async function* pdfText(data: Uint8Array): AsyncGenerator<string, void> {
  // Once the parser is loaded, pdf.js runs it in this thread.
  await importPart('pdf.worker');
  const { getDocument } = (await importPart('pdf')) as typeof PdfJs;
  const fonts = { disableFontFace: true, useSystemFonts: false, useWorkerFetch: false, BinaryDataFactory };
  const task = getDocument({ data, ...fonts, useWasm: false, verbosity: 0 });
  try {
    const pdf = await task.promise;
    for (let number = 1; number <= pdf.numPages; number += 1) {
      const page = await pdf.getPage(number);
      const { items } = await page.getTextContent();
      const annotations = (await page.getAnnotations()) as readonly Annotation[];
      page.cleanup();
      yield `${items.map((item) => ('str' in item ? item.str + (item.hasEOL ? '\n' : '') : '')).join('')}\n`;
      for (const text of annotations.flatMap(typedTexts)) if (text) yield `${text.replaceAll(/\r\n?/g, '\n')}\n`;
    }
  } finally {
    await task.destroy();
  }
}

function typedTexts(annotation: Annotation): readonly string[] {
  const { subtype, annotationFlags, contentsObj, fieldType, fieldValue, options, password } = annotation;
  // A popup repeats its parent's comment.
  if ((annotationFlags & CONCEALED) !== 0 || password === true || subtype === 'Popup') return [];
  if (subtype !== 'Widget') return [contentsObj?.str ?? ''];
  if (fieldType !== 'Tx' && fieldType !== 'Ch') return [];
  const labels = new Map(options?.map(({ exportValue, displayValue }) => [exportValue, displayValue]));
  return [fieldValue ?? []].flat().map((value) => String(labels.get(value) ?? value));
}

async function importPart(part: 'pdf' | 'pdf.worker'): Promise<unknown> {
  if (IS_SOURCE) return import(/* @vite-ignore */ `pdfjs-dist/legacy/build/${part}.mjs`);
  const prefix = part === 'pdf' ? 'pdf.min-' : 'pdf.worker-';
  const name = (await listResources(fileURLToPath(ASSETS))).find((one) => one.startsWith(prefix));
  if (name === undefined) throw new Error('The window’s PDF parser is not installed.');
  return import(/* @vite-ignore */ new URL(name, ASSETS).href);
}
