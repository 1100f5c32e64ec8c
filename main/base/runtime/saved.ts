/**
 * State that outlives the process, as JSON in a file or in rows of the store. A read validates what it finds. It
 * tells state of a later release from damaged state, so that the caller can keep and report both.
 */
import * as v from 'valibot';
import type { Mutation, Store } from '../../../p2p/index.ts';
import type { WriteOptions } from '../disk/durable.ts';
import { isMissing } from '../disk/local-file.ts';
import { parseJson } from '../formats/parse.ts';
import type { DataFiles } from './data-files.ts';

/** `cause` is the error, if the bytes could not be read or decrypted. */
export type Read<T> =
  | { readonly value: T }
  | { readonly problem: 'missing' | 'unreadable' | 'newer'; readonly cause?: unknown };

export interface Format<T> {
  readonly schema: v.GenericSchema<unknown, T>;
  /** The field that holds the format's version, and the highest version that `schema` reads. */
  readonly version?: readonly [field: string, latest: number];
  /** Passed to `JSON.stringify`, for values that `schema` transforms. */
  readonly replacer?: (key: string, value: unknown) => unknown;
}

export interface SavedFile<T> {
  read(): Promise<Read<T>>;
  /** Replaces the file at once or not at all. Its folder must exist. */
  write(value: T): Promise<void>;
  remove(): Promise<void>;
}

/** Values by id. */
export interface SavedSet<T> {
  all(): Promise<ReadonlyMap<string, Read<T>>>;
  put(id: string, value: T): Promise<void>;
  remove(id: string): Promise<void>;
}

export interface SavedRows<T> extends SavedSet<T> {
  read(id: string): Promise<Read<T>>;
  /** For a commit of several rows. `undefined` removes the row. */
  mutation(id: string, value: T | undefined): Extract<Mutation, { readonly kind: 'meta' }>;
}

export function savedFile<T>(files: DataFiles, path: string, format: Format<T>, options?: WriteOptions): SavedFile<T> {
  return {
    read: () =>
      files.read(path).then(
        (bytes) => decode(bytes, format),
        (error: unknown) => (isMissing(error) ? { problem: 'missing' } : { problem: 'unreadable', cause: error }),
      ),
    write: (value) => files.replace(path, `${JSON.stringify(value, format.replacer)}\n`, options),
    remove: () => files.remove(path),
  };
}

/** The name of a row is `prefix` followed by the id. */
export function savedRows<T>(store: Pick<Store, 'meta' | 'commit'>, prefix: string, format: Format<T>): SavedRows<T> {
  const mutation: SavedRows<T>['mutation'] = (id, value) => ({
    kind: 'meta',
    name: prefix + id,
    bytes: value === undefined ? undefined : Buffer.from(JSON.stringify(value, format.replacer)),
  });
  return {
    mutation,
    async all() {
      const rows = await store.meta(prefix);
      return new Map(rows.map(({ name, bytes }) => [name.slice(prefix.length), decode(bytes, format)]));
    },
    async read(id) {
      const row = (await store.meta(prefix + id)).find(({ name }) => name === prefix + id);
      return row === undefined ? { problem: 'missing' } : decode(row.bytes, format);
    },
    put: async (id, value) => void (await store.commit([mutation(id, value)])),
    remove: async (id) => void (await store.commit([mutation(id, undefined)])),
  };
}

/** Returns `undefined` for every problem. Use it only for state whose loss does no harm. */
export function savedValueOrUndefined<T>(read: Read<T>): T | undefined {
  return 'value' in read ? read.value : undefined;
}

function decode<T>(bytes: Uint8Array, { schema, version }: Format<T>): Read<T> {
  const json = parseJson(new TextDecoder().decode(bytes));
  if (json === undefined) return { problem: 'unreadable' };
  if (version !== undefined && v.is(v.object({ [version[0]]: v.pipe(v.number(), v.gtValue(version[1])) }), json))
    return { problem: 'newer' };
  const parsed = v.safeParse(schema, json);
  return parsed.success ? { value: parsed.output } : { problem: 'unreadable' };
}
