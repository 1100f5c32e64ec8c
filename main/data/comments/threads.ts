/** Reads comments from this device's copy. */
import type { ReadOutcome } from '../../../p2p/index.ts';
import type {
  CommentName,
  CommentThread,
  RecordComment,
  Resolver,
  ThreadComment,
} from '../../contract/collaboration/comments.ts';
import type { KeyName } from '../../contract/index.ts';
import { inBatches } from '../../base/engine/batches.ts';
import { listPages, readKeysInGroups } from '../../base/engine/every-key.ts';
import { type LocalPolicyName, readLocal } from '../../base/engine/keys.ts';
import type { KeyEngine } from '../../base/engine/steps.ts';
import { COMMENTS_BUCKET } from '../../base/formats/internal-buckets.ts';
import { Ids } from '../ids/ids.ts';
import type { ListRead } from '../ids/registry.ts';
import { commentKey, decodeComment, hasComments } from './format.ts';
import { decodeLink, decodeState, linkId, parseThreadKey, stateId } from './thread-format.ts';

export async function readThread(engine: KeyEngine, name: KeyName, options?: ListRead): Promise<CommentThread> {
  const { origins = [], ids = [] } = (await new Ids(engine).identify(name, options)) ?? {};
  return { found: origins.length > 0, origins, comments: (await readThreads(engine, ids)).comments };
}

/** The comments, links and states under the ids of one record. A retry on another device may store one under two ids. */
export async function readThreads(engine: KeyEngine, records: readonly string[]): Promise<Threads> {
  const keys: string[] = [];
  for (const record of hasComments(engine) ? records.toSorted() : [])
    for await (const { entries } of listPages(engine, { bucket: COMMENTS_BUCKET, prefix: `${record}/`, isHere: true }))
      keys.push(...entries.map(({ key }) => key));
  const batched = inBatches(engine);
  const byId = new Map<string, StoredComment[]>();
  for await (const { key, found } of readKeysInGroups(keys, (listed) => readKey(batched, listed))) {
    const { record, id } = parseThreadKey(key) ?? {};
    if (record !== undefined && id !== undefined) byId.getOrInsert(id, []).push({ name: { record, id }, read: found });
  }
  return new Threads(byId);
}

/** Reads only a comment, the first comment of its thread, the links between them, and the thread's state. */
export async function readPathToFirst(engine: KeyEngine, records: readonly string[], id: string): Promise<Threads> {
  const byId = new Map<string, readonly StoredComment[]>();
  const read = async (part: string): Promise<readonly StoredComment[]> => {
    const copies = await readCommentCopies(engine, records, part, 'local-unfetched');
    if (copies.length > 0) byId.set(part, copies);
    return copies;
  };
  const path = new Set([id]);
  // The loop also visits the ids that it adds, each once.
  for (const step of path) path.add(decodeLink(valuesOf(await read(linkId(step)))) ?? step);
  const first = [...path].at(-1) ?? id;
  await Promise.all([...new Set([id, first]), stateId(first)].map(read));
  return new Threads(byId);
}

export class Threads {
  /** Oldest first. */
  readonly comments: readonly ThreadComment[];
  readonly #byId: ReadonlyMap<string, readonly StoredComment[]>;

  constructor(byId: ReadonlyMap<string, readonly StoredComment[]>) {
    this.#byId = byId;
    const comments = [...byId.values()]
      .flatMap((copies) => commentOf(copies) ?? [])
      .sort((a, b) => (a.at + a.id < b.at + b.id ? -1 : 1));
    const threads = Map.groupBy(comments, ({ id }) => this.firstOf(id));
    const resolvers = new Map([...threads].map(([first, thread]) => [first, this.#resolverOf(first, thread)]));
    this.comments = comments.map((comment) => {
      const first = this.firstOf(comment.id);
      const resolved = resolvers.get(first);
      return { ...comment, ...(first !== comment.id && { replyTo: first }), ...(resolved && { resolved }) };
    });
  }

  /** The comments of the thread that the comment begins or replies to, also if it was deleted. */
  threadOf(id: string): readonly ThreadComment[] {
    const first = this.firstOf(id);
    return this.comments.filter((comment) => (comment.replyTo ?? comment.id) === first);
  }

  /** A link may lead to another reply, if its author had that reply but not yet its link. */
  firstOf(id: string): string {
    const path = new Set([id]);
    // The loop also visits the ids that it adds, each once.
    for (const step of path) path.add(decodeLink(this.#valuesOf(linkId(step))) ?? step);
    return [...path].at(-1) ?? id;
  }

  /** The ids of the stored states and links of these comments. The states come first, since links lead to them. */
  partsOf(ids: readonly string[]): readonly string[] {
    const states = new Set(ids.map((id) => stateId(this.firstOf(id))));
    return [...states, ...ids.map(linkId)].filter((part) => this.#byId.has(part));
  }

  #resolverOf(first: string, thread: readonly RecordComment[]): Resolver | undefined {
    const { resolved } = decodeState(this.#valuesOf(stateId(first))) ?? {};
    const seen = new Set([first, ...(resolved?.seen ?? [])]);
    return resolved && thread.every(({ id }) => seen.has(id)) ? { by: resolved.by, at: resolved.at } : undefined;
  }

  #valuesOf(id: string): readonly (Uint8Array | undefined)[] {
    return valuesOf(this.#byId.get(id) ?? []);
  }
}

export interface StoredComment {
  readonly name: CommentName;
  readonly read: ReadOutcome;
}

/** The keys that hold or have held one comment, link or state, among those under these record ids. */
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
  const content = decodeComment(valuesOf(copies));
  return first && content && { ...first.name, ...content };
}

export function valuesOf(copies: readonly StoredComment[]): readonly (Uint8Array | undefined)[] {
  return copies.flatMap(({ read }) => read.siblings.map(({ value }) => value));
}

function readKey(engine: KeyEngine, key: string, policy: LocalPolicyName = 'local'): Promise<ReadOutcome> {
  return readLocal(engine, { bucket: COMMENTS_BUCKET, key, policy });
}
