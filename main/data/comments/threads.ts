/** Reads comments from this device's copy. */
import type { ReadOutcome } from '../../../p2p/index.ts';
import type { CommentName, CommentThread, RecordComment } from '../../contract/collaboration/comments.ts';
import type { KeyName } from '../../contract/index.ts';
import { inBatches } from '../../base/engine/batches.ts';
import { listPages, readKeysInGroups } from '../../base/engine/every-key.ts';
import { type LocalPolicyName, readLocal } from '../../base/engine/keys.ts';
import type { KeyEngine } from '../../base/engine/steps.ts';
import { COMMENTS_BUCKET } from '../../base/formats/internal-buckets.ts';
import { Ids } from '../ids/ids.ts';
import type { ListRead } from '../ids/registry.ts';
import { commentKey, decodeComment, hasComments, parseCommentKey } from './format.ts';

export async function readThread(engine: KeyEngine, name: KeyName, options?: ListRead): Promise<CommentThread> {
  const { origins = [], ids = [] } = (await new Ids(engine).identify(name, options)) ?? {};
  return { found: origins.length > 0, origins, comments: await commentsUnder(engine, ids) };
}

/** The comments under the ids of one record, oldest first. A retry on another device may store one under two ids. */
export async function commentsUnder(engine: KeyEngine, records: readonly string[]): Promise<readonly RecordComment[]> {
  if (!hasComments(engine)) return [];
  const keys: string[] = [];
  for (const record of records.toSorted())
    for await (const { entries } of listPages(engine, { bucket: COMMENTS_BUCKET, prefix: `${record}/`, isHere: true }))
      keys.push(...entries.map(({ key }) => key));
  const batched = inBatches(engine);
  const byId = new Map<string, StoredComment[]>();
  for await (const { key, found } of readKeysInGroups(keys, (one) => readKey(batched, one))) {
    const name = parseCommentKey(key);
    if (name !== undefined) byId.set(name.id, [...(byId.get(name.id) ?? []), { name, read: found }]);
  }
  return [...byId.values()]
    .flatMap((copies) => commentOf(copies) ?? [])
    .sort((a, b) => (a.at + a.id < b.at + b.id ? -1 : 1));
}

export interface StoredComment {
  readonly name: CommentName;
  readonly read: ReadOutcome;
}

/** The keys that hold or have held one comment, among those under these record ids. */
export async function readCommentCopies(
  engine: KeyEngine,
  records: readonly string[],
  id: string,
  policy?: LocalPolicyName,
): Promise<StoredComment[]> {
  const names = hasComments(engine) ? records.toSorted().map((record) => ({ record, id })) : [];
  const all = await Promise.all(
    names.map(async (name) => ({ name, read: await readKey(engine, commentKey(name), policy) })),
  );
  return all.filter(({ read }) => read.siblings.length > 0);
}

export function commentOf(copies: readonly StoredComment[]): RecordComment | undefined {
  const [first] = copies;
  const content = decodeComment(copies.flatMap(({ read }) => read.siblings.map(({ value }) => value)));
  return first && content && { ...first.name, ...content };
}

function readKey(engine: KeyEngine, key: string, policy: LocalPolicyName = 'local'): Promise<ReadOutcome> {
  return readLocal(engine, { bucket: COMMENTS_BUCKET, key, policy });
}
