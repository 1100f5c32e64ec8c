/** Full-text search over what this device keeps. */
import { join } from 'node:path';
import { performance } from 'node:perf_hooks';
import { CorruptRecordError, keyRef, storedValues, type StoredValue } from '../../p2p/index.ts';
import { toIso } from '../engine/answers.ts';
import { ApiError } from '../contract/api-error.ts';
import type { SearchHit, SearchPage } from '../contract/index.ts';
import { fileFactsOf } from '../formats/manifest.ts';
import type { Engine, Log } from '../engine/engine.ts';
import { Follower, type FollowerInit } from './follower.ts';
import { startIndex } from './index-thread.ts';
import type { KeyName, Query } from './protocol.ts';
import type { Found } from './texts.ts';
import { wordsOf } from './words.ts';

export interface Search {
  /** @throws ApiError `BAD_REQUEST` for a question without a word, or about a folder of no bucket. */
  find(question: Question): Promise<SearchPage>;
  stop(): Promise<void>;
}

export interface Question {
  readonly q: string;
  readonly bucket?: string;
  /** Of the bucket, with its last slash; empty: all of it. */
  readonly folder?: string;
  readonly limit: number;
  /** Hits that were given already. */
  readonly from: number;
}

export interface SearchInit {
  readonly dataDir: string;
  readonly store: FollowerInit['store'];
  /** Its id: another team has another index. */
  readonly team: string;
  readonly partitions: number;
  readonly engine: Pick<Engine, 'onNotice' | 'bucketSettings'>;
  readonly log: Log;
}

/** Beside the store, which may be set aside or copied without it. */
const INDEX_DIR = 'search';
/** Or at the first question: a start has other things to do. */
const OPENS_AFTER_MS = 10_000;
/** A member whose event loop works for a larger share of the time has none for the index. */
const BUSY_SHARE = 0.2;
const CHANGES: ReadonlySet<string> = new Set(['put', 'delete', 'conflict', 'resolved']);

export function openSearch(init: SearchInit): Search {
  let opened: Opened | undefined;
  const open = (): Opened => (opened ??= openIndexOf(init));
  const later = setTimeout(open, OPENS_AFTER_MS).unref();
  return {
    async find({ q, ...page }) {
      const words = [...new Map(wordsOf(q).map((word) => [word.join(' '), word])).values()];
      if (words.length === 0) throw new ApiError('BAD_REQUEST', 'q: no word to look for');
      if (page.folder !== undefined && page.bucket === undefined)
        throw new ApiError('BAD_REQUEST', 'folder: of which bucket?');
      return open().find({ ...page, words });
    },
    async stop() {
      clearTimeout(later);
      await opened?.stop();
    },
  };
}

interface Opened {
  find(query: Query): Promise<SearchPage>;
  stop(): Promise<void>;
}

function openIndexOf({ dataDir, store, team, partitions, engine, log }: SearchInit): Opened {
  const showsLatest = (bucket: string): boolean => engine.bucketSettings(bucket).resolution === 'lww';
  let isStopping = false;
  const failed = (error: unknown): void => {
    if (!isStopping) log('warn', 'The search index could not go on; it is tried again.', { err: error });
  };
  const index = startIndex(join(dataDir, INDEX_DIR, `${team}.sqlite`), failed);
  const follower = new Follower({ store, index, partitions, showsLatest, isBusy: loopWatch(), onError: failed });
  const stopNotices = engine.onNotice((notice) => {
    if (CHANGES.has(notice.kind) && 'key' in notice) follower.changed(notice.bucket, notice.key);
  });

  const read = async (name: KeyName): Promise<Stored> => {
    const object = await store.read(keyRef(name.bucket, name.key, partitions)).catch((error: unknown) => {
      if (error instanceof CorruptRecordError) return undefined;
      throw error;
    });
    return { ...name, stored: object === undefined ? [] : storedValues(object, showsLatest(name.bucket)) };
  };

  return {
    async find(query) {
      const { words, from, limit } = query;
      const complete = await follower.catchUp();
      const keys = await index.find({ ...query, limit: limit + 1 });
      const page = await Promise.all(keys.slice(0, limit).map(read));
      const found = await index.explain(
        words,
        page.map(({ bucket, key, stored }) => ({
          bucket,
          key,
          values: stored.map(({ value, contentType }) => ({ bytes: value, contentType })),
        })),
      );
      const hits = page.flatMap((one, at) => hitOf(one, found[at]));
      return { hits, ...(keys.length > limit && { next: String(from + limit) }), complete };
    },
    async stop() {
      isStopping = true;
      stopNotices();
      await follower.stop();
      await index.close().catch(() => undefined);
    },
  };
}

/** @returns tells whether the event loop had much to do since it was asked last. */
function loopWatch(): () => boolean {
  let last = performance.eventLoopUtilization();
  return () => {
    const now = performance.eventLoopUtilization();
    const { utilization } = performance.eventLoopUtilization(now, last);
    last = now;
    return utilization > BUSY_SHARE;
  };
}

type Stored = KeyName & { readonly stored: readonly StoredValue[] };

/** None for a key that has changed since it was indexed, and has the words no more. */
function hitOf({ bucket, key, stored }: Stored, found: Found | undefined): readonly SearchHit[] {
  const [newest] = stored.toSorted((a, b) => b.writtenAt - a.writtenAt);
  if (found === undefined || newest === undefined) return [];
  return [
    {
      bucket,
      key,
      contentType: fileFactsOf(newest.contentType)?.contentType ?? newest.contentType,
      ...found,
      writtenAt: toIso(newest.writtenAt),
    },
  ];
}
