/** Reads Evernote's exports: one ENEX file for each notebook. Memory use does not depend on the size of a file. */
import { createHash } from 'node:crypto';
import { ApiError } from '../../../../contract/api-error.ts';
import { t } from '../../../../shared/messages/imports.ts';
import type { Item, ReadContext, Reader, Source, SourceFile } from '../../reader.ts';
import { filesReader } from '../files.ts';
import { Titles } from '../notes.ts';
import { beginsAsEnex, readEnexParts } from './enex.ts';
import { NoteWriter, type Resource } from './note.ts';
import { NoteIndex, type Notebook } from './notebooks.ts';

/** A larger resource goes through a temporary file. */
const HELD_BYTES_MAX = 256 * 1024;

const hasEnexName = ({ path }: SourceFile): boolean => /\.enex$/i.test(path);

export const evernoteReader: Reader = {
  app: 'evernote',

  /** Among Markdown notes, an ENEX file is an attachment of a vault. */
  async recognizes({ files }) {
    if (files.some(hasEnexName)) return !files.some(({ path }) => /\.md$/i.test(path));
    const [only] = files;
    return only !== undefined && files.length === 1 && (await beginsAsEnex(only));
  },

  async *read(source, context) {
    const { exports, others } = divided(source);
    const titles = new Titles();
    const index = new NoteIndex(titles);
    const notebooks: Notebook[] = [];
    for (const file of exports) notebooks.push(await index.add(file, source.files.length > 1));
    const [first] = notebooks;
    if (first?.defect !== undefined && notebooks.every(({ keys, defect }) => keys.length === 0 && defect !== undefined))
      throw new ApiError(
        'BAD_REQUEST',
        t.phrase(first.defect === 'truncated' ? 'enexTruncated' : 'notEnex', { name: first.file.path }),
      );
    for (const notebook of notebooks) {
      if (notebook.defect !== undefined) yield { kind: 'left-out', name: notebook.file.path, reason: notebook.defect };
      yield* readNotebookItems(notebook, (key) => new NoteWriter(key, titles, index), context);
    }
    yield* filesReader.read({ files: others }, context);
  },
};

function divided({ files }: Source): Readonly<Record<'exports' | 'others', readonly SourceFile[]>> {
  if (files.length === 1) return { exports: files, others: [] };
  return { exports: files.filter(hasEnexName), others: files.filter((file) => !hasEnexName(file)) };
}

/** Stops after the last whole note, so the resources of a truncated note are not read. */
async function* readNotebookItems(
  { file, keys }: Notebook,
  writerOf: (key: string) => NoteWriter,
  context: ReadContext,
): AsyncGenerator<Item, void> {
  const parts = readEnexParts(file, (bytes) => kept(bytes, context));
  try {
    for (const key of keys) {
      const writer = writerOf(key);
      for (let isWhole = false; !isWhole;) {
        const { value: part } = await parts.next();
        if (part === undefined) throw new ApiError('BAD_REQUEST', t.phrase('enexTruncated', { name: file.path }));
        if (part.kind === 'note') writer.finish(part.note);
        else writer.attach(part.fields, part.data);
        isWhole = part.kind === 'note';
        yield* writer.take();
      }
    }
  } finally {
    await parts.return();
  }
}

/** @returns `undefined` if there are no bytes. */
async function kept(bytes: AsyncIterable<Buffer>, context: ReadContext): Promise<Resource | undefined> {
  const md5 = createHash('md5');
  const chunks = bytes[Symbol.asyncIterator]();
  const next = async (): Promise<Buffer | undefined> => {
    const result = await chunks.next();
    if (result.done === true) return undefined;
    md5.update(result.value);
    return result.value;
  };
  const held: Buffer[] = [];
  async function* all(): AsyncGenerator<Buffer, void> {
    yield* held.splice(0);
    for (let chunk = await next(); chunk !== undefined; chunk = await next()) yield chunk;
  }
  let size = 0;
  for (let chunk = await next(); chunk !== undefined; chunk = await next()) {
    held.push(chunk);
    size += chunk.length;
    if (size > HELD_BYTES_MAX) return { content: await context.spool(all()), hash: md5.digest('hex') };
  }
  return size === 0 ? undefined : { content: new Uint8Array(Buffer.concat(held)), hash: md5.digest('hex') };
}
