/** Mutations and reads for the tests of change logs. */
import type { ChangesQuery, Mutation, Store } from '../../p2p/ports.ts';
import { keyRef, objectMutation } from './store-samples.ts';

export const EVERY_CHANGE: ChangesQuery = {
  after: undefined,
  includes: () => true,
  prefix: '',
  limit: 1_000,
  isSalted: false,
};

export const put = (key: string, bucket = 'b'): Mutation => objectMutation(keyRef(bucket, key), 'x');
export const remove = (key: string): Mutation => objectMutation(keyRef('b', key), 'x', { live: 0 }, { keysDelta: -1 });
export const drop = (key: string, keysDelta = 0): Mutation => ({
  kind: 'drop',
  ref: keyRef('b', key),
  leafDelta: new Uint8Array(8),
  keysDelta,
});

export async function cursorNow(store: Store): Promise<string> {
  return (await store.changes.read(EVERY_CHANGE))!.cursor;
}

export async function changesAfter(store: Store, after: string, query: Partial<ChangesQuery> = {}): Promise<string> {
  const page = await store.changes.read({ ...EVERY_CHANGE, after, ...query });
  return page?.changes.map(({ type, key }) => `${type} ${key}`).join(', ') ?? 'expired';
}
