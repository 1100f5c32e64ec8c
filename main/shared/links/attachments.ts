/** Finds the keys that a note or record links to, and tells files from notes. */
import type { KeyName, Sibling } from '../../contract/index.ts';
import { languageOf } from '../content-type.ts';

export { isFile } from '../content-type.ts';

type Version = Pick<Sibling, 'value' | 'encoding' | 'contentType' | 'text' | 'file'>;

/** Returns every key that the versions link to. The parsers are loaded on first use. */
export async function linksIn(versions: readonly Version[], name: KeyName): Promise<readonly KeyName[]> {
  const [{ linkedNames }, { namesInRecord }] = await Promise.all([
    import('./relink.ts'),
    import('./record-pictures.ts'),
  ]);
  return versions.flatMap(({ value, encoding, contentType, text, file }) => {
    const source = text?.value ?? (encoding === 'utf8' ? value : null);
    const language = languageOf(contentType);
    if (source === null || file !== undefined || language === 'text') return [];
    return language === 'json' ? namesInRecord(source, name) : linkedNames(source, name);
  });
}
