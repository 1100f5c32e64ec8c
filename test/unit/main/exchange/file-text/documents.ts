/** Builds small documents with given texts. */
import { randomBytes } from 'node:crypto';
import { deflateSync } from 'node:zlib';
import { strToU8, zipSync } from 'fflate';

/**
 * @param padding Bytes of an object that no page uses.
 * @param annotations The entries of each annotation of the pages.
 */
export function pdfWith(
  pages: readonly (string | Buffer)[],
  padding = 0,
  annotations: readonly string[] = [],
): Buffer<ArrayBuffer> {
  const streamOf = (content: Buffer): string => {
    const packed = deflateSync(content).toString('latin1');
    return `<</Length ${packed.length} /Filter /FlateDecode>> stream\n${packed}\nendstream`;
  };
  const annots = annotations.map((entries) => `<</Type /Annot /Rect [20 20 200 40] ${entries}>>`).join(' ');
  const objects = [
    '<</Type /Catalog /Pages 2 0 R>>',
    `<</Type /Pages /Count ${pages.length} /Kids [${pages.map((_, at) => `${5 + 2 * at} 0 R`).join(' ')}]>>`,
    '<</Type /Font /Subtype /Type1 /BaseFont /Helvetica /Encoding /WinAnsiEncoding>>',
    streamOf(randomBytes(padding)),
    ...pages.flatMap((page, at) => [
      `<</Type /Page /Parent 2 0 R /MediaBox [0 0 600 800] /Resources <</Font <</F 3 0 R>> >> /Annots [${annots}] /Contents ${6 + 2 * at} 0 R>>`,
      streamOf(typeof page === 'string' ? Buffer.from(`BT /F 9 Tf 20 700 Td (${page}) Tj ET`, 'latin1') : page),
    ]),
  ];
  const body = objects.map((object, at) => `${at + 1} 0 obj ${object} endobj\n`).join('');
  return Buffer.from(`%PDF-1.4\n${body}trailer <</Root 1 0 R>>\n%%EOF\n`, 'latin1');
}

export function zipWith(files: Readonly<Record<string, string>>): Uint8Array<ArrayBuffer> {
  return Uint8Array.from(
    zipSync(Object.fromEntries(Object.entries(files).map(([name, text]) => [name, strToU8(text)]))),
  );
}

/** @param body The XML of the paragraphs. */
export function wordWith(body: string, footer = ''): Uint8Array<ArrayBuffer> {
  const relationship = (type: string, target: string): string =>
    `<Relationships><Relationship Id="r1" Type="http://example.org/${type}" Target="${target}"/></Relationships>`;
  return zipWith({
    '_rels/.rels': relationship('officeDocument', 'word/document.xml'),
    'word/_rels/document.xml.rels': relationship('footer', 'footer1.xml'),
    'word/document.xml': `<w:document><w:body>${body}</w:body></w:document>`,
    'word/footer1.xml': `<w:ftr><w:p><w:r><w:t>${footer}</w:t></w:r></w:p></w:ftr>`,
  });
}
