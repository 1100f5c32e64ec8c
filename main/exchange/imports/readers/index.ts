/** Chooses the reader for a source. */
import type { Reader, Source } from '../reader.ts';
import { evernoteReader } from './evernote/reader.ts';
import { filesReader } from './files.ts';
import { joplinReader } from './joplin/reader.ts';
import { keepReader } from './keep.ts';
import { logseqReader } from './logseq/reader.ts';
import { notionReader } from './notion/reader.ts';
import { wordReader } from './word/reader.ts';
import { ringleafReader } from './ringleaf.ts';

/** The first reader that recognizes a source reads it. Any other source is plain files. */
const READERS: readonly Reader[] = [
  ringleafReader,
  logseqReader,
  joplinReader,
  notionReader,
  keepReader,
  evernoteReader,
  wordReader,
];

export async function detectImportReader(source: Source): Promise<Reader> {
  for (const reader of READERS) if (await reader.recognizes(source)) return reader;
  return filesReader;
}
