/**
 * Takes comments along with a move to another team. The job's folder lists only their ids and hashes, so that the source
 * keeps no text. Each step can be repeated.
 *
 *     copy ─► save ─► the record is deleted ─► erase        undo: restore ─► the copy is deleted ─► eraseCopies
 */
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import * as v from 'valibot';
import { createWriteId, writeKind } from '../../../p2p/write-id.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { CommentContent, CommentName } from '../../contract/collaboration/comments.ts';
import type { KeyName } from '../../contract/index.ts';
import { UNSIZED_KEYS } from '../../base/engine/groups.ts';
import { setUp } from '../../base/engine/internal-buckets.ts';
import { type Keys, openKeys } from '../../base/engine/keys.ts';
import { savedFile, type SavedFile } from '../../base/runtime/saved.ts';
import { COMMENTS_BUCKET } from '../../base/formats/internal-buckets.ts';
import { commentKey, commentTextsOf, decodeComment, hasComments } from '../../data/comments/format.ts';
import { joinValues } from '../../data/comments/thread-format.ts';
import {
  readCommentCopies,
  readThread,
  readThreads,
  type StoredComment,
  valuesOf,
} from '../../data/comments/threads.ts';
import { findRecord, Ids } from '../../data/ids/ids.ts';
import { hashOfParts, isLive } from '../../base/formats/versions.ts';
import type { JobFolder } from '../../base/runtime/job.ts';
import { DELETION, UndoJournal } from '../../data/undo/journal.ts';
import { mapLimit } from '../../shared/each-limit.ts';
import { t } from '../../shared/messages/teams.ts';
import { keyId } from '../../shared/same-key.ts';
import { SerialQueue } from '../../shared/serial-queue.ts';
import type { CopyTeam } from './ports.ts';

const THREAD = v.object({
  bucket: v.string(),
  key: v.string(),
  sourceIds: v.array(v.string()),
  targetId: v.string(),
  comments: v.array(v.object({ record: v.string(), id: v.string() })),
  /** The hashes of the texts and thread states that were moved. Jobs before format 4 have none. */
  texts: v.exactOptional(v.array(v.string())),
});
type Thread = v.InferOutput<typeof THREAD>;
type Side = Pick<CopyTeam, 'engine'> & { readonly access: Keys };

export class MovedComments {
  readonly #source: Side;
  readonly #target: Side;
  readonly #file: SavedFile<{ threads: Thread[] }>;
  readonly #threads = new Map<string, Thread>();
  readonly #saves = new SerialQueue();
  #changes = 0;
  #savedChanges = 0;

  private constructor(source: CopyTeam, target: CopyTeam, job: JobFolder) {
    this.#source = { ...source, access: openKeys(source.engine) };
    this.#target = { ...target, access: openKeys(target.engine) };
    this.#file = savedFile(job.files, join(job.folder, 'comments.json'), {
      schema: v.object({ threads: v.array(THREAD) }),
    });
  }

  static async open(source: CopyTeam, target: CopyTeam, job: JobFolder): Promise<MovedComments> {
    const moved = new MovedComments(source, target, job);
    const read = await moved.#file.read();
    if ('value' in read) for (const thread of read.value.threads) moved.#threads.set(keyId(thread), thread);
    else if (read.problem !== 'missing') throw new Error(`The list of comments in ${job.folder} is ${read.problem}.`);
    return moved;
  }

  /** @throws ApiError if the target cannot take the record's comments. */
  async copy(from: KeyName, to: KeyName): Promise<void> {
    const { engine } = this.#source;
    const target = this.#target;
    if (!hasComments(engine)) return;
    const sourceIds = [...((await new Ids(engine).identify(from))?.ids ?? [])];
    const comments = (await readThreads(engine, sourceIds)).comments.map(({ record, id }) => ({ record, id }));
    if (comments.length === 0) return;
    const ids = new Ids(target.engine);
    const targetId = await ids.findOrIssueId(to);
    if (targetId === null) throw new ApiError('CHANGED_MEANWHILE', t.phrase('changed'));
    await ids.pin(targetId, to);
    await setUp(target.engine, COMMENTS_BUCKET);
    const texts: string[] = [];
    for (const id of await withParts(engine, sourceIds, comments)) {
      const copies = await readCommentCopies(engine, sourceIds, id);
      texts.push(...hashesOfCopies(copies));
      await merge(target, { record: targetId, id }, copies);
    }
    this.#threads.set(keyId(from), { ...from, sourceIds, targetId, comments, texts });
    this.#changes += 1;
  }

  save(): Promise<void> {
    return this.#saves.run(async () => {
      const changes = this.#changes;
      if (changes > this.#savedChanges) await this.#file.write({ threads: [...this.#threads.values()] });
      this.#savedChanges = changes;
    });
  }

  async erase(name: KeyName): Promise<void> {
    const thread = this.#threads.get(keyId(name));
    if (thread === undefined) return;
    for (const id of await withParts(this.#source.engine, thread.sourceIds, thread.comments)) {
      const copies = await readCommentCopies(this.#source.engine, thread.sourceIds, id);
      // The comment may have been edited since it was copied.
      const hashes = hashesOfCopies(copies);
      if (!wasMoved(thread, hashes)) {
        thread.texts?.push(...hashes);
        this.#changes += 1;
        await this.save();
      }
      await merge(this.#target, { record: thread.targetId, id }, copies);
      await remove(this.#source, copies);
    }
  }

  /** Returns the comments that `erase` has deleted. Those that were added or edited in the target stay private. */
  async restore(): Promise<void> {
    const [source, target] = [this.#source.engine, this.#target.engine];
    for (const thread of this.#threads.values()) {
      const { sourceIds, targetId, comments } = thread;
      for (const id of await withParts(target, [targetId], comments)) {
        const copies = await readCommentCopies(target, [targetId], id);
        if (!wasMoved(thread, hashesOfCopies(copies))) continue;
        const here = await readCommentCopies(source, sourceIds, id);
        const name = comments.find((one) => one.id === id) ?? here[0]?.name ?? comments[0];
        if (name && here.every(({ read }) => read.siblings.every((sibling) => writeKind(sibling) === 'depart')))
          await merge(this.#source, { record: name.record, id }, copies);
      }
    }
  }

  /**
   * Lists the records that the import has created and that have new or edited comments in the target. An undo keeps
   * them, as it keeps edited records.
   */
  async commentedInTarget(imported: JobFolder): Promise<readonly KeyName[]> {
    const { engine } = this.#target;
    if (!hasComments(engine)) return [];
    const threads = new Map(
      [...this.#threads.values()].flatMap((one) => one.comments.map(({ id }) => [id, one] as const)),
    );
    const isAsMoved = (comment: CommentName & CommentContent): boolean => {
      const thread = threads.get(comment.id);
      return thread !== undefined && wasMoved(thread, hashesOf(comment));
    };
    const created: KeyName[] = [];
    for await (const entry of new UndoJournal(imported).entries())
      if (entry.kind === 'write' && entry.before.length === 0) created.push({ bucket: entry.bucket, key: entry.key });
    const isCommented = await mapLimit(
      created,
      UNSIZED_KEYS,
      async (name) => !(await readThread(engine, name)).comments.every(isAsMoved),
    );
    return created.filter((_, at) => isCommented[at] === true);
  }

  /** A record that the undo has left in the target keeps its comments. */
  async eraseCopies(): Promise<void> {
    const { engine } = this.#target;
    for (const { targetId, comments } of this.#threads.values())
      if ((await findRecord(engine, targetId)).state === 'deleted')
        for (const id of await withParts(engine, [targetId], comments))
          await remove(this.#target, await readCommentCopies(engine, [targetId], id));
  }
}

function hashesOf(comment: CommentContent): readonly string[] {
  return commentTextsOf(comment).map((text) => hashOfParts(text));
}

/** The hashes of a comment's texts, or the hash of a link or state. */
function hashesOfCopies(copies: readonly StoredComment[]): readonly string[] {
  const comment = decodeComment(valuesOf(copies));
  if (comment !== undefined) return hashesOf(comment);
  const part = copies[0] && joinValues(commentKey(copies[0].name), valuesOf(copies));
  return part === undefined ? [] : [hashOfParts(Buffer.from(part).toString())];
}

/** Whether the source has had each of these texts. */
function wasMoved({ texts }: Thread, hashes: readonly string[]): boolean {
  return texts === undefined || hashes.every((hash) => texts.includes(hash));
}

/** The ids of the comments, preceded by those of their states and links. */
async function withParts(
  engine: Side['engine'],
  records: readonly string[],
  comments: readonly CommentName[],
): Promise<readonly string[]> {
  const ids = comments.map(({ id }) => id);
  return [...(await readThreads(engine, records)).partsOf(ids), ...ids];
}

/** Joins the other team's copies of a comment, link or state with the one that this team may have. */
async function merge({ engine, access }: Side, name: CommentName, copies: readonly StoredComment[]): Promise<void> {
  const own = await readCommentCopies(engine, [name.record], name.id);
  const [before, value] = [own, [...own, ...copies]].map((some) => joinValues(commentKey(name), valuesOf(some)));
  if (value === undefined || (before !== undefined && Buffer.compare(before, value) === 0)) return;
  const put = { bucket: COMMENTS_BUCKET, key: commentKey(name), value, contentType: 'application/json' };
  await access.write({ ...put, ...(own[0] && { context: own[0].read.context }) });
}

async function remove({ access }: Side, copies: readonly StoredComment[]): Promise<void> {
  for (const { name, read } of copies) {
    const deletion = { ...DELETION, context: read.context, writeId: createWriteId('depart', randomUUID()) };
    if (read.siblings.some(isLive)) await access.write({ bucket: COMMENTS_BUCKET, key: commentKey(name), ...deletion });
  }
}
