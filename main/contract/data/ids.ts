/** Permanent ids. An id names one record, wherever the record is moved. */
import type { KeyName } from './records.ts';

export interface IdCalls {
  /** Returns the id of each of up to 1,000 keys, and issues those that are missing. `null` if the key has no value. */
  recordIds: (params: { readonly bucket: string; readonly keys: readonly string[] }) => {
    readonly ids: readonly (string | null)[];
  };
  /** Returns the key of each of up to 1,000 ids. `null` unless `findRecord` would answer `found`. */
  resolveIds: (params: { readonly ids: readonly string[] }) => {
    readonly records: readonly (KeyName | null)[];
    /** The well-formed ids that are `unknown` or `arriving`. Their records may exist. Absent if there are none. */
    readonly pending?: readonly string[];
  };
  findRecord: (params: { readonly id: string }) => FoundRecord;
}

export type FoundRecord =
  /** A `deleted` record has the key that it had last. */
  | ({ readonly state: 'found' | 'deleted' } & KeyName)
  /** `arriving`: this device has only some of the writes of the record's last move. */
  | { readonly state: 'arriving' | 'unknown' };
