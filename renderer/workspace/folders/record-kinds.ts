/**
 * Determines the kinds of records. The content type is enough, except that checklists are recognized by their summary.
 */
import type { Api, KeyName } from '../../../main/contract/index.ts';
import { recordKindOf, type RecordKind } from '../../../main/shared/content-type.ts';
import { keyId } from '../../../main/shared/same-key.ts';

export interface Typed extends KeyName {
  readonly contentType: string;
}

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
      const { summaries } = await client.summaries({ bucket, keys }).catch(() => ({ summaries: [] }));
      return summaries.filter(({ isChecklist }) => isChecklist === true).map(({ key }) => keyId({ bucket, key }));
    }),
  );
  const checklists = new Set(lists.flat());
  return pages.map(({ bucket, key, contentType }) => recordKindOf(contentType, checklists.has(keyId({ bucket, key }))));
}
