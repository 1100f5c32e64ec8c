/**
 * The older writes of an archived store that its team lacks. The team has either deleted them and collected the
 * tombstones, or lost its own copies. Nothing distinguishes the two cases, so the user selects what returns.
 */
import * as v from 'valibot';
import type { Engine } from '../../base/engine/engine.ts';
import type { Keys } from '../../base/engine/keys.ts';
import { unlessRefused } from '../../base/engine/outcomes.ts';
import { COMMENTS_BUCKET, EXPIRY_BUCKET, PEOPLE_BUCKET, TITLES_BUCKET } from '../../base/formats/internal-buckets.ts';
import { internalBucket } from '../../base/formats/internal-buckets.ts';
import { COLUMNS_BUCKET, PARTS_BUCKET } from '../../../p2p/index.ts';
import { isLive } from '../../base/formats/versions.ts';
import type { KeyName, OlderItem, OlderItems } from '../../contract/index.ts';
import { type DerivedFrom, locateVersionRecord } from '../../data/moves/index.ts';
import { keyId } from '../../shared/same-key.ts';
import { threadKindOf } from './restored-comments.ts';
import { type ImportChoice, importLines } from './transfer-import.ts';

const LISTED_MAX = 1_000;
/** The internal buckets whose contents users see. Each is one item, because its keys mean nothing to them. */
const GROUPS = new Map<string, NonNullable<OlderItem['group']>>([
  [COLUMNS_BUCKET, 'columns'],
  [COMMENTS_BUCKET, 'comments'],
  [EXPIRY_BUCKET, 'expiry'],
  [PEOPLE_BUCKET, 'people'],
  [TITLES_BUCKET, 'titles'],
]);

export const OLDER_SELECTION = v.union([
  v.literal('all'),
  v.pipe(v.array(v.strictObject({ bucket: v.string(), key: v.string() })), v.maxLength(LISTED_MAX), v.readonly()),
]);

/** Compares the older lines with the team in a dry run. */
export async function findOlderItems(
  engine: Engine,
  lines: AsyncIterable<Buffer>,
  choice: ImportChoice,
): Promise<OlderItems> {
  // A key has one line for the device's copy, and one for each hint that differs.
  const items = new Map<string, OlderItem>();
  const { superseded } = await importLines(engine, lines, {
    ...choice,
    dryRun: true,
    onLacking(line, becomes) {
      const group = GROUPS.get(line.bucket);
      const isListed = line.bucket === COMMENTS_BUCKET ? threadKindOf(line) === 'comment' : line.siblings.some(isLive);
      if (group === undefined && internalBucket(line.bucket) !== undefined) return;
      if (becomes === undefined && !isListed) return;
      const name = itemNameOf(line);
      items.set(keyId(name), { ...name, ...(group && { group }), ...(becomes && { becomes }) });
    },
  });
  const sorted = [...items].toSorted(([a], [b]) => (a < b ? -1 : 1));
  return { count: items.size, first: sorted.slice(0, LISTED_MAX).map(([, item]) => item), superseded };
}

/** Whether the record is live in the team, under any key. False if it cannot be read. */
export async function hasRecord(keys: Keys, { name, past }: DerivedFrom): Promise<boolean> {
  return (await unlessRefused(locateVersionRecord(keys, name, { past })))?.found.state === 'live';
}

/** Returns a test for the keys that a restore of these items needs. File parts follow their files without it. */
export function keysOfItems(items: readonly KeyName[]): (name: KeyName) => boolean {
  const ids = new Set(items.map(keyId));
  // Logs of moves, ledgers and ids identify records, and bring none back.
  const isBookkeeping = (bucket: string): boolean =>
    internalBucket(bucket) !== undefined && !GROUPS.has(bucket) && bucket !== PARTS_BUCKET;
  return (name) => (isBookkeeping(name.bucket) ? ids.size > 0 : ids.has(keyId(itemNameOf(name))));
}

function itemNameOf({ bucket, key }: KeyName): KeyName {
  return { bucket, key: GROUPS.has(bucket) ? '' : key };
}
