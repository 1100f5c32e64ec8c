/** Reads any folder or archive, such as an Obsidian vault: paths become keys, and bytes stay as they are. */
import { impliedType } from '../../exports/manifest.ts';
import type { Item, Reader, SourceFile } from '../reader.ts';
import { leftOut } from './app-notes.ts';
import { peekSourceText } from './notes.ts';

const HEAD_BYTES = 1024 ** 2;

export const filesReader: Reader = {
  app: 'files',
  recognizes: () => true,
  async *read({ files }) {
    yield* files.map(itemOf);
    const [only] = files;
    if (only !== undefined && files.length === 1 && (await holdsLists(only))) yield leftOut(only.path, 'format');
  },
};

export function itemOf(file: SourceFile): Item {
  return { kind: 'value', key: file.path, contentType: impliedType(file.path), content: file };
}

/** Whether a JSON file has a list of objects, as the export of an app does. They do not become records. */
async function holdsLists(file: SourceFile): Promise<boolean> {
  return /\.json$/i.test(file.path) && /\[\s*\{\s*"/.test(await peekSourceText(file, HEAD_BYTES));
}
