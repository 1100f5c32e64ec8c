/**
 * Finds the bucket that a title means. A new folder whose title was used before gets the first unused generation:
 * `Stock`, `Stock~2`, `Stock~3`. The choice depends only on replicated state, so devices that create the folder apart
 * choose the same bucket.
 */
import type { FoundFolder, KeyName } from '../../contract/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { listPages } from '../../base/engine/every-key.ts';
import { execute } from '../../base/engine/outcomes.ts';
import { bucketsCalled, titleOfBucket } from '../../shared/folder-titles.ts';
import { readSchema } from '../columns/schemas.ts';
import { UNKNOWN_BUCKETS } from '../index-queries/index-queries.ts';
import { MADE_NAME_BYTES_MAX, madeFolders, removedFolders } from './made-folders.ts';
import { listTitles } from './titles.ts';

export interface FindPorts {
  readonly folderMoves: { readonly routes: { readonly rules: readonly { readonly from: KeyName }[] } };
}

/** @param notHeldWhole The known buckets that may have all their keys on other devices. Only they cause `partial`. */
export async function findFolder(
  engine: Engine,
  { folderMoves }: FindPorts,
  title: string,
  notHeldWhole: readonly string[] = [],
): Promise<FoundFolder> {
  const [folders, { buckets, configured, partial }] = await Promise.all([
    listTitles(engine),
    execute(engine, { kind: 'buckets' }, 'buckets'),
  ]);
  const made = madeFolders(engine);
  const existing: string[] = [];
  const titled = bucketsCalled(folders, title).filter((one) => titleOfBucket(folders, one) === title);
  for (const bucket of titled)
    if (made.includes(bucket) || (buckets.includes(bucket) && (await mayHaveKeys(engine, bucket))))
      existing.push(bucket);
  const isBucketName = buckets.includes(title) || [...configured, ...folders].some(({ bucket }) => bucket === title);
  const mayBeUnseen = (bucket: string): boolean =>
    !made.includes(bucket) &&
    !buckets.includes(bucket) &&
    notHeldWhole.some((one) => one === bucket || one === UNKNOWN_BUCKETS);
  const gaps = partial.length > 0 && titled.some(mayBeUnseen) ? { partial } : {};
  if (existing.length > 0) return { existing, bucket: existing[0] ?? title, isBucketName, ...gaps };

  const used = new Set([
    ...buckets,
    ...made,
    ...removedFolders(engine),
    ...folderMoves.routes.rules.flatMap(({ from }) => (from.key === '' ? from.bucket : [])),
    ...folders.filter((folder) => folder.title !== title).map(({ bucket }) => bucket),
    // A bucket of this name would capture the links that use the title for another folder.
    ...folders.flatMap((folder) => [folder.title, ...folder.formerTitles]),
  ]);
  let bucket = title;
  for (let generation = 2; used.has(bucket) || (await hasLeftoverColumns(engine, bucket)); generation += 1)
    bucket = withGeneration(title, generation);
  return { existing, bucket, isBucketName, ...gaps };
}

async function mayHaveKeys(engine: Engine, bucket: string): Promise<boolean> {
  // A page of deleted keys has no entries.
  for await (const { entries, partial } of listPages(engine, { bucket, prefix: '' }))
    if (entries.length + partial.length > 0) return true;
  return false;
}

/** Columns outlast a folder's tombstones. In a program's bucket, they may have been declared before the first write. */
async function hasLeftoverColumns(engine: Engine, bucket: string): Promise<boolean> {
  return engine.bucketSettings(bucket).merging === 'auto' && (await readSchema(engine, bucket)).columns.length > 0;
}

/** Shortens the title if the name would be too long. */
function withGeneration(title: string, generation: number): string {
  const suffix = `~${generation}`;
  const { read } = new TextEncoder().encodeInto(title, new Uint8Array(MADE_NAME_BYTES_MAX - suffix.length));
  return title.slice(0, read) + suffix;
}
