/**
 * The writes that this device made before it heard of its demotion, and that the team lacks. The engine stores them as
 * hints for the device itself, and removes each one when the team's copy covers it.
 */
import {
  compareText,
  decodeBucketRecord,
  isInternalBucket,
  KEPT_SETTINGS_ROW,
  storedBackups,
} from '../../../p2p/index.ts';
import type {
  BucketSettings,
  ExportOutcome,
  MemberId,
  Store,
  StoreCounts,
  StoredHint,
  Team,
  Ticker,
} from '../../../p2p/index.ts';
import type { KeptChange, KeptChanges, KeyName } from '../../contract/index.ts';
import type { Engine } from '../../base/engine/engine.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { startTicker } from '../../base/runtime/ticker.ts';
import { toIso } from '../../base/engine/outcomes.ts';

export interface KeptInit {
  readonly engine: Pick<Engine, 'onNotice'>;
  readonly store: Pick<Store, 'hints' | 'meta' | 'commit' | 'counts'>;
  readonly team: Pick<Team, 'nonce'>;
  readonly self: MemberId;
}

const LISTED_MAX = 1_000;
const PAGE = 64;
const PAGE_BYTES = 8 * 1024 * 1024;
/** The least time between two counts. */
const RECOUNT_MS = 1_000;

export class KeptWrites {
  readonly #scope: Scope;
  readonly #init: KeptInit;
  readonly #backupOf: ReturnType<typeof storedBackups>;
  readonly #ticker: Ticker;
  #count = 0;
  /** The number and size of the rows when they were last counted. */
  #counted = '0 0';
  #isCounting = false;

  constructor(scope: Scope, init: KeptInit) {
    this.#scope = scope;
    this.#init = init;
    this.#backupOf = storedBackups(init.team);
    this.#ticker = startTicker(scope, { intervalMs: RECOUNT_MS, tick: () => void this.#recount() });
    // The engine reports each row that it adds or removes as a change of the members.
    scope.onStop(init.engine.onNotice(({ kind }) => void (kind === 'members' && this.#ticker.request())));
    void this.#recount();
  }

  /** The number of users' keys with kept changes. It may be a second old. */
  get count(): number {
    return this.#count;
  }

  async list(): Promise<KeptChanges> {
    const changes: KeptChange[] = [];
    for await (const { bucket, key, found } of this.keys((one) => !isInternalBucket(one))) {
      const own = found.siblings.filter(({ writtenBy }) => writtenBy === this.#init.self);
      const [last] = (own.length > 0 ? own : found.siblings).toSorted((a, b) => b.writtenAt - a.writtenAt);
      changes.push({ bucket, key, deleted: last?.value === undefined, writtenAt: toIso(last?.writtenAt ?? 0) });
    }
    this.#publish(changes.length);
    changes.sort((a, b) => compareText(a.bucket, b.bucket) || compareText(a.key, b.key));
    return { changes: changes.slice(0, LISTED_MAX), count: changes.length };
  }

  /** Yields the kept state of each key in the selected buckets. */
  async *keys(isWanted: (bucket: string) => boolean): AsyncGenerator<KeyName & { found: ExportOutcome }, void> {
    for await (const page of this.#pages())
      for (const { ref, object } of page) {
        const found = isWanted(ref.bucket) ? this.#backupOf(ref, object) : undefined;
        if (found !== undefined && found.siblings.length > 0) yield { bucket: ref.bucket, key: ref.key, found };
      }
  }

  /** The bucket settings that only this device had. */
  async settings(): Promise<readonly { readonly bucket: string; readonly settings: BucketSettings }[]> {
    return (await this.#init.store.meta(KEPT_SETTINGS_ROW)).map(({ bytes }) => decodeBucketRecord(bytes));
  }

  /** Reads the store, and unlike `count` includes columns, views and settings. */
  async isEmpty(): Promise<boolean> {
    return (await this.#pages().next()).done === true && (await this.settings()).length === 0;
  }

  /** Returns the number of users' keys whose changes were deleted. */
  async discard(): Promise<number> {
    const { store } = this.#init;
    let discarded = 0;
    for await (const page of this.#pages()) {
      await store.commit(page.map(({ target, ref, object }) => ({ kind: 'hint-done', target, ref, object })));
      discarded += page.filter(({ ref }) => !isInternalBucket(ref.bucket)).length;
    }
    const rows = await store.meta(KEPT_SETTINGS_ROW);
    if (rows.length > 0) await store.commit(rows.map(({ name }) => ({ kind: 'meta', name, bytes: undefined })));
    await this.list();
    this.#ticker.request();
    return discarded;
  }

  async *#pages(): AsyncGenerator<readonly StoredHint[], void> {
    const { store, self } = this.#init;
    const read = (afterId?: string) => store.hints({ target: self, afterId, limit: PAGE, bytesMax: PAGE_BYTES });
    for (let page = await read(); page.length > 0; page = await read(page.at(-1)?.ref.id)) yield page;
  }

  async #recount(): Promise<void> {
    if (this.#isCounting) return this.#ticker.request();
    const { store, self } = this.#init;
    const { hints, hintBytes } = store.counts();
    const rows = `${hints.get(self) ?? 0} ${hintBytes.get(self) ?? 0}`;
    if (rows === this.#counted) return;
    this.#counted = rows;
    this.#isCounting = true;
    await this.list().catch((error: unknown) =>
      this.#scope.log('warn', 'The kept changes could not be counted.', { err: error }),
    );
    this.#isCounting = false;
  }

  #publish(count: number): void {
    if (count === this.#count) return;
    this.#count = count;
    this.#scope.emit({ type: 'members' });
  }
}

/** Omits the kept writes from a store's counts, because they wait for no other device. */
export function withoutKept(counts: StoreCounts, self: MemberId): StoreCounts {
  if (!counts.hints.has(self)) return counts;
  const others = (all: ReadonlyMap<MemberId, number>) => new Map([...all].filter(([target]) => target !== self));
  return { ...counts, hints: others(counts.hints), hintBytes: others(counts.hintBytes) };
}
