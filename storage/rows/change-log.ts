/**
 * Implements the `ChangeLog` port (main/data/changes/README.md). Its rows are written in the store's batches.
 */
import { createHash } from 'node:crypto';
import { isInternalBucket } from '../../p2p/buckets.ts';
import type { ChangeLog, ChangesQuery, LoggedChange, LoggedChanges } from '../../p2p/ports.ts';
import { changeKey, changeLogRange, sequenceOf, startAfter } from '../base/keyspace.ts';
import {
  cursorEncoder,
  decodeCursor,
  CURSOR_NONCE_BYTES,
  type Position,
  SALT_BYTES,
  CURSOR_SECRET_BYTES,
} from './change-cursor.ts';
import {
  type ChangeRow,
  decodeRow,
  LogDraft,
  type LogRows,
  type LogState,
  type LogStep,
  LOG_START_MARKER,
  type Name,
  CHANGE_SLICE_ROWS,
  STATE_KEY,
} from './change-rows.ts';

/** Rows per step of `eraseDropped`. Each name costs a seek, during which writes wait. */
const ERASED_ROWS = 256;

interface LogInit {
  readonly rows: LogRows;
  /** A log that was started under another epoch may lack changes, and counts as off. */
  readonly epoch: string;
  readonly bootNonce: string;
  readonly wallMs: () => number;
  readonly randomBytes: (length: number) => Buffer;
}

export class StoredChangeLog implements ChangeLog {
  /** Passes a step to `draft` in the order of the store's commits. The store sets it. */
  commit: (step: LogStep) => Promise<void> = () => Promise.reject(new Error('the store is not open'));
  readonly #init: LogInit;
  readonly #nonce: Buffer;
  readonly #handlers = new Set<() => void>();
  /** Covers only durable rows. */
  #state: LogState | undefined;
  #isSwept = false;
  #maintenance: Promise<unknown> = Promise.resolve();

  constructor(init: LogInit) {
    this.#init = init;
    this.#nonce = createHash('sha256').update(init.bootNonce).digest().subarray(0, CURSOR_NONCE_BYTES);
  }

  get isOn(): boolean {
    return this.#state !== undefined;
  }

  /** Called at startup, and after a batch with an unknown outcome. */
  reload(): void {
    const saved = this.#init.rows.get(STATE_KEY);
    const state = saved && (JSON.parse(saved.toString()) as LogState);
    this.#isSwept = false;
    this.accept({ state: state?.epoch === this.#init.epoch ? state : undefined });
  }

  /** Changes no state. Call `accept` once the operations are durable, and before the next draft. */
  async draft(steps: readonly LogStep[]): Promise<LogDraft> {
    const draft = new LogDraft(this.#init.rows, this.#state, { nonce: this.#nonce, wallMs: this.#init.wallMs() });
    await draft.add(steps.filter((step) => !('name' in step && isInternalBucket(step.name.bucket))));
    return draft;
  }

  accept({ state }: Pick<LogDraft, 'state'>): void {
    if (state === this.#state) return;
    this.#state = state;
    for (const handler of this.#handlers) handler();
  }

  onChange(handler: () => void): () => void {
    this.#handlers.add(handler);
    return () => void this.#handlers.delete(handler);
  }

  async read(query: ChangesQuery): Promise<LoggedChanges | undefined> {
    await this.#init.rows.ready();
    if (query.after === undefined && this.#end() === undefined) await this.#inTurn(() => this.#start());
    const state = this.#state;
    if (state === undefined) return undefined;
    const from = query.after === undefined ? this.#end() : decodeCursor(state.secret, query.after);
    if (from === undefined || from.sequence > state.last || this.#row(from.sequence)?.nonce.equals(from.nonce) !== true)
      return undefined;
    const page = await this.#page(state, from, query);
    return this.#state?.secret === state.secret ? page : undefined;
  }

  trim(beforeMs: number, rowsMax: number): Promise<void> {
    return this.#inTurn(async () => {
      await this.#sweep();
      await this.#init.rows.ready();
      for (let step = this.#nextTrim(beforeMs, rowsMax); step; step = this.#nextTrim(beforeMs, rowsMax))
        await this.commit(step);
    });
  }

  eraseDropped(): Promise<void> {
    return this.#inTurn(async () => {
      if (this.#state === undefined) return;
      const { first, last, examined = 0 } = this.#state;
      for (let from = Math.max(first, examined + 1); from <= last; from += ERASED_ROWS) {
        const end = Math.min(last + 1, from + ERASED_ROWS);
        const names: Name[] = [];
        await this.#init.rows.walk({ gte: changeKey(from), lt: changeKey(end) }, ERASED_ROWS, (_key, payload) => {
          const row = decodeRow(payload);
          if (row?.type === 'dropped' && row.key !== '') names.push(row);
          return true;
        });
        if (names.length > 0 || end > last) await this.commit({ kind: 'erase-dropped', names, examined: end - 1 });
      }
    });
  }

  async #page({ secret, last }: LogState, from: Position, query: ChangesQuery): Promise<LoggedChanges | undefined> {
    const cursorOf = cursorEncoder(secret);
    const changes: LoggedChange[] = [];
    let position = from;
    let more = false;
    const visit = (rowKey: Buffer, payload: Buffer | undefined): boolean => {
      const row = decodeRow(payload);
      if (row === undefined || sequenceOf(rowKey) !== position.sequence + 1) return false;
      const { type, bucket, key, nonce } = row;
      const next = { sequence: position.sequence + 1, nonce };
      const isWanted = bucket !== '' && query.includes(bucket);
      if (isWanted && key === '') return false;
      if (isWanted && key.startsWith(query.prefix)) {
        more = changes.length === query.limit;
        if (more) return false;
        changes.push({ type, bucket, key, cursor: cursorOf(next) });
      }
      position = next;
      return true;
    };
    if (from.sequence < last)
      await this.#init.rows.walk(
        { gte: changeKey(from.sequence + 1), lt: changeKey(last + 1) },
        CHANGE_SLICE_ROWS,
        visit,
      );
    if (!more && position.sequence < last) return undefined;
    const salt = query.isSalted ? this.#init.randomBytes(SALT_BYTES) : undefined;
    return { changes, cursor: cursorOf(position, salt), more };
  }

  /** A row stays until its successor is due, so that the cursor of an idle log outlasts the next change. */
  #nextTrim(beforeMs: number, rowsMax: number): LogStep | undefined {
    if (this.#state === undefined) return undefined;
    const { first: from, last } = this.#state;
    const isDue = (sequence: number): boolean =>
      sequence <= last - rowsMax || (this.#row(sequence)?.wallMs ?? -Infinity) < beforeMs;
    let first = from;
    while (first < Math.min(last, from + CHANGE_SLICE_ROWS) && isDue(first + 1)) first += 1;
    return first === from ? undefined : { kind: 'trim', first };
  }

  /** Switches the log on, or appends a marker if its last row is damaged. */
  async #start(): Promise<void> {
    if (this.#end() !== undefined) return;
    if (this.isOn) return this.commit(LOG_START_MARKER);
    await this.#sweep();
    const { epoch, randomBytes } = this.#init;
    await this.commit({ kind: 'start', epoch, secret: randomBytes(CURSOR_SECRET_BYTES).toString('hex') });
  }

  async #sweep(): Promise<void> {
    let after: Buffer | undefined;
    while (!this.isOn && !this.#isSwept) {
      const keys: Buffer[] = [];
      const range = startAfter(changeLogRange(), after);
      await this.#init.rows.walkStored(range, CHANGE_SLICE_ROWS, ({ stored }) => keys.push(stored) < CHANGE_SLICE_ROWS);
      after = keys.at(-1);
      if (after === undefined) this.#isSwept = true;
      else await this.commit({ kind: 'sweep', keys });
    }
  }

  #inTurn(work: () => Promise<void>): Promise<void> {
    const done = this.#maintenance.then(work);
    this.#maintenance = done.catch(() => undefined);
    return done;
  }

  #end(): Position | undefined {
    if (this.#state === undefined) return undefined;
    const row = this.#row(this.#state.last);
    return row && { sequence: this.#state.last, nonce: row.nonce };
  }

  #row(sequence: number): ChangeRow | undefined {
    return decodeRow(this.#init.rows.get(changeKey(sequence)));
  }
}
