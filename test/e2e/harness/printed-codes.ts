/** Prints a page to a PDF, renders it as a printer would, and decodes the QR codes of its labels. */
import { getDocument } from 'pdfjs-dist/legacy/build/pdf.mjs';
import type { Page } from 'playwright-core';
import { decodeQR } from 'qr/decode.js';

export interface PrintedPage {
  /** Rounded to millimetres. */
  readonly size: readonly number[];
  readonly text: string;
  /** Decodes the code within a rectangle, given in millimetres. `undefined` if there is none. */
  readonly codeIn: (left: number, top: number, width: number, height: number) => string | undefined;
}

/** The resolution of a simple label printer, 203 dpi. */
const DOTS_PER_MM = 8;
const POINTS_PER_MM = 72 / 25.4;

interface CanvasFactory {
  create(width: number, height: number): { canvas: HTMLCanvasElement; context: CanvasRenderingContext2D };
}

export async function printedPages(page: Page): Promise<readonly PrintedPage[]> {
  const data = new Uint8Array(await page.pdf({ preferCSSPageSize: true }));
  const document = await getDocument({ data }).promise;
  const pages: PrintedPage[] = [];
  for (let number = 1; number <= document.numPages; number += 1) {
    const sheet = await document.getPage(number);
    const viewport = sheet.getViewport({ scale: DOTS_PER_MM / POINTS_PER_MM });
    const { canvas, context } = (document.canvasFactory as CanvasFactory).create(viewport.width, viewport.height);
    await sheet.render({ canvas, viewport }).promise;
    const { items } = await sheet.getTextContent();
    pages.push({
      size: [viewport.width, viewport.height].map((dots) => Math.round(dots / DOTS_PER_MM)),
      text: items.map((item) => ('str' in item ? item.str : '')).join(''),
      codeIn(left, top, width, height) {
        const dots = (mm: number): number => Math.floor(mm * DOTS_PER_MM);
        try {
          return decodeQR(context.getImageData(dots(left), dots(top), dots(width), dots(height)));
        } catch {
          return undefined;
        }
      },
    });
  }
  await document.loadingTask.destroy();
  return pages;
}
