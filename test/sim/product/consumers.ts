/** A consumer of each device's change feed. It reads the store directly, so that it does not change the run. */
import { ApiError } from '../../../main/contract/api-error.ts';
import { isInternalBucket, type Store } from '../../../p2p/index.ts';
import type { Device } from '../../members/virtual-team.ts';
import { demand } from '../checkers/violation.ts';
import { apiOf, placeOf } from './view.ts';

interface Copy {
  cursor: string;
  /** The clock hashes of the live keys, by place. */
  readonly hashes: Map<string, string | undefined>;
}

export class Consumers {
  readonly #copies = new Map<Device, Copy>();

  /** Applies the new changes, and demands that each copy equals its device's keys. The members must be idle. */
  async check(devices: readonly Device[]): Promise<void> {
    for (const device of devices.filter(({ isRunning }) => isRunning)) {
      const stored = await hashesIn(device.store);
      try {
        const { hashes } = await this.#follow(device, stored);
        for (const place of new Set([...hashes.keys(), ...stored.keys()]))
          demand(hashes.get(place) === stored.get(place), 'feed', () => `the feed of ${device.name} missed ${place}`);
      } catch (error) {
        if (!(error instanceof ApiError && ['CURSOR_EXPIRED', 'NO_TEAM'].includes(error.code))) throw error;
        this.#copies.delete(device);
      }
    }
  }

  async #follow(device: Device, stored: ReadonlyMap<string, string>): Promise<Copy> {
    const copy: Copy = this.#copies.get(device) ?? { cursor: 'now', hashes: new Map(stored) };
    this.#copies.set(device, copy);
    const { changes, cursor, more } = await apiOf(device).changes({ since: copy.cursor, partial: true });
    for (const place of changes.map(placeOf)) copy.hashes.set(place, stored.get(place));
    copy.cursor = cursor;
    return more ? this.#follow(device, stored) : copy;
  }
}

async function hashesIn(store: Store): Promise<Map<string, string>> {
  const hashes = new Map<string, string>();
  for (const bucket of (await store.buckets()).filter((name) => !isInternalBucket(name))) {
    const rows = await store.list({ bucket, prefix: '', after: undefined, limit: 10_000, conflictsOnly: false });
    for (const { key, live, hash } of rows) if (live > 0) hashes.set(placeOf({ bucket, key }), hash.join());
  }
  return hashes;
}
