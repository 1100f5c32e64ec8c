/**
 * Draws the pages of a PDF, as far as somebody looks at them, and reads no more of the file than they need. pdf.js reads it in a
 * worker, which by its own policy reaches nothing but scripts of this program: this page hands the bytes on. Of what a PDF may
 * hold, only pictures of pages come out: no script in it runs, and no link of it can be followed.
 */
import { getDocument, PDFDataRangeTransport, PDFWorker, type PDFDocumentProxy } from 'pdfjs-dist/legacy/build/pdf.mjs';
import workerUrl from 'pdfjs-dist/legacy/build/pdf.worker.mjs?worker&url';
import type { FileParts } from './file-parts.ts';
import { t } from './messages.ts';

export interface PdfPages {
  readonly count: number;
  /** Height of the first page, as a part of its width: others are mostly like it. */
  readonly shape: number;
  /** @param width Of the picture, in CSS pixels. @param number From 1. */
  draw(number: number, canvas: HTMLCanvasElement, width: number, gone: AbortSignal): Promise<DrawnPage>;
}

export interface DrawnPage {
  /** A picture is damaged, or over the limits of `pdf-image-budget.ts`. */
  readonly lacksPicture: boolean;
}

/** A page that claims to be a kilometre long is drawn coarsely. */
const PIXELS_MAX = 8_000_000;
/** A decoded image of more than 40 megapixels is scaled down before it is kept. */
const BITMAP_BYTES_MAX = 160_000_000;
/** Before the first page, pdf.js looks at the beginning of each page, and these may lie far apart: less is read if pieces are small. */
const CHUNK_BYTES = 64 * 1024;
/** At once: a damaged PDF is searched from end to end, in memory. */
const READ_BYTES_MAX = 256 * 1024 * 1024;
/** Decoders, character maps and fonts that not every PDF needs: `vite.config.ts` puts them there. */
const PARTS = 'pdf/';
const POLICY = 'ringleaf-worker';

/** @param gone Ends the reading, at whatever point it is. @throws Error when it is no PDF, is damaged, or needs a password. */
export async function openPdf(parts: FileParts, gone: AbortSignal): Promise<PdfPages> {
  const port = new Worker(trusted(workerUrl), { type: 'module' });
  const worker = PDFWorker.create({ port, verbosity: 0 });
  const close = (): void => {
    worker.destroy();
    port.terminate();
  };
  gone.addEventListener('abort', close, { once: true });
  try {
    const range = new Ranges(parts);
    const failed = Promise.race([
      range.failed,
      new Promise<never>((_resolve, reject) =>
        port.addEventListener('error', () => reject(new Error(t('pdfUnreadable'))), { once: true }),
      ),
    ]);
    const base = new URL(PARTS, document.baseURI).href;
    const urls = { wasmUrl: base, cMapUrl: `${base}cmaps/`, standardFontDataUrl: `${base}fonts/` };
    const reading = { range, rangeChunkSize: CHUNK_BYTES, disableAutoFetch: true, disableStream: true } as const;
    const task = getDocument({
      ...reading,
      worker,
      ...urls,
      useWasm: false,
      useWorkerFetch: false,
      canvasMaxAreaInBytes: BITMAP_BYTES_MAX,
      verbosity: 0,
    });
    const pdf = await Promise.race([task.promise, failed]);
    const { width, height } = (await Promise.race([pdf.getPage(1), failed])).getViewport({ scale: 1 });
    return {
      count: pdf.numPages,
      shape: height / width,
      draw: (number, canvas, wanted, left) =>
        Promise.race([draw(pdf, { number, width: wanted }, canvas, left), failed]),
    };
  } catch (error) {
    close();
    throw error;
  }
}

/** Brings pdf.js what it asks for. It waits for what is missing, however long that takes. */
class Ranges extends PDFDataRangeTransport {
  readonly failed: Promise<never>;
  readonly #parts: FileParts;
  #fail: (error: Error) => void = () => undefined;

  constructor(parts: FileParts) {
    super(parts.size, null);
    this.#parts = parts;
    this.failed = new Promise((_resolve, reject) => (this.#fail = reject));
    this.failed.catch(() => undefined);
  }

  override requestDataRange(begin: number, end: number): void {
    if (end - begin > READ_BYTES_MAX) this.#fail(new Error(t('pdfTooLarge')));
    else this.#parts.ask(begin, end, (bytes) => this.onDataRange(begin, bytes));
  }
}

async function draw(
  pdf: PDFDocumentProxy,
  { number, width }: { readonly number: number; readonly width: number },
  canvas: HTMLCanvasElement,
  gone: AbortSignal,
): Promise<DrawnPage> {
  const page = await pdf.getPage(number);
  gone.throwIfAborted();
  const whole = page.getViewport({ scale: 1 });
  const scale = Math.min(
    (width * devicePixelRatio) / whole.width,
    Math.sqrt(PIXELS_MAX / (whole.width * whole.height)),
  );
  const viewport = page.getViewport({ scale });
  canvas.width = Math.max(1, Math.floor(viewport.width));
  canvas.height = Math.max(1, Math.floor(viewport.height));
  const rendering = page.render({ canvas, viewport });
  gone.addEventListener('abort', () => rendering.cancel(), { once: true });
  await rendering.promise;
  const lacksPicture = [...page.objs].some(([, data]) => data === null);
  page.cleanup();
  return { lacksPicture };
}

/** The page's policy takes no address of a script that was not made here. */
function trusted(url: string): string {
  const types = (
    globalThis as {
      readonly trustedTypes?: {
        createPolicy(
          name: string,
          rules: { createScriptURL(text: string): string },
        ): { createScriptURL(text: string): string };
      };
    }
  ).trustedTypes;
  policy ??= types?.createPolicy(POLICY, { createScriptURL: () => workerUrl });
  return policy?.createScriptURL(url) ?? url;
}

let policy: { createScriptURL(text: string): string } | undefined;
