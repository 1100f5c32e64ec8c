/**
 * Determines the kinds of records. The content type is enough, except that checklists are recognized by their summary.
 */
import type { Api, KeyName } from '../../../main/contract/index.ts';
import { thingOf, type Thing } from '../../../main/shared/content-type.ts';

export interface Typed extends KeyName {
  readonly contentType: string;
}

/** Returns the kinds in the order of `pages`. */
export async function thingsOf(client: Pick<Api, 'summaries'>, pages: readonly Typed[]): Promise<readonly Thing[]> {
  const unsure = pages.filter(({ contentType }) => thingOf(contentType) === 'Record');
  const buckets = [...new Set(unsure.map(({ bucket }) => bucket))];
  const lists = await Promise.all(
    buckets.map(async (bucket) => {
      const keys = unsure.filter((page) => page.bucket === bucket).map(({ key }) => key);
      const { summaries } = await client.summaries({ bucket, keys }).catch(() => ({ summaries: [] }));
      return summaries
        .filter(({ isChecklist }) => isChecklist === true)
        .map(({ key }) => JSON.stringify([bucket, key]));
    }),
  );
  const checklists = new Set(lists.flat());
  return pages.map(({ bucket, key, contentType }) =>
    thingOf(contentType, checklists.has(JSON.stringify([bucket, key]))),
  );
}
