/** Remembers in the store which occurrences this device has shown, one row for each. */
import { createHash } from 'node:crypto';
import * as v from 'valibot';
import type { Store } from '../../../p2p/index.ts';
import type { KeyName, Occurrence } from '../../contract/index.ts';
import { mapLimit } from '../../shared/each-limit.ts';
import { savedRows, type SavedRows, savedValueOrUndefined } from '../../base/runtime/saved.ts';
import { daysBetween } from './days.ts';

export interface ShownPorts {
  readonly store: Pick<Store, 'meta' | 'commit'>;
  /** Returns the key that a record was moved to. */
  readonly movedTo: (name: KeyName) => Promise<KeyName | undefined>;
  /** Called if the store refuses. The occurrences are then remembered until the member stops. */
  readonly onError: (error: unknown) => void;
}

interface Entry extends Occurrence {
  readonly shownOn: string;
}

const ROWS = 'reminded/';
/** An occurrence that is no longer due is remembered for so long, in case an undo or a restore brings it back. */
const KEPT_DAYS = 30;
/** A change of time zone can put the day back by one. */
const BACK_DAYS = 1;
const READS_AT_ONCE = 16;

const schema = v.object({
  bucket: v.string(),
  key: v.string(),
  field: v.string(),
  date: v.string(),
  shownOn: v.string(),
});

export class Shown {
  readonly #ports: ShownPorts;
  readonly #rows: SavedRows<Entry>;
  #entries: Map<string, Entry> | undefined;

  constructor(ports: ShownPorts) {
    this.#ports = ports;
    this.#rows = savedRows(ports.store, ROWS, { schema });
  }

  /**
   * Returns the occurrences that were not shown before, and records them. Calls must not overlap.
   * @param due All occurrences whose reminder has begun.
   * @param partial The buckets in which an occurrence may be due although `due` lacks it.
   */
  async take<T extends Occurrence>(
    due: readonly T[],
    today: string,
    partial: readonly string[],
  ): Promise<readonly T[]> {
    const entries = (this.#entries ??= await this.#load());
    const current = new Map(due.map((one) => [idOf(one), one]));
    const added = [...current].filter(([id]) => !entries.has(id));
    const gone = [...entries].filter(([id]) => !current.has(id));

    const dates = new Set(added.map(([, { date }]) => date));
    const maybeMoved = gone.filter(([, { date }]) => dates.has(date));
    const renamed = new Set(
      await mapLimit(maybeMoved, READS_AT_ONCE, async ([, entry]) =>
        idOf({ ...entry, ...(await this.#ports.movedTo(entry)) }),
      ),
    );

    // An entry from the future was shown by a wrong clock. Forgetting it lets the reminder come at the right time.
    const expired = gone.filter(([, { bucket, shownOn }]) => {
      const age = daysBetween(shownOn, today);
      return (age > KEPT_DAYS && !partial.includes(bucket)) || age < -BACK_DAYS;
    });
    for (const [id] of expired) entries.delete(id);
    for (const [id, { bucket, key, field, date }] of added)
      entries.set(id, { bucket, key, field, date, shownOn: today });
    await this.#save([...expired, ...added].map(([id]) => [id, entries.get(id)]));
    return added.flatMap(([id, one]) => (renamed.has(id) ? [] : [one]));
  }

  async #load(): Promise<Map<string, Entry>> {
    const entries = [...(await this.#rows.all()).values()].flatMap((read) => savedValueOrUndefined(read) ?? []);
    return new Map(entries.map((entry) => [idOf(entry), entry]));
  }

  async #save(changes: readonly (readonly [string, Entry | undefined])[]): Promise<void> {
    if (changes.length === 0) return;
    const { store, onError } = this.#ports;
    const rows = changes.map(([id, entry]) =>
      this.#rows.mutation(createHash('sha256').update(id).digest('base64url'), entry),
    );
    await store.commit(rows).catch(onError);
  }
}

function idOf({ bucket, key, field, date }: Occurrence): string {
  return JSON.stringify([bucket, key, field, date]);
}
