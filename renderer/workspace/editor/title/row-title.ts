import { languageOf } from '../../../../main/shared/content-type.ts';
import { shapeOf } from '../../../content/forms/shape.ts';
import type { Entry } from '../entry/entry.svelte.ts';

/** Whether the slashes in the key belong to the title. A table shows the whole key, and so does the row's page. */
export function hasPathInTitle(entry: Entry): boolean {
  return (
    entry.key.includes('/') && languageOf(entry.contentType) === 'json' && shapeOf(entry.savedText).form === 'record'
  );
}
