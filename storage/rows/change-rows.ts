/**
 * The rows of the change log, and the operations that one batch adds to them.
 *
 *     boot nonce:6  wall time:8  type:1  bucket \0 key
 *
 * An erased row has an empty key. A marker, which only gives cursors a row to refer to, has an empty bucket too.
 */
import type { ChangeType, Mutation } from '../../p2p/ports.ts';
import type { KeyRef } from '../../p2p/types.ts';
import { changeKey, keyChangeKey, keyChangesRange, sequenceOf, systemKey } from '../base/keyspace.ts';
import { type Database, deleteOperation, deleteStored, type Operation, putOperation } from '../level/database.ts';
import { CURSOR_NONCE_BYTES } from './change-cursor.ts';

/** The version of the rows, the state and the cursors. Opening a store with another version resets its log. */
export const LOG_VERSION = 1;
export const STATE_KEY = systemKey('change-log');
/** The number of rows that one step reads or removes. */
export const CHANGE_SLICE_ROWS = 1_000;
/** A row stores the index of its type. */
const TYPES: readonly ChangeType[] = ['put', 'delete', 'conflict', 'resolved', 'dropped'];
const TYPE_AT = CURSOR_NONCE_BYTES + 8;

export type LogRows = Pick<Database, 'ready' | 'get' | 'isKnownEmpty' | 'walk' | 'walkStored'>;

export interface LogState {
  /** The identity's `logEpoch` when the log was started. */
  readonly epoch: string;
  readonly secret: string;
  readonly first: number;
  readonly last: number;
  /** `eraseDropped` has examined the rows up to this one. If absent, it starts at `first`. */
  readonly examined?: number;
}

export interface ChangeRow {
  readonly nonce: Buffer;
  readonly wallMs: number;
  readonly type: ChangeType;
  readonly bucket: string;
  readonly key: string;
}

export type Name = Pick<KeyRef, 'bucket' | 'key'>;

export type LogStep =
  | { readonly kind: 'append'; readonly type: ChangeType; readonly name: Name }
  | { readonly kind: 'erase'; readonly name: Name }
  | { readonly kind: 'erase-dropped'; readonly names: readonly Name[]; readonly examined: number }
  | { readonly kind: 'start'; readonly epoch: string; readonly secret: string }
  /** Removes the rows before `first`, and erases the key of that row, which no cursor can precede. */
  | { readonly kind: 'trim'; readonly first: number }
  /** Removes rows of a log that was reset, by their stored keys. */
  | { readonly kind: 'sweep'; readonly keys: readonly Buffer[] };

export const LOG_START_MARKER = { kind: 'append', type: 'put', name: { bucket: '', key: '' } } as const;

export function changeLogStepOf(
  { ref, summary, visibleAs }: Extract<Mutation, { readonly kind: 'object' }>,
  wasInConflict: boolean,
): LogStep {
  const type = summary.live === 0 ? 'delete' : summary.siblings > 1 ? 'conflict' : wasInConflict ? 'resolved' : 'put';
  return { kind: 'append', type: visibleAs ?? type, name: ref };
}

export function dropStep(name: Name, wasLive: boolean): LogStep {
  return wasLive ? { kind: 'append', type: 'dropped', name } : { kind: 'erase', name };
}

export function decodeRow(payload: Buffer | undefined): ChangeRow | undefined {
  const type = payload && TYPES[payload.readUInt8(TYPE_AT)];
  if (payload === undefined || type === undefined) return undefined;
  const [bucket = '', key = ''] = payload.toString('utf8', TYPE_AT + 1).split('\0');
  return {
    nonce: payload.subarray(0, CURSOR_NONCE_BYTES),
    wallMs: payload.readDoubleBE(CURSOR_NONCE_BYTES),
    type,
    bucket,
    key,
  };
}

function encodeRow(row: ChangeRow): Buffer {
  const id = idOf(row);
  const payload = Buffer.allocUnsafe(TYPE_AT + 1 + Buffer.byteLength(id));
  row.nonce.copy(payload);
  payload.writeDoubleBE(row.wallMs, CURSOR_NONCE_BYTES);
  payload[TYPE_AT] = TYPES.indexOf(row.type);
  payload.write(id, TYPE_AT + 1);
  return payload;
}

const idOf = ({ bucket, key }: Name): string => `${bucket}\0${key}`;

export class LogDraft {
  readonly operations: Operation[] = [];
  /** `undefined` while the log is off. */
  state: LogState | undefined;
  readonly #rows: LogRows;
  readonly #stamp: Pick<ChangeRow, 'nonce' | 'wallMs'>;
  /** The rows that this batch writes or removes, by sequence number. */
  readonly #pending = new Map<number, ChangeRow | undefined>();

  constructor(rows: LogRows, state: LogState | undefined, stamp: Pick<ChangeRow, 'nonce' | 'wallMs'>) {
    this.#rows = rows;
    this.state = state;
    this.#stamp = stamp;
  }

  async add(steps: readonly LogStep[]): Promise<void> {
    const before = this.state;
    for (const step of steps) {
      if (this.state === undefined) this.#addWhileOff(step);
      else if (step.kind === 'append') this.#append(this.state, step);
      else if (step.kind === 'trim') this.#trim(this.state, step.first);
      else if (step.kind === 'erase') await this.#erase(idOf(step.name), false);
      else if (step.kind === 'erase-dropped') {
        this.state = { ...this.state, examined: step.examined };
        for (const name of step.names) await this.#erase(idOf(name), true);
      }
    }
    if (this.state !== before) this.operations.push(putOperation(STATE_KEY, Buffer.from(JSON.stringify(this.state))));
  }

  #addWhileOff(step: LogStep): void {
    if (step.kind === 'sweep') this.operations.push(...step.keys.map(deleteStored));
    if (step.kind === 'start')
      this.#append({ epoch: step.epoch, secret: step.secret, first: 1, last: 0 }, LOG_START_MARKER);
  }

  #append(state: LogState, { type, name }: Extract<LogStep, { readonly kind: 'append' }>): void {
    const last = state.last + 1;
    const { nonce, wallMs } = this.#stamp;
    this.state = { ...state, last };
    this.#set(last, { nonce, wallMs, type, bucket: name.bucket, key: name.key });
    if (name.key !== '') this.operations.push(putOperation(keyChangeKey(idOf(name), last)));
  }

  #trim(state: LogState, first: number): void {
    for (let sequence = state.first; sequence <= first; sequence += 1) {
      const row = this.#get(sequence);
      if (row !== undefined) this.operations.push(deleteOperation(keyChangeKey(idOf(row), sequence)));
      this.#set(sequence, row && sequence === first ? { ...row, key: '' } : undefined);
    }
    this.state = { ...state, first: Math.max(first, state.first) };
  }

  async #erase(id: string, onlyIfDropped: boolean): Promise<void> {
    const sequences: number[] = [];
    const range = keyChangesRange(id);
    // After a trim, each key's walk would pass the deletion markers of all later keys.
    if (!(await this.#rows.isKnownEmpty(range)))
      await this.#rows.walk(range, CHANGE_SLICE_ROWS, (key) => {
        sequences.push(sequenceOf(key));
        return true;
      });
    for (const [sequence, row] of this.#pending) if (row?.key && idOf(row) === id) sequences.push(sequence);
    const last = sequences.at(-1);
    if (last === undefined || (onlyIfDropped && (this.#get(last)?.type ?? 'dropped') !== 'dropped')) return;
    for (const sequence of sequences) {
      const row = this.#get(sequence);
      this.operations.push(deleteOperation(keyChangeKey(id, sequence)));
      this.#set(sequence, row && { ...row, key: '' });
    }
  }

  #get(sequence: number): ChangeRow | undefined {
    return this.#pending.has(sequence) ? this.#pending.get(sequence) : decodeRow(this.#rows.get(changeKey(sequence)));
  }

  #set(sequence: number, row: ChangeRow | undefined): void {
    const key = changeKey(sequence);
    this.#pending.set(sequence, row);
    this.operations.push(row === undefined ? deleteOperation(key) : putOperation(key, encodeRow(row)));
  }
}
