/** The Store port on the simulator's disk. It has no files, so it needs no sync and can crash at any moment. */
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { compareText } from '../../p2p/bytes/text-order.ts';
import type { StoreAnswer, StoreQuery } from '../../p2p/kernel/events.ts';
import {
  CorruptRecordError,
  type Mutation,
  type Store,
  type StoreCounts,
  StoreReadOnlyError,
} from '../../p2p/ports.ts';
import { isInternalBucket } from '../../p2p/buckets.ts';
import { dropStep, type LogStep, changeLogStepOf } from '../../storage/rows/change-rows.ts';
import { hintBytesOf } from '../sim/disk/disk-answers.ts';
import { Disk, type Written } from '../sim/disk/disk.ts';
import { EventQueue } from '../sim/world/queue.ts';
import { SeededRandom } from '../sim/world/random.ts';
import { memoryChangeLog } from './memory-change-log.ts';

/** Enough simulated time for a disk without latency to answer. */
const ANSWER_MS = 1;

/** The disks of a team. A store's folder holds only its disk's name, so the content follows when it is archived. */
export class MemoryDisks {
  readonly #queue = new EventQueue();
  readonly #disks = new Map<string, Disk>();
  readonly #logs = new Map<string, Map<string, Buffer>>();
  readonly #wallMs: () => number;

  constructor(wallMs = Date.now) {
    this.#wallMs = wallMs;
  }

  open(dir: string): Store {
    const file = join(dir, 'disk');
    if (!existsSync(file)) {
      mkdirSync(dir, { recursive: true });
      writeFileSync(file, `d${this.#disks.size}-`);
    }
    return this.openNamed(readFileSync(file, 'utf8')).store;
  }

  /** Opens a store that has no folder. */
  openNamed(name: string): { readonly store: Store; readonly disk: Disk } {
    const disk =
      this.#disks.get(name) ??
      new Disk(name, this.#queue, new SeededRandom(1, name), { readMs: 0, rowMs: 0, syncMs: 0 }, {});
    this.#disks.set(name, disk);
    const logRows = this.#logs.get(name) ?? new Map<string, Buffer>();
    this.#logs.set(name, logRows);
    return { store: storeOn(disk, this.#queue, logRows, this.#wallMs), disk };
  }
}

function storeOn(disk: Disk, queue: EventQueue, logRows: Map<string, Buffer>, wallMs: () => number): Store {
  const identity = disk.open();
  const changes = memoryChangeLog(logRows, identity.bootNonce, wallMs);
  let isClosed = false;
  const request = <T>(start: (answer: (value: T) => void) => void): Promise<T> =>
    new Promise((resolve) => {
      if (isClosed) throw new Error('the store is closed');
      start(resolve);
      queue.runUntil(queue.nowMs + ANSWER_MS);
    });
  const write = async (start: (answer: Written) => void): Promise<void> => {
    if ((await request(start)) !== undefined) throw new StoreReadOnlyError('the disk refuses');
    // As with a real sync, other work runs before the writer continues.
    await nextTurn();
  };
  const query = <Query extends StoreQuery>(asked: Query) =>
    request<unknown>((answer) => disk.query(asked, answer)) as Promise<Extract<StoreAnswer, Pick<Query, 'kind'>>>;
  return {
    identity,
    changes: changes.log,
    findAbsent: () => Promise.resolve(new Set()),
    async read(ref) {
      const object = await request<Uint8Array | string | undefined>((answer) => disk.read(ref, answer));
      if (typeof object === 'string') throw new CorruptRecordError(object);
      return object;
    },
    commit: (batch) =>
      write((answer) => {
        const steps = batch.flatMap((mutation) => logSteps(disk, mutation));
        disk.commit(batch, (refusal) => {
          if (refusal === undefined) void changes.commit(steps);
          answer(refusal);
        });
      }),
    leaseDots: (through) => write((answer) => disk.lease(through, answer)),
    list: async (range) => (await query({ ...range, kind: 'list' })).entries,
    // A narrowed listing may include further keys.
    markEmptied: async () => undefined,
    buckets: async () => (await query({ kind: 'buckets' })).buckets,
    conflicts: async (page) => (await query({ ...page, kind: 'conflicts' })).entries,
    leaves: async (partition) => (await query({ kind: 'leaves', partition })).leaves,
    leafEntries: async (partition, leaves) => (await query({ kind: 'leaf-entries', partition, leaves })).entries,
    scanPartition: () => Promise.reject(new Error('the member does not scan partitions')),
    scan: (from, recordsMax) => query({ kind: 'scan', from, recordsMax }),
    hints: async (page) => (await query({ ...page, kind: 'hints' })).hints,
    history: (ref, bytesMax, selection) => query({ ...selection, kind: 'history', ref, bytesMax }),
    versionDots: async (refs) => (await query({ kind: 'version-dots', refs })).dots,
    histories: async (afterId, limit) => (await query({ kind: 'histories', afterId, limit })).rows,
    deletions: async (afterId, limit) => (await query({ kind: 'deletions', afterId, limit })).notes,
    hintTargets: async () => (await query({ kind: 'hint-targets' })).members,
    isHinted: async (ref) => (await query({ kind: 'is-hinted', ref })).isHinted,
    hintsOf: async (ref) => {
      const answer = await request<unknown>((respond) => disk.query({ kind: 'hints-of', ref }, respond));
      return (answer as Extract<StoreAnswer, { readonly kind: 'hints' }>).hints;
    },
    purge: async (refs = disk.copies().map(({ ref }) => ref)) => void (await query({ kind: 'purge', refs })),
    meta: (prefix) => request((answer) => answer(disk.meta(prefix).toSorted((a, b) => compareText(a.name, b.name)))),
    counts: () => countsOf(disk),
    freeBytes: () => Infinity,
    // No time passes during a write.
    writeProgress: () => ({ submitted: 0, settled: 0 }),
    onLoss: () => undefined,
    close: async () => {
      if (!isClosed) disk.close();
      isClosed = true;
    },
  };
}

function logSteps({ objects }: Disk, mutation: Mutation): readonly LogStep[] {
  if (mutation.kind !== 'object' && mutation.kind !== 'drop') return [];
  const { live = 0, siblings = 0 } = objects.get(mutation.ref.id)?.summary ?? {};
  return [mutation.kind === 'object' ? changeLogStepOf(mutation, siblings > 1) : dropStep(mutation.ref, live > 0)];
}

function countsOf({ objects, hints }: Disk): StoreCounts {
  const visible = [...objects.values()].filter(({ ref }) => !isInternalBucket(ref.bucket));
  const conflicts = new Map<string, number>();
  for (const { ref, summary } of visible)
    if (summary.siblings > 1) conflicts.set(ref.bucket, (conflicts.get(ref.bucket) ?? 0) + 1);
  const targets = [...hints].filter(([, kept]) => kept.size > 0);
  return {
    keys: visible.filter(({ summary }) => summary.live > 0).length,
    conflicts,
    hints: new Map(targets.map(([target, kept]) => [target, kept.size])),
    hintBytes: new Map(targets.map((entry) => [entry[0], hintBytesOf(new Map([entry]))])),
    fileBytes: 0,
    knowsHints: true,
    isCounted: true,
    corrupt: 0,
    rowsRead: 0,
    readOnly: undefined,
  };
}
