/**
 * The zone and weight of this device. Each comes from its option, else from `place.json`, which outlives a store, else
 * from the device's member record, which is the only source in a data folder of release 0.4 or earlier.
 */
import * as v from 'valibot';
import { WEIGHT_MAX, ZONE_BYTES_MAX } from '../../../p2p/bounds.ts';
import {
  decodeRecord,
  isEarlyLeave,
  MEMBER_ROW,
  type MemberId,
  type MemberRecord,
  type Store,
} from '../../../p2p/index.ts';
import type { Log } from '../runtime/scope.ts';
import type { StartOptions } from './options.ts';
import { openSettings } from './settings-file.ts';
import type { DataFiles } from '../runtime/data-files.ts';

type Place = Pick<MemberRecord, 'zone' | 'weight'>;

const DEFAULT_PLACE: Place = { zone: undefined, weight: 1 };

const savedPlace = v.object({
  version: v.literal(1),
  zone: v.nullable(v.pipe(v.string(), v.nonEmpty(), v.maxBytes(ZONE_BYTES_MAX))),
  weight: v.pipe(v.number(), v.minValue(0), v.maxValue(WEIGHT_MAX)),
});

/** Returns the place for this start, and saves it. A failed save is only logged, so that a full disk stops no start. */
export async function openPlace(
  files: DataFiles,
  options: StartOptions,
  store: Store,
  self: MemberId,
  log: Log,
): Promise<Place> {
  const file = await openSettings(files, 'place.json', savedPlace);
  for (const path of file.unreadable()) log('warn', 'A file with the zone and weight is unreadable.', { path });
  const saved = file.value && { zone: file.value.zone ?? undefined, weight: file.value.weight };
  const known = saved ?? (await recordedPlace(store, self));
  const zone = options.zone === null ? undefined : (options.zone ?? known.zone);
  const weight = options.weight ?? known.weight;
  if ([known, saved ?? DEFAULT_PLACE].some((place) => place.zone !== zone || place.weight !== weight)) {
    await file
      .write({ version: 1, zone: zone ?? null, weight })
      .catch((error: unknown) => log('warn', 'The zone and weight could not be saved.', { err: error }));
  }
  return { zone, weight };
}

async function recordedPlace(store: Store, self: MemberId): Promise<Place> {
  const [row] = await store.meta(MEMBER_ROW + self);
  if (row === undefined) return DEFAULT_PLACE;
  try {
    const record = decodeRecord(row.bytes);
    // The weight of an early leave is not the user's choice.
    return isEarlyLeave(record) ? { ...DEFAULT_PLACE, zone: record.zone } : record;
  } catch {
    // The engine reports a malformed record when it starts.
    return DEFAULT_PLACE;
  }
}
