/**
 * Determines the kinds of records. The content type is enough, except that checklists are recognized by their summary.
 */
import type { Api, KeyName } from '../../../main/contract/index.ts';
import { recordKindOf, type RecordKind } from '../../../main/shared/content-type.ts';
import { keyId } from '../../../main/shared/same-key.ts';

export interface Typed extends KeyName {
  readonly contentType: string;
}

/** The most keys that one `summaries` call accepts. */
export const KEYS_PER_CALL = 64;

/** Returns the kinds in the order of `pages`. */
export async function fetchRecordKinds(
  client: Pick<Api, 'summaries'>,
  pages: readonly Typed[],
): Promise<readonly RecordKind[]> {
  const unsure = pages.filter(({ contentType }) => recordKindOf(contentType) === 'Record');
  const buckets = [...new Set(unsure.map(({ bucket }) => bucket))];
  const lists = await Promise.all(
    buckets.map(async (bucket) => {
      const keys = unsure.filter((page) => page.bucket === bucket).map(({ key }) => key);
      const ids: string[] = [];
      for (let start = 0; start < keys.length; start += KEYS_PER_CALL) {
        const { summaries } = await client
          .summaries({ bucket, keys: keys.slice(start, start + KEYS_PER_CALL) })
          .catch(() => ({ summaries: [] }));
        for (const { key, isChecklist } of summaries) if (isChecklist === true) ids.push(keyId({ bucket, key }));
      }
      return ids;
    }),
  );
  const checklists = new Set(lists.flat());
  return pages.map(({ bucket, key, contentType }) => recordKindOf(contentType, checklists.has(keyId({ bucket, key }))));
}
