/** Reads any folder or archive, such as an Obsidian vault: paths become keys, and bytes stay as they are. */
import { typeOfName } from '../../formats/name-type.ts';
import type { Reader } from '../reader.ts';

export const filesReader: Reader = {
  app: 'files',
  recognizes: () => true,
  async *read({ files }) {
    for (const file of files) {
      const contentType = typeOfName(file.path, undefined) ?? 'application/octet-stream';
      yield await Promise.resolve({ kind: 'value', key: file.path, contentType, content: file } as const);
    }
  },
};
