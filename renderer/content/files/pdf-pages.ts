/**
 * Renders PDF pages on demand, reading only the bytes that they need. pdf.js runs in a worker whose content security
 * policy allows only this app's scripts, so the window passes the bytes to it. The only output is page images: scripts
 * in a PDF do not run, and its links cannot be followed.
 */
import { getDocument, PDFDataRangeTransport, PDFWorker, type PDFDocumentProxy } from 'pdfjs-dist/legacy/build/pdf.mjs';
import workerUrl from 'pdfjs-dist/legacy/build/pdf.worker.mjs?worker&url';
import type { FileParts } from './file-parts.ts';
import { t } from './messages.ts';

export interface PdfPages {
  readonly count: number;
  /** Height divided by width of the first page, used as an estimate for the other pages. */
  readonly shape: number;
  /**
   * @param number The page number, from 1.
   * @param width In CSS pixels.
   */
  draw(number: number, canvas: HTMLCanvasElement, width: number, gone: AbortSignal): Promise<DrawnPage>;
}

export interface DrawnPage {
  /** A picture is damaged, or over the limits of `pdf-image-budget.ts`. */
  readonly lacksPicture: boolean;
}

/** Larger pages are rendered at a lower resolution. */
const PIXELS_MAX = 8_000_000;
/** A decoded image of more than 40 megapixels is scaled down before it is kept. */
const BITMAP_BYTES_MAX = 160_000_000;
/**
 * Before showing the first page, pdf.js reads the start of every page. These can be far apart, so small chunks read
 * less.
 */
const CHUNK_BYTES = 64 * 1024;
/** Size limit for one read. pdf.js loads a damaged PDF entirely into memory to scan it. */
const READ_BYTES_MAX = 256 * 1024 * 1024;
/** The directory of decoders, character maps and fonts that load on demand. `vite.config.ts` copies them there. */
const PARTS = 'pdf/';
const POLICY = 'ringleaf-worker';

/**
 * @param gone Aborts loading and closes the document.
 * @throws Error if the file is not a PDF, is damaged, or needs a password.
 */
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

/** Serves the range requests of pdf.js, which waits indefinitely for a missing range. */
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
    else this.#parts.request(begin, end, (bytes) => this.onDataRange(begin, bytes));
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

/** The page's Trusted Types policy requires a worker URL to come from a named policy. */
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
