/** Reads any folder or archive, such as an Obsidian vault: paths become keys, and bytes stay as they are. */
import { impliedType } from '../../exports/manifest.ts';
import type { Item, Reader, SourceFile } from '../reader.ts';
import { streamed } from '../sources/entry.ts';

export const filesReader: Reader = {
  app: 'files',
  recognizes: () => true,
  read: ({ files }) => streamed(files.map(itemOf)),
};

function itemOf(file: SourceFile): Item {
  return { kind: 'value', key: file.path, contentType: impliedType(file.path), content: file };
}
