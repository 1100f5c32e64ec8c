/**
 * Answers questions about links from the team's search indexes. In a partitioned bucket, keys that a link names by their
 * full path are also read, which works with owners whose index cannot answer.
 *
 * While an index is being built for its first use, a method that precedes a change fails with `stillIndexing`. A method
 * that a job needs midway waits for the build, unless its `signal` aborts.
 */
import { isInternalBucket } from '../../../p2p/index.ts';
import { ApiError } from '../../contract/api-error.ts';
import type {
  DeletionItem,
  Indexed,
  KeyLinks,
  KeyName,
  Params,
  Result,
  Sibling,
  Unindexed,
  WrittenTarget,
} from '../../contract/index.ts';
import { expectWithRetry } from '../../base/engine/backoff.ts';
import { isInSync, probeRing, type RingState } from '../../base/engine/unheard.ts';
import type { Engine } from '../../base/engine/engine.ts';
import type { Grant } from '../../base/engine/grant.ts';
import { unlessRefused, unlessUnreachable } from '../../base/engine/outcomes.ts';
import { toBucket, toKey } from '../../base/formats/names.ts';
import type { Known } from '../search/protocol.ts';
import type { LinkIndex, Search } from '../search/search.ts';
import type { Value } from '../search/texts.ts';
import { toTableRow } from '../../shared/table/rows.ts';
import { type RowTitles, titleOfRow } from '../../shared/meaning/rows.ts';
import { mapLimit } from '../../shared/each-limit.ts';
import { blankKey, distinctNames, sortedNames, type KnownKey, type LinkedFile } from '../../shared/links/graph.ts';
import { type LinkMoves, type Move, redirectsOf, type RelinkSource } from '../../shared/links/plan.ts';
import type { Rewrite } from '../../shared/links/rewrites.ts';
import { attemptsOf, exactNamesOf, LinkableRows, rowsMeant, type TitledRow } from '../../shared/links/resolve.ts';
import { isExternal } from '../../shared/links/targets.ts';
import { inBatches } from '../../base/engine/batches.ts';
import { UNSIZED_KEYS } from '../../base/engine/groups.ts';
import { isSameKey, keyId } from '../../shared/same-key.ts';
import { listTitles } from '../folders/titles.ts';
import type { FolderTitles } from '../../shared/folder-titles.ts';
import { isJsonType } from '../../shared/type-essence.ts';
import { bodyColumn, titleColumn } from '../../shared/columns/roles.ts';
import { listSchemas, readSchema } from '../columns/schemas.ts';
import type { IndexQueries } from '../index-queries/index-queries.ts';
import type { Mode } from '../index-queries/question.ts';
import { whenIndexed } from '../index-queries/still-indexing.ts';
import { EditedLinks } from './edited-links.ts';
import { findLinkingRows, isLink, PendingLinks, tablesLinkingTo, type Tables } from './linking-rows.ts';
import { LinkOwners, type LinkOwnersInit } from './link-owners.ts';
import { RingGraph } from './ring-graph.ts';
import { jsonOf } from '../../base/formats/values.ts';
import { type SearchSwitches, unindexedField } from '../search/switches.ts';
import { BucketScans, valuesIn } from './bucket-scans.ts';

export interface LinksInit extends LinkOwnersInit {
  readonly readTitles: (bucket: string) => Promise<{ readonly titles: RowTitles; readonly isComplete: boolean }>;
  readonly engine: Engine;
  readonly search: Pick<Search, 'linkIndex' | 'scan'>;
  readonly indexQueries: LinkOwnersInit['indexQueries'] & Pick<IndexQueries, 'requireOwnersBuilt'>;
  readonly switches: Pick<SearchSwitches, 'off'>;
}

export interface RelinkPlan extends Unindexed {
  /** Apply each source's rewrites with `relinked` from `shared/links/rewrites.ts`. */
  readonly sources: readonly RelinkSource[];
  /** False if notes that could not be checked may link to the moved keys. */
  readonly complete: boolean;
}

interface LinksOptions {
  /** The answer ignores the buckets outside this grant. */
  readonly grant?: Grant | undefined;
  /** Code that acts on a missing link needs `proof`, and must check the answer with `isWhole`. */
  readonly mode?: Mode;
  readonly signal?: AbortSignal | undefined;
}

interface ResolveOptions extends Pick<LinksOptions, 'mode' | 'signal'> {
  readonly byTitle?: boolean;
}

interface GraphOptions extends Pick<LinksOptions, 'grant'> {
  /** The buckets without search, from before the index caught up. A proof must pass them. */
  readonly off?: ReadonlySet<string>;
  /** Whether these buckets are scanned. Default: only for a proof. */
  readonly scans?: boolean;
  /** A bucket that has keys, although this member may not have heard of it yet. */
  readonly usedBucket?: string;
}

interface Attachments {
  /** The files of each note. A file is listed only once. */
  readonly files: readonly (readonly KeyName[])[];
  /** False if notes that could not be checked may link to the files. */
  readonly isProven: boolean;
}

type Version = Pick<Sibling, 'value' | 'encoding' | 'contentType' | 'text'>;

/** How long a request waits for the index to catch up. */
const WAIT_MS = 3_000;
/** A move waits longer, because a link that it misses stays broken. */
const MOVE_WAIT_MS = 60_000;
/** The most keys of a bucket without search that are scanned while somebody waits. */
const SCANNED_KEYS_MAX = 20_000;
/** The most notes and records of such a bucket that the expiry of another bucket scans. */
const SCANNED_SOURCES_MAX = 100_000;

export function isWhole({ complete, partial, unindexed }: Indexed): boolean {
  return complete && partial !== true && unindexed === undefined;
}

export class Links {
  readonly #engine: Engine;
  readonly #search: LinksInit['search'];
  readonly #indexQueries: LinksInit['indexQueries'];
  readonly #readTitles: LinksInit['readTitles'];
  readonly #owners: LinkOwners;
  readonly #pending: PendingLinks;
  readonly #edited = new EditedLinks();
  readonly #switches: LinksInit['switches'];
  readonly #scans: BucketScans;

  constructor({ engine, search, switches, readTitles, indexQueries }: LinksInit) {
    this.#switches = switches;
    this.#scans = new BucketScans(engine, search);
    this.#owners = new LinkOwners({ search, indexQueries });
    this.#readTitles = readTitles;
    this.#engine = engine;
    this.#search = search;
    this.#indexQueries = indexQueries;
    this.#pending = new PendingLinks(engine);
  }

  /**
   * Fails with `stillIndexing` unless the indexes that a proof needs, here and on the owners, are built in time. Call
   * this before a change or a lock.
   */
  async requireIndex(): Promise<void> {
    await Promise.all([this.#search.linkIndex().catchUp(0), this.#indexQueries.requireOwnersBuilt()]);
  }

  /** @throws ApiError `NOT_FOUND`. */
  links(name: KeyName, options?: LinksOptions): Promise<KeyLinks> {
    return whenIndexed(() => this.tryLinks(name, options), options?.signal);
  }

  /** Like `links`, but fails with `stillIndexing` instead of waiting for the whole build. */
  async tryLinks(name: KeyName, { grant, mode = 'display' }: LinksOptions = {}): Promise<KeyLinks> {
    const { off } = this.#switches;
    const isVisible = ({ bucket }: { readonly bucket: string }): boolean => grant?.mayRead(bucket) ?? true;
    const index = this.#search.linkIndex();
    const values = await this.#readValues(name);
    if (values.length === 0) throw new ApiError('NOT_FOUND', 'Couldn’t find this item.');
    const scanned = await this.scan(name.bucket, values);
    const entry = { ...name, ...scanned };
    const folders = (await listTitles(this.#engine)).filter(isVisible);
    const tables = new Map([...(await this.#tables())].filter(([bucket]) => isVisible({ bucket })));
    const bodies = bodiesOf(tables);
    // Only the index has the link cells of other rows.
    const isScannable = (one: KeyName): boolean =>
      isVisible(one) && !isSameKey(one, name) && !hasLinkColumn(tables, one);
    const edited = await this.#edited.scan(index, index.edited().filter(isScannable), bodies);
    const complete = await index.catchUp(mode === 'proof' ? MOVE_WAIT_MS : WAIT_MS, isAmong([name, ...edited]));
    const read = [entry, ...(await this.#readLacking(namesIn(entry, folders).filter(isVisible), complete))];
    const known = { keys: withOthers(read, edited), folders, bodies, buckets: grant?.buckets };
    const graph = await this.#openGraph(mode, { off, grant, usedBucket: name.bucket });
    const [{ resolved }, texts, { rows, partial }] = await Promise.all([
      this.#resolve(graph, { note: name, targets: scanned.links }, known),
      this.#backlinks(graph, name, rowTitlesOf(name, values, tables), known),
      this.#linkingRows(graph, [name], tables),
    ]);
    const links = scanned.links.map(({ target, embed }, at) => {
      const to = resolved[at] ?? null;
      return { target, embed, to: to && { bucket: to.bucket, key: to.key } };
    });
    const backlinks = sortedNames([...texts, ...rows].filter(isVisible));
    const isPartial = partial === true || graph.isPartial;
    const gaps = { ...(isPartial && { partial: true as const }), ...unindexedField(graph.unindexed) };
    return { links, backlinks, tags: scanned.tags, complete, ...gaps };
  }

  async linkingRows({ items }: Params<'linkingRows'>): Promise<Result<'linkingRows'>> {
    const tables = await this.#tables();
    // A deletion in a team without link columns does not wait for the index.
    if (![...tables.values()].flat().some(isLink)) return { rows: [], complete: true };
    // The ids of a folder's records are looked up among all cells.
    const hasFolder = items.some(({ folder }) => folder === true);
    const isItem = isAmong(items);
    const mayLag = (name: KeyName): boolean => !hasFolder && (isItem(name) || !hasLinkColumn(tables, name));
    const complete = await this.#search.linkIndex().catchUp(WAIT_MS, mayLag);
    const graph = await this.#openGraph('display');
    return { ...(await this.#linkingRows(graph, items, tables)), complete, ...unindexedField(graph.unindexed) };
  }

  /** Scans the siblings of a key in this bucket. */
  async scan(bucket: string, values: readonly Value[]): ReturnType<LinkIndex['scan']> {
    const isRecord = values.some(({ contentType }) => isJsonType(contentType));
    const schema = isRecord ? await unlessRefused(readSchema(this.#engine, bucket)) : undefined;
    return this.#search.scan(values, bodyColumn(schema?.columns ?? [])?.field);
  }

  resolve(params: Params<'resolveLinks'>, options?: ResolveOptions): Promise<Result<'resolveLinks'>> {
    return whenIndexed(() => this.tryResolve(params, options), options?.signal);
  }

  /** Like `resolve`, but fails with `stillIndexing` instead of waiting for the whole build. */
  async tryResolve(
    params: Params<'resolveLinks'>,
    { byTitle = true, mode = 'display' }: ResolveOptions = {},
  ): Promise<Result<'resolveLinks'>> {
    const { note, targets, deleted } = params;
    const index = this.#search.linkIndex();
    const folders = await listTitles(this.#engine);
    const attempt = async (waitMs: number): Promise<Result<'resolveLinks'>> => {
      const { off } = this.#switches;
      // Resolving needs only the names and aliases of other keys, so body columns do not matter.
      const edited = await this.#edited.scan(index, index.edited());
      const complete = await index.catchUp(waitMs, isAmong(edited));
      const keys = withOthers(await this.#readLacking(namesIn({ ...note, links: targets }, folders), complete), edited);
      const graph = await this.#openGraph(mode, { off });
      const answer = byTitle
        ? await this.#resolve(graph, params, { keys, folders })
        : { resolved: await graph.query('resolve', { keys, folders }, (all) => [note, targets, all, deleted]) };
      const isDoubtful = (link: WrittenTarget, at: number): boolean =>
        !isExternal(link) && !isPathTo(answer.resolved[at], link, note, folders);
      if (graph.isWhole || !targets.some(isDoubtful)) return { ...answer, complete };
      return { ...answer, complete, ...(graph.isPartial && { partial: true }), ...unindexedField(graph.unindexed) };
    };
    const first = await attempt(0);
    return first.complete || !first.resolved.includes(null) ? first : attempt(WAIT_MS);
  }

  /** Returns the keys that may be deleted, and that the links in this version would lead to if they were not. */
  async deletedTargets(note: KeyName, { value, encoding, contentType, text }: Version): Promise<readonly KeyName[]> {
    const source = text?.value ?? (encoding === 'utf8' ? value : null);
    if (source?.includes('[') !== true) return [];
    const { links } = await this.scan(note.bucket, [{ bytes: Buffer.from(source), contentType }]);
    if (links.length === 0) return [];
    const complete = await this.#search.linkIndex().catchUp(WAIT_MS);
    const folders = await listTitles(this.#engine);
    const unindexed = namesIn({ ...note, links }, folders).filter(
      ({ bucket }) => !complete || !this.#indexesAll(bucket),
    );
    const graph = await this.#openGraph('display');
    const deleted = await graph.query('deletedTargets', { keys: [], folders }, (all) => [note, links, all]);
    return distinctNames([...deleted, ...unindexed]);
  }

  /** Call this after the keys have moved, and before any link is rewritten. */
  planRelink(moves: readonly Move[], signal?: AbortSignal): Promise<RelinkPlan> {
    return whenIndexed(() => this.#planRelink(moves), signal);
  }

  async #planRelink(moves: readonly Move[]): Promise<RelinkPlan> {
    const { off } = this.#switches;
    const complete = await this.#search.linkIndex().catchUp(MOVE_WAIT_MS);
    const known = await this.#withTargets(
      moves.map(({ to }) => to),
      complete,
    );
    const movedTo = new Map(moves.map(({ from, to }) => [keyId(from), to]));
    // A move within a table changes no title cell.
    const crossing = moves.filter(({ from, to }) => from.bucket !== to.bucket);
    const proof = await this.#openGraph('proof', { off });
    const rows = await this.#titledRows(
      proof,
      crossing.flatMap(({ from, to }) => [from.bucket, to.bucket]),
    );
    const planIn = (graph: RingGraph) => graph.query('planRelink', { ...known, rows }, (all) => [moves, all]);
    const proven = await planIn(proof);
    // The keys have moved already. One owner of each partition suffices to rewrite the short names that are known.
    const planned = proof.isPartial ? await planIn(await this.#openGraph('display', { scans: true })) : proven;
    const sources = planned.map((source) => {
      const body = known.bodies?.get((movedTo.get(keyId(source)) ?? source).bucket);
      return body === undefined ? source : { ...source, rewrites: source.rewrites.map((one) => ({ ...one, body })) };
    });
    return { sources, complete: complete && proof.isWhole, ...unindexedField(proof.unindexed) };
  }

  /**
   * Plans the change of one link, unless it leads to its target. Returns `undefined` while the index is catching up.
   * @param written The link as it was written before `moves`. `link` is its present spelling.
   * @param taken Targets that mean other records in this note.
   */
  async planRedirect(
    written: WrittenTarget,
    link: WrittenTarget,
    moves: LinkMoves,
    taken: readonly string[],
  ): Promise<{ readonly rewrites: readonly Rewrite[]; readonly isDead: boolean } | undefined> {
    const { off } = this.#switches;
    if (!(await this.#search.linkIndex().catchUp(MOVE_WAIT_MS))) return undefined;
    const note = moves.note.to;
    const folders = await listTitles(this.#engine);
    const [before, now] = [written.target.trim(), link.target.trim()];
    const options = redirectsOf(written, moves, folders)
      .filter(({ to }) => !taken.includes(to))
      .map((one) => ({ ...one, from: now.slice(0, now.length - before.length + one.from.length) }));
    const targets = options.map(({ kind, from, to, label }) => ({
      kind: label === undefined ? kind : 'address',
      target: to + link.target.trim().slice(from.length),
    }));
    // The target may be deleted, or on other devices.
    const meant = blankKey(moves.target.to);
    const read = await this.#readLacking(namesIn({ ...note, links: [link, ...targets] }, folders), true);
    const graph = await this.#openGraph('proof', { off });
    const resolved = await graph.query('resolve', { keys: [...read, meant], folders }, (all) => [
      note,
      [link, ...targets],
      all,
    ]);
    const [holds, ...fits] = resolved.map((to) => to !== null && isSameKey(to, moves.target.to));
    const best = targets.findIndex(
      (one, at) => fits[at] === true && (graph.isWhole || isPathTo(meant, one, note, folders)),
    );
    const rewrite = holds === true ? undefined : options[best];
    const isDead = resolved[0] === null && graph.isWhole;
    if (rewrite === undefined) return { rewrites: [], isDead };
    // `[[C# notes]]` must not be read as a heading of a renamed note `C`.
    const others = (await this.scan(note.bucket, await this.#readValues(note))).links
      .map(({ kind, target }) => ({ kind, from: target.trim(), to: target.trim() }))
      .filter(({ from }) => from !== rewrite.from && from !== link.target.trim());
    const body = bodiesOf(await this.#tables()).get(note.bucket);
    return { rewrites: [rewrite, ...others].map((one) => ({ ...one, ...(body !== undefined && { body }) })), isDead };
  }

  /** Returns those of `names` that a text may link to: all of them if some texts could not be checked. */
  linkedAmong(names: readonly KeyName[], signal?: AbortSignal): Promise<readonly KeyName[]> {
    return whenIndexed(async () => {
      const { off } = this.#switches;
      if (!(await this.#search.linkIndex().catchUp(WAIT_MS))) return names;
      const graph = await this.#openGraph('proof', { off });
      const linked = await graph.query('linkedFiles', await this.#withTargets([], true), (all) => [names, [], all]);
      return graph.isWhole ? linked : names;
    }, signal);
  }

  /**
   * Finds the files in or below each note's folder that no key outside `notes` links to.
   * @param deleted The last links of those notes that are deleted.
   */
  async findExclusiveAttachments(notes: readonly KeyName[], deleted: readonly KnownKey[] = []): Promise<Attachments> {
    const { off } = this.#switches;
    const complete = await this.#search.linkIndex().catchUp(MOVE_WAIT_MS);
    const graph = await this.#openGraph('proof', { off });
    const live = await this.#withTargets(notes, complete);
    const known = { ...live, keys: withOthers(live.keys, deleted) };
    const files = await graph.query('attachments', known, (all) => [notes, all]);
    return { files, isProven: complete && graph.isWhole };
  }

  /**
   * Finds those of `files` that a note or record outside `items` links to. Unless `isProven`, notes that could not be
   * checked may link to the others.
   * @param isPreview Waits only briefly for the index.
   */
  async linkedFromOutside(
    files: readonly KeyName[],
    items: readonly DeletionItem[],
    isPreview: boolean,
  ): Promise<{ readonly linked: readonly LinkedFile[]; readonly isProven: boolean }> {
    const { off } = this.#switches;
    const complete = await this.#search.linkIndex().catchUp(isPreview ? WAIT_MS : MOVE_WAIT_MS);
    const keys = files.map((file) => ({ ...blankKey(file), isFile: true }));
    const known = { ...(await this.#withTargets([], true)), keys };
    const findIn = (graph: RingGraph) => graph.query('linkedFromOutside', known, (all) => [files, items, all]);
    const proof = await this.#openGraph('proof', { off });
    const proven = await findIn(proof);
    // One owner of each partition suffices to find a link.
    const linked = proof.isPartial ? await findIn(await this.#openGraph('display', { scans: true })) : proven;
    return { linked, isProven: linked.length === files.length || (complete && proof.isWhole) };
  }

  /**
   * Returns those of a bucket's `files` that a note or record links to, apart from the bucket's keys `without`. `linked`
   * is absent if keys that could not be checked may link to the others. With `reachableOnly`, the keys that only
   * offline devices have do not count.
   */
  async linkedFiles(
    bucket: string,
    files: readonly string[],
    without: readonly string[],
    { reachableOnly = false } = {},
  ): Promise<Unindexed & { readonly linked?: ReadonlySet<string> }> {
    const { off } = this.#switches;
    // Devices may come or go while the owners answer, so the ring is probed before and after.
    const probe = async (): Promise<RingState> => (reachableOnly ? 'settled' : probeRing(this.#engine));
    const ring = await probe();
    if (!(await this.#search.linkIndex().catchUp(WAIT_MS))) return {};
    const graph = await this.#openGraph('proof', { off, scans: false });
    const known = { folders: await listTitles(this.#engine), bodies: bodiesOf(await this.#tables()) };
    const nameOf = (key: string): KeyName => ({ bucket, key });
    const find = (keys: readonly KnownKey[]) =>
      graph.query('linkedFiles', { ...known, keys }, (all) => [files.map(nameOf), without.map(nameOf), all]);
    const isInDoubt = (): boolean => (reachableOnly ? off !== this.#switches.off : graph.isPartial);
    const answer = (linked: readonly KeyName[]) => ({ linked: new Set(linked.map(({ key }) => key)) });
    const indexed = await find([]);
    if (indexed.length === files.length) return answer(indexed);
    if (ring === 'unheard' || isInDoubt()) return {};
    const lagging = reachableOnly ? [] : await this.#laggingBuckets(ring);
    const partitioned = reachableOnly ? [] : await this.#owners.partitionedBuckets('proof', [...off, ...lagging]);
    const scanned: (readonly KnownKey[])[] = [];
    // An uncovered bucket may have online owners whose index cannot answer.
    for (const one of new Set([...off, bucket, ...graph.uncovered, ...lagging])) {
      const extent = one === bucket ? { keysMax: Infinity } : { keysMax: SCANNED_SOURCES_MAX, sourcesOnly: true };
      const keys = await this.#scans.scan({
        bucket: one,
        body: known.bodies.get(one),
        needsQuorum: partitioned.includes(one),
        isThorough: lagging.includes(one),
        reachableOnly,
        ...extent,
      });
      if (keys === 'too-large' && off.has(one)) return { unindexed: [one] };
      // In a settled ring, a large bucket with search must not stop expiry, so the answers of its indexes suffice.
      if (keys === 'too-large' && ring === 'settled') continue;
      if (typeof keys === 'string') return {};
      scanned.push(keys);
    }
    // A bucket may be in sync because of a repair that the index has yet to see.
    if (!reachableOnly && !(await this.#search.linkIndex().catchUp(WAIT_MS))) return {};
    const linked = await find(scanned.flat());
    const isProven = async (): Promise<boolean> => ['settled', ring].includes(await probe()) && !isInDoubt();
    return linked.length === files.length || (await isProven()) ? answer(linked) : {};
  }

  /**
   * The buckets in which the indexes that a proof asks may lack a write that an online device has. For a bucket that
   * every device stores, a proof asks only the local index.
   */
  async #laggingBuckets(ring: RingState): Promise<readonly string[]> {
    const listed = await expectWithRetry(this.#engine, { kind: 'buckets' }, 'buckets');
    const buckets = listed.buckets.filter((bucket) => !isInternalBucket(bucket));
    const partitioned = await this.#owners.partitionedBuckets('proof', buckets);
    const lags = await mapLimit(buckets, 1, async (bucket) =>
      partitioned.includes(bucket) ? ring !== 'settled' : !(await isInSync(this.#engine, bucket)),
    );
    return buckets.filter((_, at) => lags[at]);
  }

  async #openGraph(mode: Mode, options: GraphOptions = {}): Promise<RingGraph> {
    const { grant, usedBucket, off = this.#switches.off, scans = mode === 'proof' } = options;
    const listed = await this.#owners.partitionedBuckets(mode, grant?.buckets);
    const partitioned =
      usedBucket === undefined || this.#engine.holdsAll(usedBucket) ? listed : [...listed, usedBucket];
    const exists = async (name: KeyName): Promise<boolean | undefined> => {
      const command = { kind: 'get', ...name, r: 'one', policy: 'thorough' } as const;
      const read = await unlessRefused(expectWithRetry(this.#engine, command, 'read'));
      return read && valuesIn(read).length > 0;
    };
    const scan = async (bucket: string) => {
      const body = bodiesOf(await this.#tables()).get(bucket);
      const needsQuorum = mode === 'proof' && partitioned.includes(bucket);
      return this.#scans.scan({ bucket, body, needsQuorum, keysMax: SCANNED_KEYS_MAX });
    };
    return new RingGraph({
      index: this.#search.linkIndex(),
      owners: this.#owners,
      mode,
      partitioned,
      exists,
      off: [...off].filter((bucket) => grant?.mayRead(bucket) ?? true),
      hasSwitched: () => off !== this.#switches.off,
      scan: scans ? scan : undefined,
    });
  }

  /** Reads the titles of a table only for links that name no key. */
  async #resolve(
    graph: RingGraph,
    { note, targets, deleted }: Params<'resolveLinks'>,
    known: Known,
  ): Promise<Omit<Result<'resolveLinks'>, 'complete'>> {
    const { folders, buckets } = known;
    const byKey = await graph.query('resolve', known, (all) => [note, targets, all, deleted]);
    const wanted = targets
      .filter(({ kind }, at) => kind === 'name' && byKey[at] === null)
      .flatMap((link) => attemptsOf(link, note, folders).map(({ bucket }) => bucket));
    const rows = new LinkableRows(
      await this.#titledRows(
        graph,
        wanted.filter((bucket) => buckets?.includes(bucket) ?? true),
      ),
    );
    const ambiguous: number[] = [];
    const resolved = targets.map((link, at) => {
      const [row] = byKey[at] ? [] : rowsMeant(link, note, { rows, folders });
      if (row?.isUnique === false) ambiguous.push(at);
      return row?.isUnique ? { bucket: row.bucket, key: row.key, fragment: row.fragment } : (byKey[at] ?? null);
    });
    return { resolved, ...(ambiguous.length > 0 && { ambiguous }) };
  }

  /** Scans a row's table for namesakes only if a text may link to the row by its title alone. */
  async #backlinks(
    graph: RingGraph,
    name: KeyName,
    titles: readonly string[],
    known: Known,
  ): Promise<readonly KeyName[]> {
    const find = (rows: readonly TitledRow[]) => graph.query('backlinks', { ...known, rows }, (all) => [name, all]);
    const byKey = await find([]);
    for (const title of titles)
      if ((await find([{ ...name, title }])).length > byKey.length)
        return find(await this.#titledRows(graph, [name.bucket]));
    return byKey;
  }

  /** The rows of those buckets that have a title column. */
  async #titledRows(graph: RingGraph, buckets: readonly string[]): Promise<readonly TitledRow[]> {
    if (buckets.length === 0) return [];
    const tables = await this.#tables();
    const titled = [...new Set(buckets)].filter((bucket) => titleColumn(tables.get(bucket) ?? []) !== undefined);
    const rows = await mapLimit(titled, 1, async (bucket) => {
      const read = await unlessUnreachable(this.#readTitles(bucket));
      if (read?.isComplete !== true && !this.#engine.holdsAll(bucket)) graph.markUncovered(bucket);
      return read?.titles.entries().map(([key, title]) => ({ bucket, key, title })) ?? [];
    });
    return rows.flat();
  }

  async #tables(): Promise<Tables> {
    const schemas = (await unlessUnreachable(listSchemas(this.#engine))) ?? [];
    return new Map(schemas.map(({ bucket, schema }) => [bucket, schema.columns]));
  }

  async #linkingRows(
    graph: RingGraph,
    items: readonly DeletionItem[],
    tables: Tables,
  ): Promise<Omit<Result<'linkingRows'>, 'complete'>> {
    const index = graph.idIndex([...tables].flatMap(([bucket, columns]) => (columns.some(isLink) ? bucket : [])));
    const buckets = new Set(items.map(({ bucket }) => bucket));
    const sources = tablesLinkingTo(tables, buckets);
    // This check comes first, so that an id which arrives meanwhile is not missed by both.
    const mayLack = sources.length > 0 && (await this.#pending.mayLeadTo(index, tables, items));
    const { rows, isPartial } = await findLinkingRows(this.#engine, index, tables, items);
    return { rows, ...((isPartial || mayLack || graph.isPartial) && { partial: true }) };
  }

  /** Reads the keys that the index may lack, and likewise the keys that they link to. */
  async #withTargets(names: readonly KeyName[], isCaughtUp: boolean): Promise<Known> {
    const folders = await listTitles(this.#engine);
    const sources = await this.#readLacking(names, isCaughtUp);
    const read = new Set(names.map(keyId));
    const targets = distinctNames(sources.flatMap((source) => namesIn(source, folders))).filter(
      (name) => !read.has(keyId(name)),
    );
    return {
      keys: [...sources, ...(await this.#readLacking(targets, isCaughtUp))],
      folders,
      bodies: bodiesOf(await this.#tables()),
    };
  }

  #indexesAll(bucket: string): boolean {
    return this.#engine.holdsAll(bucket) && !this.#switches.off.has(bucket);
  }

  /** Reads the keys that the index may lack. A key that is missing or unreachable is left out. */
  async #readLacking(names: readonly KeyName[], isCaughtUp: boolean): Promise<readonly KnownKey[]> {
    const buckets = [...new Set(names.map(({ bucket }) => bucket))];
    const whole = new Set(isCaughtUp ? buckets.filter((bucket) => this.#indexesAll(bucket)) : []);
    const wanted = names.filter(({ bucket }) => !whole.has(bucket));
    const batched = inBatches(this.#engine);
    const found = await mapLimit(wanted, UNSIZED_KEYS, async ({ bucket, key }) => {
      const values = (await unlessRefused(this.#readValues({ bucket, key }, batched))) ?? [];
      return values.length === 0 ? [] : [{ bucket, key, ...(await this.scan(bucket, values)) }];
    });
    return found.flat();
  }

  async #readValues({ bucket, key }: KeyName, engine = this.#engine): Promise<readonly Value[]> {
    const policy = this.#engine.holdsAll(bucket) ? 'local' : 'available';
    const command = { kind: 'get', bucket, key, r: 'one', policy } as const;
    return valuesIn(await expectWithRetry(engine, command, 'read'));
  }
}

/** The title of each sibling, if the key's table has a title column. */
function rowTitlesOf({ bucket, key }: KeyName, values: readonly Value[], tables: Tables): readonly string[] {
  const columns = tables.get(bucket) ?? [];
  if (titleColumn(columns) === undefined) return [];
  return values.map(({ bytes, contentType }) => {
    const row = toTableRow({ key, text: jsonOf({ value: bytes, contentType }) ?? '{}', context: '', siblings: 1 });
    return titleOfRow(key, columns, row?.values ?? {});
  });
}

/** Whether the link names the key by its full path, so that a namesake in another folder cannot take its place. */
function isPathTo(to: KeyName | null | undefined, link: WrittenTarget, note: KeyName, folders: FolderTitles): boolean {
  return exactNamesOf(link, note, folders).some((name) => to && isSameKey(name, to));
}

function isAmong(names: readonly KeyName[]): (name: KeyName) => boolean {
  const ids = new Set(names.map(keyId));
  return (name) => ids.has(keyId(name));
}

/** Appends those of `others` whose names `keys` lacks. */
function withOthers(keys: readonly KnownKey[], others: readonly KnownKey[]): readonly KnownKey[] {
  const isKnown = isAmong(keys);
  return [...keys, ...others.filter((one) => !isKnown(one))];
}

function hasLinkColumn(tables: Tables, { bucket }: KeyName): boolean {
  return tables.get(bucket)?.some(isLink) === true;
}

function bodiesOf(tables: Tables): ReadonlyMap<string, string> {
  return new Map(
    [...tables].flatMap(([bucket, columns]) => {
      const body = bodyColumn(columns);
      return body === undefined ? [] : [[bucket, body.field] as const];
    }),
  );
}

/** The valid keys that a note's links name by their full path. */
function namesIn(
  note: KeyName & { readonly links: readonly WrittenTarget[] },
  folders: FolderTitles,
): readonly KeyName[] {
  return distinctNames(note.links.flatMap((link) => exactNamesOf(link, note, folders))).flatMap(({ bucket, key }) => {
    try {
      return [{ bucket: toBucket(bucket), key: toKey(key) }];
    } catch {
      return [];
    }
  });
}
