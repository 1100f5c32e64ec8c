/**
 * Exports buckets and keys in order, as JSON Lines (`backup-line.ts`). A failed read fails the export, so that a
 * partial backup never looks complete. Notes that the listing has missed because they moved come last.
 *
 * On request, an export contains only what is reachable. A device that has not fetched all of its partitions, such as
 * one restored from a copy, needs no quorum, but still needs one copy of each partition and each file. In both cases,
 * the caller is warned before the first line.
 *
 * A file's parts precede its key, as keys of a separate bucket. Siblings that share a part list it once.
 */
import {
  COLUMNS_BUCKET,
  COUNTS_BUCKET,
  DEFAULT_SETTINGS,
  IDS_BUCKET,
  isInternalBucket,
  PARTS_BUCKET,
  type BucketSettings,
  type ExportOutcome,
  type ListOutcome,
  type Outcome,
  type RingDoubt,
} from '../../../p2p/index.ts';
import { manifestsIn } from '../../base/formats/manifest.ts';
import { COMMENTS_BUCKET, internalBucket, ORDER_BUCKET, PEOPLE_BUCKET } from '../../base/formats/internal-buckets.ts';
import type { Engine } from '../../base/engine/engine.ts';
import { expect, unlessUnreachable } from '../../base/engine/outcomes.ts';
import { ApiError } from '../../contract/api-error.ts';
import { OfflineDeviceCollector } from '../../base/engine/away.ts';
import { doubtAboutBuckets } from '../../base/engine/unheard.ts';
import { NoteWalk } from '../../data/moves/index.ts';
import { keptLines, type KeptSource } from './kept-lines.ts';
import { LineAuthors } from './line-authors.ts';
import {
  type ExportedKey,
  type ExportLine,
  isBackedUp,
  keyLine,
  type RelatedKey,
  schemaField,
  settingsLine,
  appendLineField,
  withRelated,
} from './backup-line.ts';
import { fetchMissed } from '../../base/engine/fetch-missed.ts';
import { LineIdentity } from './line-identity.ts';
import { everyKey, readKeysInGroups, requireCompleteListing } from '../../base/engine/every-key.ts';
import {
  executeAwaitingOwners,
  executeRequiringAllOwners,
  executeWhile,
  executeWithRetry,
} from '../../base/engine/backoff.ts';
import { t } from '../../shared/messages/errors.ts';
import { inBatches } from '../../base/engine/batches.ts';
import { openKeys } from '../../base/engine/keys.ts';
import type { KeyName } from '../../contract/index.ts';
import { isLive } from '../../base/formats/versions.ts';
import { FOLDER_PROPERTIES } from '../../data/folder-properties/properties.ts';

/** Keeps the line of a record with very many comments, or of a table with very many places, within the limits of an import. */
const RELATED_MAX = 1_000;

export interface ExportChoice {
  /** Exports whatever is reachable, however few devices are online. */
  readonly isReachable?: boolean;
  /** Appends the changes that this device has kept since its demotion. */
  readonly kept?: KeptSource;
  /**
   * Called before the first line if newer writes may be missing, with the devices that may have them. Called later if
   * the properties of a bucket that appears during the export are unreachable, or if a ring change raises a doubt.
   */
  readonly onStale?: (missed: { readonly away?: readonly string[] }) => void;
  /** Called with the devices that may have acknowledged writes in another ring, whenever a read reports any. */
  readonly onUnheard?: (members: readonly string[]) => void;
  /** Called with each page of keys. Further devices may go offline during the export. */
  readonly onPage?: (page: ListOutcome) => void;
  /**
   * Returns the line for a file's part, or `undefined` if the part is unavailable. The file is then marked, and the
   * export continues. `read` fetches the part.
   */
  readonly partLine?: (key: string, read: () => Promise<ExportOutcome | undefined>) => Promise<string | undefined>;
  /** Returns the line for a key, in place of the usual one. */
  readonly keyLine?: (bucket: string, key: string, found: ExportOutcome) => Promise<string>;
}

/** @throws ApiError when a partition or a key cannot be read. */
export async function* exportLines(
  engine: Engine,
  only: string | undefined,
  choice: ExportChoice = {},
): AsyncGenerator<ExportLine, void> {
  // A device that has just started is cut off until it has connected to its teammates.
  const isCutOff = (outcome: Outcome): boolean =>
    choice.isReachable !== true && outcome.kind === 'buckets' && outcome.isMaybeStale === true;
  const listed = expect(await executeWhile(engine, { kind: 'buckets' }, isCutOff), 'buckets');
  const { buckets, configured, partial, isMaybeStale = false } = listed;
  const settings = new Map(
    configured.filter(({ bucket }) => isBackedUp(bucket)).map((one) => [one.bucket, one.settings]),
  );
  const names = only === undefined ? [...new Set([...buckets.filter(isBackedUp), ...settings.keys()])] : [only];
  const rank = (bucket: string): number =>
    ['first', 'any', 'last'].indexOf(internalBucket(bucket)?.teamBackup ?? 'any');
  names.sort((a, b) => rank(a) - rank(b));
  const doubt = only === undefined ? await doubtAboutBuckets(engine) : {};
  const reading = await prepareExportReading(
    engine,
    { names, settings, unasked: only === undefined ? partial : [], isMaybeStale, doubt },
    choice,
  );
  // These buckets are listed locally.
  for (const bucket of only === undefined ? [] : [IDS_BUCKET, COMMENTS_BUCKET, ORDER_BUCKET, PEOPLE_BUCKET])
    if (settings.has(bucket)) await fetchMissed(engine, bucket);
  const { properties, isComplete } = await readProperties(engine, { names, settings, isTeam: only === undefined });
  if (!isComplete && !reading.isTold) choice.onStale?.({});
  const lines = bucketLines(engine, { names, settings, properties, isTeam: only === undefined }, reading);
  const ofColumns = settings.get(COLUMNS_BUCKET);
  yield* only === undefined || ofColumns === undefined ? lines : withSchema(engine, only, ofColumns, lines);
  if (choice.kept !== undefined) yield* keptLines(choice.kept, only);
}

interface Buckets extends Pick<Exported, 'names' | 'settings'> {
  readonly properties: ReadonlyMap<string, readonly RelatedKey[]>;
  readonly isTeam: boolean;
}

async function* bucketLines(
  engine: Engine,
  { names, settings, properties, isTeam }: Buckets,
  reading: Reading,
): AsyncGenerator<ExportLine, void> {
  const { acceptsStale, isTold } = reading;
  const ask = isTold ? executeWithRetry : executeRequiringAllOwners;
  const batched = inBatches(engine);
  const reportDoubt = ({ unheard }: RingDoubt): void => {
    if (unheard === undefined) return;
    reading.onUnheard?.(unheard);
    if (!isTold) reading.onStale?.({ away: unheard });
  };
  const read = async (name: KeyName): Promise<ExportOutcome> => {
    const found = expect(await ask(batched, { kind: 'export', ...name, acceptsStale }), 'exported');
    // A file's parts never change.
    if (name.bucket !== PARTS_BUCKET) reportDoubt(found);
    return found;
  };
  const includes = ({ bucket }: KeyName): boolean => isTeam || names.includes(bucket);
  const notes = new NoteWalk(engine, { read, includes, acceptsStale, replacesEarlier: true });
  const identity = new LineIdentity(batched, settings);
  const authors = new LineAuthors(engine, isTeam ? engine.members().map(({ record }) => record.member) : []);
  const ofParts = settings.get(PARTS_BUCKET);
  /** Only an export with files or quotas includes the settings of the parts bucket, before the first of them. */
  const partsSettings: ExportLine[] =
    ofParts === undefined ? [] : [{ text: settingsLine(PARTS_BUCKET, ofParts), kind: 'settings' }];
  async function* streamKeyLines(name: KeyName, found: ExportedKey): AsyncGenerator<ExportLine, void> {
    for await (const line of keyLines(name, found, read, reading)) {
      if (line.kind === 'part') yield* partsSettings.splice(0);
      const text = line.kind === 'part' ? line.text : authors.addTo(line.text, [found, ...(found.related ?? [])]);
      yield { ...line, text, ...(name.bucket === COLUMNS_BUCKET && { kind: 'settings' }) };
    }
  }
  function* firstLines(
    bucket: string,
    own?: BucketSettings,
    related: readonly RelatedKey[] = [],
  ): Generator<ExportLine> {
    if (related.some((one) => one.bucket === PARTS_BUCKET)) yield* partsSettings.splice(0);
    if (own === undefined && related.length === 0) return;
    const text = settingsLine(bucket, own ?? DEFAULT_SETTINGS);
    for (let at = 0; at === 0 || at < related.length; at += RELATED_MAX)
      yield { text: withRelated(text, related.slice(at, at + RELATED_MAX)), kind: 'settings' };
  }
  for (const bucket of names.filter((name) => name !== PARTS_BUCKET)) {
    const aliases = isTeam ? [] : await identity.readAliases();
    yield* firstLines(bucket, settings.get(bucket), [...(properties.get(bucket) ?? []), ...aliases]);
    for await (const { key, found } of everyKey(engine, {
      bucket,
      ...(bucket === COUNTS_BUCKET ? await ledgerListing(engine) : { withDeleted: true }),
      onAway(page) {
        if (!reading.acceptsGaps) requireEveryPartition(page);
        reportDoubt(page);
        reading.onPage?.(page);
      },
      acceptsStale,
      requiresAllOwners: !isTold,
      listsFirst: !isTeam,
      async read(listed, hasValue) {
        const name = { bucket, key: listed };
        const note = await notes.read(name, hasValue);
        return note && identity.addRecordOrigins(name, note, !isTeam);
      },
    }))
      if (found !== undefined) yield* streamKeyLines({ bucket, key }, found);
  }
  const begun = new Set(names);
  for await (const { name, found } of notes.catchUp()) {
    const { bucket } = name;
    // Notes have moved to a further bucket during the export, so the earlier lines may lack its properties.
    if (!begun.has(bucket)) {
      const own = engine.bucketsWithSettings().find((one) => one.bucket === bucket)?.settings;
      const late = await readProperties(engine, { names: [bucket], settings, isTeam: false });
      if (!late.isComplete && !isTold) reading.onStale?.({});
      const lines = firstLines(bucket, own, late.properties.get(bucket));
      yield* withSchema(engine, bucket, engine.bucketSettings(COLUMNS_BUCKET), lines);
    }
    begun.add(bucket);
    yield* streamKeyLines(name, await identity.addRecordOrigins(name, found, true));
  }
}

/** Reads the properties that belong in each bucket's `related`. */
async function readProperties(
  engine: Engine,
  { names, settings, isTeam }: Omit<Buckets, 'properties'>,
): Promise<Pick<Buckets, 'properties'> & { readonly isComplete: boolean }> {
  const properties = new Map<string, RelatedKey[]>(names.map((name) => [name, []]));
  const keys = openKeys(engine);
  let isComplete = true;
  const readAlways = async (name: KeyName): Promise<readonly RelatedKey[]> => {
    // The key has few owners, and their absence must not prevent a backup.
    const found = await unlessUnreachable(keys.export(name));
    isComplete &&= found !== undefined && engine.ownersOf(name.bucket, name.key).length > 0;
    return found?.siblings.some(isLive) === true ? [{ ...name, ...found }] : [];
  };
  const readRelated = async (name: KeyName): Promise<readonly RelatedKey[]> => {
    const found = await keys.export(name);
    return found.siblings.length > 0 ? [{ ...name, ...found }] : [];
  };
  for (const [folder, related] of properties)
    for (const [bucket, { backup, keys: keysOf }] of Object.entries(FOLDER_PROPERTIES)) {
      const isAlways = backup === 'alwaysRelated' && !isInternalBucket(folder);
      if (!settings.has(bucket) || !(isAlways || (backup === 'related' && !isTeam))) continue;
      const read = (key: string) => (isAlways ? readAlways : readRelated)({ bucket, key });
      for await (const { found } of readKeysInGroups((await keysOf?.(engine, folder)) ?? [folder], read))
        related.push(...found);
    }
  return { properties, isComplete };
}

/**
 * Each expired movement of a count leaves a tombstone, and no import needs it. Comparing Merkle trees first lets this
 * device list the ledger alone, from its index of live keys.
 */
async function ledgerListing(engine: Engine): Promise<{ readonly withDeleted: false; readonly isHere: boolean }> {
  return { withDeleted: false, isHere: await fetchMissed(engine, COUNTS_BUCKET) };
}

/**
 * Adds a bucket's columns and views to its first line. Every device has them, so their quorum must not hold up the
 * export.
 */
async function* withSchema(
  engine: Engine,
  bucket: string,
  settings: BucketSettings,
  lines: AsyncIterable<ExportLine> | Iterable<ExportLine>,
): AsyncGenerator<ExportLine, void> {
  const found = await openKeys(engine).export({ bucket: COLUMNS_BUCKET, key: bucket });
  let field = found.siblings.length === 0 ? undefined : schemaField(settings, found);
  // The lines of a file's parts may come first.
  const start = `{"bucket":${JSON.stringify(bucket)},`;
  for await (const line of lines) {
    if (field !== undefined && line.text.startsWith(start)) {
      yield { ...line, text: appendLineField(line.text, field) };
      field = undefined;
    } else yield line;
  }
  if (field !== undefined)
    yield { text: appendLineField(settingsLine(bucket, DEFAULT_SETTINGS), field), kind: 'settings' };
}

interface Reading extends Pick<ExportChoice, 'partLine' | 'keyLine' | 'onPage' | 'onStale' | 'onUnheard'> {
  readonly acceptsStale: boolean;
  /** True if the export continues without partitions and files of which no copy is reachable. */
  readonly acceptsGaps: boolean;
  /** True if the caller was warned that the export may be incomplete. */
  readonly isTold: boolean;
}

interface Exported {
  readonly names: readonly string[];
  readonly settings: ReadonlyMap<string, BucketSettings>;
  /** Partitions that could not be queried for their buckets. */
  readonly unasked: readonly number[];
  readonly isMaybeStale: boolean;
  /** The doubt about `names`. */
  readonly doubt: RingDoubt;
}

/** @throws ApiError if a complete export is required and data may be missing. */
async function prepareExportReading(
  engine: Engine,
  { names, settings, unasked, isMaybeStale, doubt }: Exported,
  { isReachable = false, ...callbacks }: ExportChoice,
): Promise<Reading> {
  // File parts may be unreachable even if all records are reachable.
  const looked = names
    .filter((name) => name !== PARTS_BUCKET)
    .concat(isReachable && settings.has(PARTS_BUCKET) ? [PARTS_BUCKET] : []);
  const pages = await samplePages(
    engine,
    looked.map((name) => [name, settings.get(name) ?? DEFAULT_SETTINGS]),
    isReachable && engine.members().some(({ liveness }) => liveness !== 'alive'),
  );
  const away = new OfflineDeviceCollector();
  for (const page of pages) away.note(page);
  const acceptsStale = isMaybeStale || (isReachable && (away.isIncomplete || unasked.length > 0));
  const acceptsGaps = acceptsStale && isReachable;
  if (!acceptsGaps) {
    requireCompleteListing(unasked, away.isIncomplete && !acceptsStale, away.field.away);
    for (const page of pages) requireEveryPartition(page);
  }
  away.note(doubt);
  if (doubt.unheard !== undefined) callbacks.onUnheard?.(doubt.unheard);
  const isTold = acceptsStale || away.field.away !== undefined;
  if (isTold) callbacks.onStale?.(away.field);
  return { acceptsStale, acceptsGaps, isTold, ...callbacks };
}

function requireEveryPartition({ partial, isFromOldCopy, away }: ListOutcome): void {
  if (isFromOldCopy !== true) requireCompleteListing(partial, false, away);
}

/** The line of a key, after those of its parts. */
async function* keyLines(
  { bucket, key }: KeyName,
  found: ExportedKey,
  read: (name: KeyName) => Promise<ExportOutcome>,
  { acceptsGaps, partLine, keyLine: ownLine }: Reading,
): AsyncGenerator<ExportLine, void> {
  const readPart = (part: string): Promise<ExportOutcome | undefined> => {
    const reading = read({ bucket: PARTS_BUCKET, key: part });
    return acceptsGaps ? unlessUnreachable(reading) : reading;
  };
  let isWithoutContents = false;
  for (const part of partsOf(found)) {
    const text = await (partLine ?? lineWithContents)(part, () => readPart(part));
    if (text !== undefined) yield { text, kind: 'part' };
    else if (acceptsGaps || partLine !== undefined) isWithoutContents = true;
    else throw new ApiError('QUORUM_UNREACHABLE', t.phrase('exportLacksPart', { key }), NOWHERE);
  }
  if (found.siblings.length === 0) return;
  const text = ownLine === undefined ? keyLine(bucket, key, found) : await ownLine(bucket, key, found);
  const { related = [] } = found;
  const lineFrom = (at: number): string => withRelated(text, related.slice(at, at + RELATED_MAX));
  yield { text: lineFrom(0), kind: 'key', ...(isWithoutContents && { isWithoutContents }) };
  for (let at = RELATED_MAX; at < related.length; at += RELATED_MAX) yield { text: lineFrom(at), kind: 'key' };
}

async function lineWithContents(
  key: string,
  read: () => Promise<ExportOutcome | undefined>,
): Promise<string | undefined> {
  const stored = await read();
  return stored?.siblings.some(({ value }) => value !== undefined) === true
    ? keyLine(PARTS_BUCKET, key, stored)
    : undefined;
}

/**
 * Buckets with equal quorums have equal availability, so one page of one such bucket is enough to check.
 * @param checksEach Checks every bucket, because the owners of a new one may be waiting for an offline device.
 */
async function samplePages(
  engine: Engine,
  buckets: readonly (readonly [name: string, settings: BucketSettings])[],
  checksEach: boolean,
): Promise<readonly ListOutcome[]> {
  const one = new Map(buckets.map(([name, { n, r, w }]) => [checksEach ? name : `${n} ${r} ${w}`, name]));
  const pages: ListOutcome[] = [];
  const list = { kind: 'list', prefix: '', limit: 1, withDeleted: true, isThorough: true } as const;
  // An online owner counts as away until it has received a new bucket's settings and fetched its partitions.
  const isOnline = (member: string): boolean =>
    engine.members().some(({ record, liveness }) => record.member === member && liveness === 'alive');
  for (const bucket of one.values())
    pages.push(expect(await executeAwaitingOwners(engine, { ...list, bucket }, isOnline), 'listed'));
  return pages;
}

const NOWHERE = { needed: 1, acks: 0, durable: 0 };

/** The keys of the parts of every file among the siblings. */
function partsOf({ siblings }: ExportOutcome): ReadonlySet<string> {
  const files = manifestsIn(siblings);
  return new Set(files.flatMap(({ parts }) => parts.map(({ key }) => key)));
}
