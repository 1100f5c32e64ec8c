/**
 * One working copy, and the rules by which its saves become versions.
 *
 *     stamp differs ─► quiet for SETTLE_MS ─► read ─► stamp still the same ─► journal ─► write ─► journal
 */
import { createHash } from 'node:crypto';
import { basename, join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { VALUE_BYTES_MAX } from '../../../p2p/bounds.ts';
import { EMPTY_CONTEXT } from '../../../p2p/index.ts';
import { createWriteId } from '../../../p2p/write-id.ts';
import { ApiError, fromDiskError } from '../../contract/api-error.ts';
import type { ErrorCode, WorkingCopy } from '../../contract/index.ts';
import { checkFileSize } from '../../data/files/uploads.ts';
import { hashOfParts } from '../../base/formats/versions.ts';
import { unusedKey } from '../../data/moves/index.ts';
import { t } from '../../shared/messages/editing.ts';
import { hasCode } from '../../shared/reads.ts';
import { isSameKey } from '../../shared/same-key.ts';
import { type Backoff, backoff } from '../../base/runtime/clock.ts';
import { messageOf } from '../../shared/message-of.ts';
import { lockNamesOf } from '../../base/disk/lock-names.ts';
import { isLocked } from '../../base/disk/program-files.ts';
import { observe, checkSaveSettled, type Observed } from '../../base/disk/saves.ts';
import type { CopyRecord } from './journal.ts';
import {
  streamHashedChunks,
  hashOfFile,
  isMissing,
  isTruncatedZip,
  readFileState,
  type FileState,
} from '../../base/disk/local-file.ts';
import type { EditingPorts, EditingTeam } from './ports.ts';
import { contextOfWrite, hashOfValue, hasReturned, resolveSaveTarget, type Target } from './target.ts';

/** A copy without a lock file counts as possibly open for this long after its last use. */
export const MAYBE_OPEN_MS = 60 * 60_000;
const BACKOFF: Backoff = { firstMs: 5_000, maxMs: 5 * 60_000 };
/** A write that fails with one of these codes was not stored, and repeating it would not help. */
const REFUSED: readonly ErrorCode[] = ['BAD_REQUEST', 'NOT_FOUND', 'VALUE_TOO_LARGE'];

export interface CopyPorts extends EditingPorts {
  readonly folder: string;
  /** The copy that was opened. The folder's other files were saved from it. */
  readonly opened: () => Copy | undefined;
  /** Writes the folder's journal. */
  readonly persist: () => Promise<void>;
}

export class Copy {
  readonly path: string;
  readonly #ports: CopyPorts;
  #record: CopyRecord;
  /** The file's state while it differs from the stored one, and since when it has been so. */
  #change: Observed<FileState> | undefined;
  #failure: { readonly error: ApiError; readonly count: number; readonly retryMs: number } | undefined;
  #exists = true;

  constructor(ports: CopyPorts, record: CopyRecord) {
    this.#ports = ports;
    this.#record = record;
    this.path = join(ports.folder, record.file);
  }

  get record(): CopyRecord {
    return this.#record;
  }

  get exists(): boolean {
    return this.#exists;
  }

  get isStored(): boolean {
    return this.#change === undefined && this.#record.pending === undefined;
  }

  get info(): WorkingCopy {
    const { name, saves } = this.#record;
    const facts = { ...name, path: this.path, open: this.#open, saves };
    if (this.isStored || this.#failure === undefined) return { ...facts, state: this.isStored ? 'stored' : 'saving' };
    const { code, message, phrase } = this.#failure.error;
    return { ...facts, state: 'failed', error: { code, message, ...(phrase && { phrase }) } };
  }

  get #open(): WorkingCopy['open'] {
    const { isDone, lock, usedAt } = this.#record;
    if (isDone || lock === 'released') return 'no';
    if (lock === 'held') return 'yes';
    return this.#ports.clock.wallMs() - usedAt < MAYBE_OPEN_MS ? 'maybe' : 'no';
  }

  /** Whether the copy was opened from this value or has saved it last. A pending write may have been stored. */
  continues(value: Uint8Array): boolean {
    const { base, pending } = this.#record;
    return hashOfValue(value) === base || (pending !== undefined && Buffer.from(pending.value, 'base64').equals(value));
  }

  /** Records that the user opens the copy again. */
  reopen(): Promise<void> {
    const lock = this.#record.lock === 'held' ? 'held' : 'none';
    return this.#note({ lock, isDone: false, isWithheld: false, usedAt: this.#ports.clock.wallMs() });
  }

  markDone(): Promise<void> {
    return this.#note({ isDone: true });
  }

  /** Lets the next `store` repeat a failed save without waiting. */
  resetBackoff(): void {
    this.#failure &&= { ...this.#failure, count: 0, retryMs: -Infinity };
  }

  /** Checks for a change without reading the file. A missing file is no change, because many saves begin that way. */
  async refresh(): Promise<void> {
    const state = await readFileState(this.path);
    this.#exists = state !== undefined;
    if (state === undefined || state.stamp === this.#record.stored.stamp) this.#change = undefined;
    else {
      if (state.stamp !== this.#change?.stamp) this.#failure = undefined;
      this.#change = observe(this.#change, state, this.#ports.clock.nowMs());
    }
  }

  /** @param names The entries of the copy's folder. */
  async refreshLock(names: readonly string[]): Promise<void> {
    const isHeld = lockNamesOf(this.#record.file, names).some((lock) => names.includes(lock));
    if (isHeld === (this.#record.lock === 'held')) return;
    await this.#note({
      usedAt: this.#ports.clock.wallMs(),
      ...(isHeld ? { lock: 'held', isDone: false } : { lock: 'released' }),
    });
  }

  /** Compares the bytes, for callers that are about to delete the copy. */
  async isUnchanged(): Promise<boolean> {
    await this.refresh();
    if (!this.isStored) return false;
    return !this.#exists || (await hashOfFile(this.path, this.#ports.signal)) === this.#record.stored.hash;
  }

  hasReturned(): Promise<boolean> {
    return hasReturned(this.#team().moves, this.#record).catch(() => false);
  }

  /** Updates the copy's key if the file was moved, and records a move to another team. */
  async follow(): Promise<void> {
    const team = this.#ports.team();
    if (team === undefined || this.#record.isWithheld === true || this.#record.base === '') return;
    if (this.#record.hasDeparted === true) {
      if (!(await this.hasReturned())) return;
      await this.#note({ hasDeparted: false });
    }
    const target = await resolveSaveTarget(team.moves, this.#record).catch(() => undefined);
    if (target === 'departed') return this.#note({ hasDeparted: true });
    if (target === undefined || !this.isStored || isSameKey(target.name, this.#record.name)) return;
    const { name, context, seen } = target;
    await this.#note({ name, context, seen });
  }

  /** Stores the change that `refresh` found, if it has settled. A failure is reported in `info`. */
  async store(): Promise<void> {
    const failure = this.#failure;
    if (this.isStored || (failure !== undefined && this.#ports.clock.nowMs() < failure.retryMs)) return;
    try {
      await this.#commit();
      await this.#storeChange();
      this.#failure = undefined;
    } catch (error) {
      if (this.#ports.signal.aborted) return;
      const stamp = this.#change?.stamp;
      await this.refresh();
      // A read fails if the program replaces the file meanwhile.
      if (this.#change?.stamp !== stamp) return;
      if (failure === undefined) this.#ports.log('warn', 'A saved file could not be stored.', { err: error });
      const count = (failure?.count ?? 0) + 1;
      this.#failure = { error: toApiError(error), count, retryMs: this.#ports.clock.nowMs() + backoff(BACKOFF, count) };
    }
  }

  async #storeChange(): Promise<void> {
    const change = this.#change;
    if (change === undefined || !(await this.#hasSettled(change))) return;
    const { stored, base } = this.#record;
    const { stamp, size } = change;
    const isSame = size === stored.size && (await hashOfFile(this.path, this.#ports.signal)) === stored.hash;
    if (isSame) {
      if (await this.#isStill(change)) await this.#note({ stored: { ...stored, stamp } });
      return this.refresh();
    }
    checkFileSize(size);
    const { moves } = this.#team();
    await this.#requireInTeam();
    const found =
      base === ''
        ? { name: await unusedKey(moves, this.#record.name), context: '', seen: EMPTY_CONTEXT, past: EMPTY_CONTEXT }
        : await resolveSaveTarget(moves, this.#record);
    if (found === 'departed') throw departed();
    const { past, ...target } = found;
    const { value, contentType, hash } = await this.#read(target, change);
    if (!(await this.#isStill(change))) return;
    const pending = { content: { hash, size, stamp }, value: value.toString('base64'), contentType, past };
    this.#record = { ...this.#record, ...target, pending };
    await this.#commit();
  }

  async #hasSettled({ sinceMs, size, isFile }: Observed<FileState>): Promise<boolean> {
    const save = { sinceMs, isEmptied: !isFile || size === 0, isTruncated: () => isTruncatedZip(this.path, size) };
    const settling = await checkSaveSettled(save, this.#ports.clock.nowMs(), 'workingCopy');
    if (!settling.isSettled) return false;
    if (!isFile || settling.isTruncated)
      throw new ApiError('BAD_REQUEST', t.phrase(isFile ? 'incomplete' : 'notAFile'));
    return true;
  }

  /** Returns the value to write. The parts of a large file are stored meanwhile, and stay invisible without it. */
  async #read({ name }: Pick<Target, 'name'>, { size, stamp }: FileState) {
    const { contentType } = this.#record;
    const hash = createHash('sha256');
    const chunks = streamHashedChunks(this.path, hash, this.#ports.signal);
    const uploadId = hashOfParts(this.path, stamp);
    const stored =
      size <= VALUE_BYTES_MAX
        ? { value: await buffer(chunks), contentType }
        : await this.#team().files.uploads.store({ ...name, contentType, size, uploadId, w: 'any' }, chunks);
    return { ...stored, hash: hash.digest('hex') };
  }

  async #isStill({ stamp }: FileState): Promise<boolean> {
    await this.refresh();
    return this.#change?.stamp === stamp;
  }

  /** Journals and performs the pending write. Its id follows from the journal, so repeating it adds no version. */
  async #commit(): Promise<void> {
    const { pending, name, file, saves, context, seen } = this.#record;
    if (pending === undefined) return;
    const { moves } = this.#team();
    const { content, contentType, past } = pending;
    const value = Buffer.from(pending.value, 'base64');
    const writeId = createWriteId(
      'workingCopy',
      hashOfParts(basename(this.#ports.folder), file, String(saves), context, value),
    );
    await this.#requireInTeam();
    await this.#ports.persist();
    const written = await moves
      .write({ ...name, value, contentType, context, past, writeId })
      .catch(async (error: unknown) => {
        if (REFUSED.some((code) => hasCode(error, code))) await this.#note({ pending: undefined });
        throw error;
      });
    await this.#note({
      pending: undefined,
      context: written,
      seen: seen.upper.size > 0 ? seen : await contextOfWrite(moves, this.#record, writeId),
      base: hashOfValue(value),
      stored: content,
      saves: saves + 1,
      usedAt: this.#ports.clock.wallMs(),
      isDone: false,
    });
    await this.refresh();
  }

  /** A file that is saved under a new name has the content of the opened one, and leaves the team with it. */
  async #requireInTeam(): Promise<void> {
    const source = this.#record.base === '' ? this.#ports.opened() : this;
    await source?.follow();
    if (source?.record.hasDeparted !== true) return;
    await source.#note({ isWithheld: true });
    throw departed();
  }

  /** Changes the record. If the journal cannot be written, its earlier state still leads to the same versions. */
  async #note(change: Partial<CopyRecord>): Promise<void> {
    this.#record = { ...this.#record, ...change };
    await this.#ports
      .persist()
      .catch((error: unknown) =>
        this.#ports.log('warn', 'The journal of a working copy was not written.', { err: error }),
      );
  }

  #team(): EditingTeam {
    const team = this.#ports.team();
    if (team === undefined) throw new ApiError('NO_TEAM', t.phrase('otherTeam'));
    return team;
  }
}

function departed(): ApiError {
  return new ApiError('NOT_FOUND', t.phrase('departed'));
}

function toApiError(thrown: unknown): ApiError {
  const error = fromDiskError(thrown);
  if (error instanceof ApiError) return error;
  if (isLocked(error)) return new ApiError('INTERNAL', t.phrase('locked'));
  return new ApiError(
    isMissing(error) ? 'NOT_FOUND' : 'INTERNAL',
    t.phrase('unreadable', { reason: messageOf(error) }),
  );
}
