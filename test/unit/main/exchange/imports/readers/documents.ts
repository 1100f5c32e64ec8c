/** Builds ENEX files, and runs the reader that recognizes a set of files. */
import { createHash } from 'node:crypto';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import type { SourceFile } from '../../../../../../main/exchange/imports/reader.ts';
import { detectImportReader } from '../../../../../../main/exchange/imports/readers/index.ts';

export const md5 = (bytes: string | Uint8Array): string => createHash('md5').update(bytes).digest('hex');
export const ENEX_HEAD =
  '<?xml version="1.0" encoding="UTF-8"?>\n<!DOCTYPE en-export SYSTEM "http://xml.evernote.com/pub/evernote-export4.dtd">\n<en-export application="Evernote">\n';
export const enex = (...notes: readonly string[]): string => `${ENEX_HEAD}${notes.join('\n')}</en-export>\n`;
export const note = (title: string, enml = '', more = ''): string =>
  `<note><title>${title}</title><content>\n<![CDATA[<?xml version="1.0"?><en-note>${enml}</en-note>]]>\n</content>${more}</note>`;

export interface Read {
  readonly app: string;
  readonly values: ReadonlyMap<string, { readonly bytes: Buffer; readonly contentType: string }>;
  /** Each is the reason and the name. */
  readonly leftOut: readonly string[];
  text(key: string): string | undefined;
}

export async function read(given: Readonly<Record<string, string | Uint8Array>>, chunkBytes = 65_536): Promise<Read> {
  const files = Object.entries(given).map(([path, content]): SourceFile => {
    const bytes = Buffer.from(content);
    const chunks = Array.from({ length: Math.ceil(bytes.length / chunkBytes) }, (_, at) =>
      bytes.subarray(at * chunkBytes, (at + 1) * chunkBytes),
    );
    return { path, size: bytes.length, modifiedMs: undefined, chunks: () => Readable.from(chunks) };
  });
  const reader = await detectImportReader({ files });
  const spools: Buffer[] = [];
  const spool = async (chunks: AsyncIterable<Uint8Array>): Promise<{ spooled: string; size: number }> => {
    const bytes = await buffer(chunks);
    return { spooled: String(spools.push(bytes) - 1), size: bytes.length };
  };
  const values = new Map<string, { bytes: Buffer; contentType: string }>();
  const leftOut: string[] = [];
  for await (const item of reader.read({ files }, { bucket: 'b', prefix: '', spool })) {
    if (item.kind === 'left-out') leftOut.push(`${item.reason} ${item.name}`);
    if (item.kind !== 'value') continue;
    const { key, content, contentType } = item;
    if (values.has(key)) throw new Error(`${key} was imported twice`);
    if (typeof content === 'string' || content instanceof Uint8Array)
      values.set(key, { bytes: Buffer.from(content), contentType });
    else if ('chunks' in content) values.set(key, { bytes: await buffer(content.chunks()), contentType });
    else values.set(key, { bytes: spools[Number(content.spooled)] ?? Buffer.alloc(0), contentType });
  }
  return { app: reader.app, values, leftOut, text: (key) => values.get(key)?.bytes.toString() };
}
