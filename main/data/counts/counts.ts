/** Changes counts and lists their movements with the member's engine, and deletes old entries of the ledger. */
import { randomUUID } from 'node:crypto';
import {
  COUNTS_BUCKET,
  difference,
  type IndexEntry,
  type ReadOutcome,
  type Store,
  unionOf,
} from '../../../p2p/index.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { FieldAddition, KeyName, MovementInfo, PatchResult, WriteOptions } from '../../contract/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { execute, toIso } from '../../base/engine/outcomes.ts';
import { withTimeLimit } from '../../base/engine/time-limit.ts';
import { setUp } from '../../base/engine/internal-buckets.ts';
import { workerRankOf } from '../../base/engine/turns.ts';
import { isReader } from '../../base/engine/access.ts';
import { openKeys } from '../../base/engine/keys.ts';
import { hasMovements, movementsOf, parseDecimal, SCALE_MAX } from '../../base/formats/movements.ts';
import { isLive } from '../../base/formats/versions.ts';
import { t } from '../../shared/messages/errors.ts';
import { repeat } from '../../base/runtime/work-queue.ts';
import { counted } from '../moves/index.ts';
import { type Addition, type CountPorts, prepareAddition, type RecordPut } from './add.ts';
import { attemptsIn } from './ledger.ts';
import { DAY_MS } from '../../shared/time-of-day.ts';

export interface CountsInit {
  readonly engine: Engine;
  readonly store: Store;
  readonly self: string;
}

/** A retry is recognized for this long. */
const RETRY_DAYS = 30;
/** A record's newest entries stay longer, to show who took what. */
const SHOWN_ENTRIES = 100;
const SHOWN_DAYS = 400;
const FIRST_EXPIRY_MS = 20 * 60_000;
const PAGE = 1_000;

export class Counts {
  readonly #init: CountsInit;

  constructor(scope: Scope, init: CountsInit) {
    this.#init = init;
    const failure = 'Old movements of counts could not be deleted.';
    repeat(scope, { firstMs: FIRST_EXPIRY_MS, restMs: DAY_MS, failure }, async () => {
      // Only the first of the members that are online does the work.
      if (workerRankOf(init, { bucket: COUNTS_BUCKET, key: '-' }) === 0 && !isReader(init.engine)) await this.expire();
    });
  }

  /** This member's id. */
  get self(): string {
    return this.#init.self;
  }

  /** Enters an addition in the ledger, and decides the write that completes it. @throws ApiError. */
  async decideAddition(
    { bucket, key, writeId = randomUUID(), ...options }: KeyName & WriteOptions,
    add: readonly FieldAddition[],
    read: ReadOutcome,
  ): Promise<{ readonly writes: readonly RecordPut[]; readonly result: PatchResult }> {
    if (read.siblings.some(isLive)) await setUp(this.#init.engine, COUNTS_BUCKET);
    const ports = this.#ports(withTimeLimit(this.#init.engine, options));
    const put = await prepareAddition(ports, { bucket, key }, read, { additions: add.map(toAddition), writeId });
    const result = { applied: add.map(({ field }) => field), text: put.value.toString(), context: read.context };
    return { writes: [put], result };
  }

  /** Lists the entries that the record's numbers include. */
  async movements(name: KeyName, limit: number): Promise<readonly MovementInfo[]> {
    const { engine } = this.#init;
    const ports = this.#ports();
    const { siblings } = await ports.read(name);
    const values = siblings.filter(isLive);
    if (values.length === 0) throw new ApiError('NOT_FOUND', t.phrase('noSuchRecord'));
    // This answer needs no move log, which a joining device may be unable to read.
    if (!values.some(({ past }) => hasMovements(past))) return [];
    const records = await Promise.all(values.map((one) => counted(ports, name, one)));
    const included = unionOf(records.map(({ movements }) => movements));
    if (included.upper.size === 0) return [];
    const rows: IndexEntry[] = [];
    for (const origin of new Set(records.flatMap(({ origins }) => origins)))
      for await (const row of this.#entries(`${origin}/`)) rows.push(row);
    const found: MovementInfo[] = [];
    for (const { key } of rows.toSorted((a, b) => b.writtenAt - a.writtenAt)) {
      if (found.length >= limit) break;
      const entry = await execute(
        engine,
        { kind: 'get', bucket: COUNTS_BUCKET, key, r: 'one', policy: 'local' },
        'read',
      );
      const attempt = attemptsIn(entry).attempts.find(
        ({ changes }) => difference(movementsOf(changes), included).upper.size === 0,
      );
      if (attempt === undefined) continue;
      const { by, at, changes } = attempt;
      const who = { by, byName: engine.nameOf(by), byPerson: engine.personOf(by) ?? null, at: toIso(at) };
      found.push(...changes.map(({ field, amount }) => ({ field, amount: Number(amount), ...who })));
    }
    return found.toSorted((a, b) => Date.parse(b.at) - Date.parse(a.at)).slice(0, limit);
  }

  /** Deletes the entries that are too old for a retry and are not shown. */
  async expire(): Promise<void> {
    const rows: IndexEntry[] = [];
    const originOf = ({ key }: IndexEntry): string => key.slice(0, key.indexOf('/'));
    for await (const row of this.#entries('')) {
      if (originOf(rows[0] ?? row) !== originOf(row)) await this.#expireAmong(rows.splice(0));
      rows.push(row);
    }
    await this.#expireAmong(rows);
  }

  async #expireAmong(rows: readonly IndexEntry[]): Promise<void> {
    const keys = this.#ports();
    const nowMs = this.#init.engine.earliestMs();
    for (const [rank, { key, writtenAt }] of rows.toSorted((a, b) => b.writtenAt - a.writtenAt).entries()) {
      if (nowMs - writtenAt < (rank < SHOWN_ENTRIES ? SHOWN_DAYS : RETRY_DAYS) * DAY_MS) continue;
      const name = { bucket: COUNTS_BUCKET, key };
      await keys.write({ ...name, value: undefined, contentType: '', context: (await keys.read(name)).context });
    }
  }

  async *#entries(prefix: string): AsyncGenerator<IndexEntry, void> {
    let after: string | undefined;
    do {
      const page = { kind: 'list', bucket: COUNTS_BUCKET, prefix, limit: PAGE, isHere: true } as const;
      const { entries, next } = await execute(
        this.#init.engine,
        { ...page, ...(after !== undefined && { after }) },
        'listed',
      );
      yield* entries;
      after = next;
    } while (after !== undefined);
  }

  #ports(engine = this.#init.engine): CountPorts {
    const { store, self } = this.#init;
    return { ...openKeys(engine), store, self, random: randomUUID };
  }
}

/** @throws ApiError `BAD_REQUEST` unless the amount can be added exactly. */
export function toAddition({ field, amount: text }: FieldAddition): Addition {
  const amount = parseDecimal(text);
  if (amount === undefined || amount.scale > SCALE_MAX || !Number.isSafeInteger(Number(amount.units)))
    throw new ApiError('BAD_REQUEST', t.phrase('badAmount', { field }));
  return { field, amount };
}
