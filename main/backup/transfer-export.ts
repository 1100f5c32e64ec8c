/**
 * Export: JSON Lines (`backup-line.ts`), buckets and keys in order. What cannot be read ends the
 * export with a failure: half a backup must not look like a whole one. On request, and on a device that has not
 * fetched all of its own, as after its folder was put back from a copy, an export with too few others around has
 * what can be had. That it may lack something is said before the first line.
 *
 * The parts of a file come before its key, as keys of a bucket of their own: each release can import them.
 */
import { DEFAULT_SETTINGS, PARTS_BUCKET, type BucketSettings, type ExportOutcome } from '../../p2p/index.ts';
import { decodeManifest } from '../formats/manifest.ts';
import { partKey } from '../files/parts.ts';
import type { Engine } from '../engine/engine.ts';
import { expect } from '../engine/answers.ts';
import { ApiError } from '../contract/api-error.ts';
import { Away } from '../engine/away.ts';
import { keyLine, settingsLine } from './backup-line.ts';
import { ASKED_BUCKET } from '../records/everywhere.ts';
import { everyKey, mustBeWhole } from '../engine/every-key.ts';
import { executeHearingAll, executePatiently } from '../engine/backoff.ts';
import { t } from '../shared/messages/errors.ts';

export interface ExportLine {
  /** With its line feed. */
  readonly text: string;
  readonly kind: 'key' | 'settings' | 'part';
  /** It is a file, and no device that can be reached has all of its contents. */
  readonly isWithoutContents?: true;
}

export interface ExportChoice {
  /** Takes what can be had, however few devices are there. */
  readonly isReachable?: boolean;
  /** Called before the first line if later writes may be missing, with the devices that may have them. */
  readonly onStale?: (missed: { readonly away?: readonly string[] }) => void;
}

/** @throws ApiError when a partition or a key cannot be read. */
export async function* exportLines(
  engine: Engine,
  only: string | undefined,
  choice: ExportChoice = {},
): AsyncGenerator<ExportLine, void> {
  const {
    buckets,
    configured,
    partial,
    isMaybeStale = false,
  } = expect(await executePatiently(engine, { kind: 'buckets' }), 'buckets');
  const settings = new Map(
    configured.filter(({ bucket }) => bucket !== ASKED_BUCKET).map((one) => [one.bucket, one.settings]),
  );
  const names = only === undefined ? [...new Set([...buckets, ...settings.keys()])] : [only];
  const reading = await readingOf(
    engine,
    { names, settings, unasked: only === undefined ? partial : [], isMaybeStale },
    choice,
  );
  const ofParts = settings.get(PARTS_BUCKET);
  let isSaid = ofParts === undefined;
  for (const bucket of names.filter((name) => name !== PARTS_BUCKET)) {
    const own = settings.get(bucket);
    if (own !== undefined) yield { text: settingsLine(bucket, own), kind: 'settings' };
    for await (const line of keyLines(engine, bucket, reading)) {
      // Only exports with files name the bucket of their parts.
      if (line.kind === 'part' && !isSaid && ofParts !== undefined)
        yield { text: settingsLine(PARTS_BUCKET, ofParts), kind: 'settings' };
      isSaid ||= line.kind === 'part';
      yield line;
    }
  }
}

interface Reading {
  readonly acceptsStale: boolean;
  /** Whoever gets the export knows that it may lack something. */
  readonly isTold: boolean;
}

interface Exported {
  readonly names: readonly string[];
  readonly settings: ReadonlyMap<string, BucketSettings>;
  /** Partitions that could not be asked which buckets there are. */
  readonly unasked: readonly number[];
  readonly isMaybeStale: boolean;
}

/** @throws ApiError if something may be missing, and the request is for all there is. */
async function readingOf(
  engine: Engine,
  { names, settings, unasked, isMaybeStale }: Exported,
  { isReachable = false, onStale }: ExportChoice,
): Promise<Reading> {
  // Contents of files may be out of reach though all records are there.
  const looked = names
    .filter((name) => name !== PARTS_BUCKET)
    .concat(isReachable && settings.has(PARTS_BUCKET) ? [PARTS_BUCKET] : []);
  const { isShort, away } = await whatMayLack(
    engine,
    looked.map((name) => [name, settings.get(name) ?? DEFAULT_SETTINGS]),
  );
  const acceptsStale = isMaybeStale || (isReachable && (isShort || unasked.length > 0));
  if (!acceptsStale) mustBeWhole(unasked, isShort, away.field.away);
  const isTold = acceptsStale || away.field.away !== undefined;
  if (isTold) onStale?.(away.field);
  return { acceptsStale, isTold };
}

async function* keyLines(
  engine: Engine,
  bucket: string,
  { acceptsStale, isTold }: Reading,
): AsyncGenerator<ExportLine, void> {
  const ask = isTold ? executePatiently : executeHearingAll;
  const readFrom = async (from: string, key: string): Promise<ExportOutcome> =>
    expect(await ask(engine, { kind: 'export', bucket: from, key, acceptsStale }), 'exported');
  const read = (key: string): Promise<ExportOutcome> => readFrom(bucket, key);
  for await (const { key, found } of everyKey(engine, {
    bucket,
    withDeleted: true,
    acceptsStale,
    mustHearAll: !isTold,
    read,
  })) {
    let isWithoutContents = false;
    for (const part of partsOf(found)) {
      const stored = await readFrom(PARTS_BUCKET, part).catch((error: unknown) => {
        if (acceptsStale && error instanceof ApiError && error.code === 'QUORUM_UNREACHABLE') return undefined;
        throw error;
      });
      if (stored?.siblings.some(({ value }) => value !== undefined) === true)
        yield { text: keyLine(PARTS_BUCKET, part, stored), kind: 'part' };
      else if (acceptsStale) isWithoutContents = true;
      else
        throw new ApiError(
          'QUORUM_UNREACHABLE',
          t.phrase('exportLacksPart', { key }),
          NOWHERE,
        );
    }
    if (found.siblings.length > 0)
      yield { text: keyLine(bucket, key, found), kind: 'key', ...(isWithoutContents && { isWithoutContents }) };
  }
}

/** Buckets with equal quorums lack the same: one page of one of them tells. */
async function whatMayLack(
  engine: Engine,
  buckets: readonly (readonly [name: string, settings: BucketSettings])[],
): Promise<{ readonly isShort: boolean; readonly away: Away }> {
  const one = new Map(buckets.map(([name, { n, r, w }]) => [`${n} ${r} ${w}`, name]));
  const away = new Away();
  let isShort = false;
  for (const bucket of one.values()) {
    const page = expect(
      await executePatiently(engine, {
        kind: 'list',
        bucket,
        prefix: '',
        limit: 1,
        withDeleted: true,
        isThorough: true,
      }),
      'listed',
    );
    isShort ||= page.partial.length > 0 || page.isMaybeStale === true;
    away.note(page);
  }
  return { isShort, away };
}

const NOWHERE = { needed: 1, acks: 0, durable: 0 };

/** Keys of the parts of all files among its siblings. */
function partsOf({ siblings }: ExportOutcome): ReadonlySet<string> {
  const files = siblings.flatMap(({ value, contentType }) => (value && decodeManifest(value, contentType)) ?? []);
  return new Set(files.flatMap(({ id, hashes }) => hashes.map((hash, index) => partKey(id, index, hash))));
}
