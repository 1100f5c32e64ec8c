/** Reads any folder or archive, such as an Obsidian vault: paths become keys, and bytes stay as they are. */
import { typeOfName } from '../../formats/name-type.ts';
import { DEFAULT_CONTENT_TYPE } from '../../formats/values.ts';
import type { Item, Reader, SourceFile } from '../reader.ts';
import { streamed } from '../sources/entry.ts';

export const filesReader: Reader = {
  app: 'files',
  recognizes: () => true,
  read: ({ files }) => streamed(files.map(itemOf)),
};

function itemOf(file: SourceFile): Item {
  const contentType = typeOfName(file.path.replace(/\.markdown$/i, '.md'), undefined) ?? DEFAULT_CONTENT_TYPE;
  return { kind: 'value', key: file.path, contentType, content: file };
}
