/** Tells which records that are being edited have kept the fields that reminders read, and so need no indexing. */
import { parseJson } from '../../base/formats/parse.ts';
import { jsonOf } from '../../base/formats/values.ts';
import { keyId } from '../../shared/same-key.ts';
import type { MayLag } from '../search/follower.ts';
import type { DateQuery } from '../search/protocol.ts';
import type { LinkIndex } from '../search/search.ts';

export class EditedDates {
  /** By bucket, the fields that queries have read. */
  readonly #fields = new Map<string, Set<string>>();
  /** By `keyId`, the values of those fields at the previous check. */
  #checked = new Map<string, string>();

  watch({ bucket, field, fields, unless }: DateQuery): void {
    const known = this.#fields.get(bucket) ?? [];
    this.#fields.set(bucket, new Set([...known, field, ...fields, ...(unless === undefined ? [] : [unless.field])]));
  }

  /** The caller must index the keys that may not lag, or call `forget`. */
  async check(index: Pick<LinkIndex, 'edited' | 'read'>): Promise<MayLag> {
    const [before, now] = [this.#checked, new Map<string, string>()];
    for (const name of index.edited()) {
      const fields = this.#fields.get(name.bucket);
      if (fields === undefined) continue;
      const records = (await index.read(name)).stored.map((one) => parseJson(jsonOf(one) ?? '{}') ?? {});
      const values = records.map((record) => Object.entries(record).filter(([field]) => fields.has(field)));
      now.set(keyId(name), JSON.stringify(values));
    }
    this.#checked = now;
    return (name) =>
      !this.#fields.has(name.bucket) || (now.has(keyId(name)) && now.get(keyId(name)) === before.get(keyId(name)));
  }

  /** Call it when the index may hold other values than the previous check has read. */
  forget(): void {
    this.#checked = new Map();
  }
}
