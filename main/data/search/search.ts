/** Full-text search over the records on this device. */
import { dirname } from 'node:path';
import { CorruptRecordError, IDS_BUCKET, keyRef, storedValues, type StoredValue } from '../../../p2p/index.ts';
import { toIso } from '../../base/engine/outcomes.ts';
import { ApiError } from '../../contract/api-error.ts';
import type { KeyName, SearchHit, SearchPage } from '../../contract/index.ts';
import { fileFactsOf } from '../../base/formats/manifest.ts';
import { COMMENTS_BUCKET } from '../../base/formats/internal-buckets.ts';
import type { Engine } from '../../base/engine/engine.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { watchThreadLoad } from '../../base/runtime/thread-load.ts';
import { looseQueryOf } from '../../shared/search/loose.ts';
import { splitQueryWords } from '../../shared/search/words.ts';
import { stillIndexing } from '../index-queries/still-indexing.ts';
import { type CommentHits, commentHits, type CommentPage, NO_COMMENT_HITS } from './comment-hits.ts';
import { isIndexedInternalKey } from './comment-tables.ts';
import { SearchIndexFollower, type FollowerInit, type MayLag } from './follower.ts';
import { startIndex, type Index } from './index-thread.ts';
import { indexFileOf, type IndexUse } from './index-use.ts';
import { LazyIndex } from './lazy-index.ts';
import { scanSiblings } from './link-tables.ts';
import type { LinkIndexCalls, Query, RankedKeys, ShareQuery, Sought } from './protocol.ts';
import type { Ranked } from './rank.ts';
import type { Found } from './texts.ts';
import type { SearchSwitches } from './switches.ts';

/**
 * Each query counts as a use of the index. If the index was dropped for lack of use, queries wait for it to be built,
 * and fail with `stillIndexing` after `BUILD_WAIT_MS`.
 */
export interface Search {
  /** @throws ApiError `BAD_REQUEST` as `parseQuery` does. */
  find(question: SearchRequest): Promise<SearchPage>;
  /** Also returns the rank of the first key beyond the limit. */
  findInShare(
    query: ShareQuery,
    options: { readonly withHits: boolean; readonly isCaughtUp: boolean },
  ): Promise<ShareHits>;
  findComments(query: Sought, page: CommentPage): Promise<CommentHits>;
  linkIndex(): LinkIndex;
  /** For background work, which must not count as a use. */
  linkIndexIfKept(): LinkIndex | undefined;
  /**
   * Counts as a use, and resolves with whether queries are answered.
   * @param options `withTexts` also requires the texts of documents, which only a search needs.
   */
  isBuilt(options: { readonly withTexts: boolean }): Promise<boolean>;
  /** Parses the siblings of one key. This needs no index, and is no use of it. */
  readonly scan: Index['scan'];
  /** Counts as a use, and returns at once. */
  keep(): void;
  /** Rewrites the index without the words of deleted values. @throws if the index is not up to date. */
  purge(): Promise<void>;
}

export interface LinkIndex extends Pick<
  Index,
  | keyof LinkIndexCalls
  | 'tags'
  | 'changed'
  | 'rankChanged'
  | 'dated'
  | 'datedSince'
  | 'takeDatedChange'
  | 'inbox'
  | 'notices'
  | 'obsoleteMarks'
> {
  /**
   * Indexes pending changes, waiting up to about `waitMs`.
   * @param mayLag Selects, among the keys that are being edited, those that may stay unindexed. By default, none may.
   * @returns whether the index is up to date, apart from those keys.
   */
  catchUp(waitMs: number, mayLag?: MayLag): Promise<boolean>;
  /** The keys whose indexing waits for their editing to end. Each change of a key yields a new object. */
  edited(): readonly KeyName[];
  /** Reads a key's values on this device. */
  read(name: KeyName): Promise<Stored>;
}

export interface ShareHits extends Pick<RankedKeys, 'cutTier'> {
  readonly ranked: readonly Ranked<SearchHit>[];
  /** False while the index is being built, or documents are being read. */
  readonly isCurrent: boolean;
}

export interface SearchTerms extends Pick<Sought, 'bucket' | 'folder'> {
  readonly q: string;
  readonly loose?: boolean;
}

export interface SearchRequest extends SearchTerms, Pick<Sought, 'buckets'> {
  readonly limit: number;
  /** The number of hits to skip. */
  readonly from: number;
}

export interface SearchInit {
  readonly dataDir: string;
  readonly store: FollowerInit['store'];
  /** The team's id. Each team has its own index. */
  readonly team: string;
  readonly partitions: number;
  readonly engine: Pick<Engine, 'onNotice' | 'bucketSettings'>;
  /** Without it, comments are neither followed nor found. */
  readonly comments?: Engine;
  /** Without it, every bucket is indexed. */
  readonly switches?: Pick<SearchSwitches, 'off' | 'onChange'>;
  readonly documents?: FollowerInit['documents'];
  /** Without it, the index is always kept. */
  readonly use?: IndexUse;
}

/** Indexing is deferred while the main thread uses more than this share of a core. */
const BUSY_SHARE = 0.2;
const CATCH_UP_POLL_MS = 20;
/** With the wait for the other owners, a request still ends before a client takes the member for hung. */
const BUILD_WAIT_MS = 15_000;
const BUILD_CHECK_MS = 1_000;
const PURGE_WAIT_MS = 10_000;
const CHANGES: ReadonlySet<string> = new Set(['put', 'delete', 'conflict', 'resolved']);

export function openSearch(scope: Scope, init: SearchInit): Search {
  const index = new LazyIndex(scope, {
    dir: dirname(indexFileOf(init)),
    use: init.use,
    open: (own, removed) => openIndexOf(own, init, { removed, stopping: scope.signal }),
  });
  watchChanges(scope, init, (bucket, key) => index.changed(bucket, key));
  return {
    async find({ from, limit, buckets, ...terms }) {
      // An invalid query is no use of the index.
      const sought = parseQuery(terms, buckets);
      return index.use().find({ ...sought, from, limit });
    },
    findInShare: (query, options) => index.use().findInShare(query, options),
    findComments: (query, page) => index.use().findComments(query, page),
    linkIndex: () => index.use().linkIndex,
    linkIndexIfKept: () => index.ifKept()?.linkIndex,
    isBuilt: (options) => index.use().isBuilt(options),
    // Without an index, there is no thread to parse in.
    scan: async (values, body) => index.ifKept()?.linkIndex.scan(values, body) ?? scanSiblings(values, body),
    keep: () => index.keep(),
    purge: () => index.ifKept()?.purge() ?? index.remove(),
  };
}

/** @throws ApiError `BAD_REQUEST` for a query without words, or with a folder but no bucket. */
export function parseQuery({ q, loose, ...place }: SearchTerms, buckets: Sought['buckets']): Sought {
  const words = [...new Map(splitQueryWords(q).map((word) => [word.join(' '), word])).values()];
  if (words.length === 0) throw new ApiError('BAD_REQUEST', 'q: no word to look for');
  if (place.folder !== undefined && place.bucket === undefined)
    throw new ApiError('BAD_REQUEST', 'folder: of which bucket?');
  return { ...place, buckets, words, ...(loose === true && { loose: looseQueryOf(q) }) };
}

export function completenessOf(isCurrent: boolean, isCut: boolean): Pick<SearchPage, 'complete' | 'cut'> {
  return { complete: isCurrent && !isCut, ...(isCurrent && isCut && { cut: true }) };
}

interface Opened extends Pick<Search, 'findInShare' | 'findComments' | 'isBuilt'> {
  readonly linkIndex: LinkIndex;
  changed(bucket: string, key: string): void;
  find(query: Query): Promise<SearchPage>;
  purge(): Promise<void>;
}

/** Reports the changes of the keys that are searched. */
function watchChanges(
  scope: Scope,
  { engine, comments, switches }: SearchInit,
  onChange: (bucket: string, key: string) => void,
): void {
  scope.onStop(
    engine.onNotice((notice) => {
      if (CHANGES.has(notice.kind) && 'key' in notice && switches?.off.has(notice.bucket) !== true)
        onChange(notice.bucket, notice.key);
    }),
  );
  if (comments !== undefined)
    for (const bucket of [COMMENTS_BUCKET, IDS_BUCKET])
      scope.onStop(
        comments.onKeyChange(bucket, (key) => isIndexedInternalKey({ bucket, key }) && onChange(bucket, key)),
      );
}

function openIndexOf(
  scope: Scope,
  { dataDir, store, team, partitions, engine, comments, switches, documents, use }: SearchInit,
  { removed, stopping }: { readonly removed: Promise<unknown>; readonly stopping: AbortSignal },
): Opened {
  const showsLatest = (bucket: string): boolean => engine.bucketSettings(bucket).resolution === 'lww';
  const omits = (bucket: string): boolean => switches?.off.has(bucket) === true;
  const isBuilding = (): boolean => use?.state === 'building';
  const file = indexFileOf({ dataDir, team });
  const thread = startIndex({ file, secret: scope.files.key?.secret }, () => follower.compareAgain());
  const index = gated(thread, () => removed);
  scope.onStop(() => index.close().catch(() => undefined));
  const readLoad = watchThreadLoad();
  const follower: SearchIndexFollower = new SearchIndexFollower(scope, {
    store,
    index,
    partitions,
    showsLatest,
    omits,
    documents: documents && {
      isDocument: (key, value) => documents.isDocument(key, value),
      // The devices whose turn comes first may keep no index.
      obtainText: (name, value, waitedMs, signal) =>
        documents.obtainText(name, value, isBuilding() ? Infinity : waitedMs, signal),
    },
    isBusy: () => readLoad() > BUSY_SHARE,
  });
  if (switches !== undefined) scope.onStop(switches.onChange(() => follower.compareAgain()));

  const read = async ({ bucket, key }: KeyName): Promise<Stored> => {
    const object = await store.read(keyRef(bucket, key, partitions)).catch((error: unknown) => {
      if (error instanceof CorruptRecordError) return undefined;
      throw error;
    });
    return { bucket, key, stored: object === undefined ? [] : storedValues(object, showsLatest(bucket)) };
  };

  const catchUp = async (waitMs: number, mayLag?: MayLag): Promise<boolean> => {
    const untilMs = scope.clock.nowMs() + waitMs;
    while (!(await follower.catchUp(mayLag))) {
      if (scope.signal.aborted || scope.clock.nowMs() >= untilMs) return false;
      await scope.clock.sleep(CATCH_UP_POLL_MS);
    }
    return true;
  };

  const checkBuild = (): void => {
    if (follower.hasCompared && !follower.isReadingDocuments) use?.noteBuilt();
  };
  const watchBuild = (): void => {
    checkBuild();
    if (isBuilding()) scope.after(BUILD_CHECK_MS, watchBuild);
  };
  if (isBuilding()) watchBuild();

  const isBuilt: Search['isBuilt'] = async ({ withTexts }) => {
    if (!isBuilding()) return true;
    // This also keeps the follower from yielding to other work.
    await follower.catchUp();
    checkBuild();
    return !isBuilding() || (follower.hasCompared && !withTexts);
  };

  const requireBuild = async (withTexts: boolean): Promise<void> => {
    const untilMs = scope.clock.nowMs() + BUILD_WAIT_MS;
    while (!(await isBuilt({ withTexts }))) {
      if (stopping.aborted || scope.clock.nowMs() >= untilMs) throw stillIndexing(stopping);
      await scope.clock.sleep(CATCH_UP_POLL_MS);
    }
  };

  const readHits = async (
    { words, loose }: Sought,
    names: readonly KeyName[],
  ): Promise<readonly (SearchHit | undefined)[]> => {
    if (names.length === 0) return [];
    const page = await Promise.all(names.map(read));
    const found = await index.explain(
      { words, ...(loose && { loose }) },
      page.map(({ bucket, key, stored }) => ({
        bucket,
        key,
        values: stored.map(({ value, contentType }) => ({ bytes: value, contentType })),
      })),
    );
    return page.map((one, at) => hitOf(one, found[at]));
  };

  const queries = gated({ ...index, catchUp }, () => requireBuild(false));

  const findComments: Search['findComments'] = async (query, page) =>
    comments === undefined ? NO_COMMENT_HITS : commentHits(comments, queries, query, page);

  return {
    linkIndex: { ...queries, scan: index.scan, read, edited: () => follower.edited() },
    isBuilt,
    changed: (bucket, key) => follower.changed(bucket, key),
    async purge() {
      if (!(await catchUp(PURGE_WAIT_MS))) throw new Error('The search index is not up to date.');
      // Queries run between the slices.
      for (let after: number | undefined = 0; after !== undefined;) {
        scope.signal.throwIfAborted();
        after = await index.removeUnusedTerms(after);
      }
      scope.signal.throwIfAborted();
      await index.rewrite();
    },
    async find(query) {
      const { from, limit } = query;
      await requireBuild(true);
      const isCurrent = (await follower.catchUp()) && !follower.isReadingDocuments;
      const { keys, isCut } = await index.find({ ...query, limit: limit + 1 });
      const hits = await readHits(query, keys.slice(0, limit));
      const listOthers = async () => (await index.find({ ...query, from: 0, limit: from + limit })).keys;
      const more =
        keys.length > limit
          ? NO_COMMENT_HITS
          : await findComments(query, { from, limit: limit - keys.length, listOthers });
      return {
        hits: [...hits.flatMap((hit) => hit ?? []), ...more.hits],
        ...((keys.length > limit || more.hasNext) && { next: String(from + limit) }),
        ...completenessOf(isCurrent, isCut || more.isCut),
        ...(more.isPartial && { partial: true }),
      };
    },
    async findInShare(query, { withHits, isCaughtUp }) {
      await requireBuild(true);
      const isCurrent = (isCaughtUp || (await follower.catchUp())) && !follower.isReadingDocuments;
      const { ranks, cutTier } = await index.rank({ ...query, limit: query.limit + 1 });
      const names = ranks.slice(0, withHits ? query.limit : 0).map(([, , bucket, key]) => ({ bucket, key }));
      const hits = await readHits(query, names);
      return { ranked: ranks.map((rank, at) => ({ rank, ...(hits[at] && { item: hits[at] }) })), cutTier, isCurrent };
    },
    findComments,
  };
}

/** Makes each call wait for `gate`, and fail if it does. */
function gated<Calls extends Readonly<Record<keyof Calls, (...args: never[]) => Promise<unknown>>>>(
  calls: Calls,
  gate: () => Promise<unknown>,
): Calls {
  const entries = (Object.keys(calls) as (keyof Calls)[]).map((name) => [
    name,
    (...args: never[]) => gate().then(() => calls[name](...args)),
  ]);
  return Object.fromEntries(entries) as Calls;
}

type Stored = KeyName & { readonly stored: readonly StoredValue[] };

/** Returns no hit for a key that has changed since indexing and no longer matches. */
function hitOf({ bucket, key, stored }: Stored, found: Found | undefined): SearchHit | undefined {
  const [newest] = stored.toSorted((a, b) => b.writtenAt - a.writtenAt);
  if (found === undefined || newest === undefined) return undefined;
  return {
    bucket,
    key,
    contentType: fileFactsOf(newest.contentType)?.contentType ?? newest.contentType,
    ...found,
    writtenAt: toIso(newest.writtenAt),
  };
}
