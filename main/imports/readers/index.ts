/** Chooses the reader for a source. */
import type { Reader, Source } from '../reader.ts';
import { filesReader } from './files.ts';
import { joplinReader } from './joplin/reader.ts';
import { keepReader } from './keep.ts';
import { notionReader } from './notion/reader.ts';

/** The first reader that recognizes a source reads it. */
const READERS: readonly Reader[] = [
  joplinReader,
  notionReader,
  keepReader,
  // Plain files come last.
  filesReader,
];

export async function readerOf(source: Source): Promise<Reader> {
  for (const reader of READERS) if (await reader.recognizes(source)) return reader;
  return filesReader;
}
