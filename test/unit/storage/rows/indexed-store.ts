/** A store on disk with real objects, for tests of its key indexes. */
import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { TestContext } from 'node:test';
import { applyWrite, EMPTY_OBJECT } from '../../../../p2p/causality/key-object.ts';
import { clockHash, encodeObject } from '../../../../p2p/causality/object-codec.ts';
import { MOVED_TYPE } from '../../../../p2p/buckets.ts';
import type { ListQuery, Mutation, Narrowing, Store } from '../../../../p2p/ports.ts';
import { summarize } from '../../../../p2p/replica/object-summary.ts';
import { keyRef } from '../../../../p2p/ring/position.ts';
import { soon } from '../../../cluster/harness/member-harness.ts';

export const BUCKET = 'notes';
export const DELETED_AT = 7;
export const refOf = (key: string) => keyRef(BUCKET, key, 8);
export const keysFrom = (first: number, count: number) => Array.from({ length: count }, (_, at) => `k${first + at}`);

type State = 'live' | 'deleted' | 'moved' | 'reused' | 'file' | 'untyped';
const TYPES: Partial<Record<State, string>> = {
  moved: MOVED_TYPE,
  file: 'image/png',
  untyped: 'application/octet-stream',
};
const MARKS: Partial<Record<State, string>> = { moved: '@x>', reused: '@x' };

/** The mutations that the engine commits for such a write. */
export function writeOf(key: string, state: State, wasDeleted = false): readonly Mutation[] {
  const [ref, mark] = [refOf(key), MARKS[state]];
  const isLive = state !== 'deleted' && state !== 'moved';
  const { object } = applyWrite(
    EMPTY_OBJECT,
    { upper: new Map(mark === undefined ? [] : [[mark, 1]]), except: [] },
    {
      dot: { actor: 'AAAAAAAAAAA', counter: 1 },
      value: isLive ? new Uint8Array(100) : undefined,
      contentType: TYPES[state] ?? 'text/plain',
      writtenBy: 'ada',
      writtenAt: DELETED_AT,
      writeId: '',
    },
  );
  const summary = summarize(object, clockHash(ref, object));
  return [
    { kind: 'object', ref, object: encodeObject(object), summary, leafDelta: new Uint8Array(8), keysDelta: 0 },
    ...(isLive && !wasDeleted ? [] : [{ kind: 'deletion', ref, notedAt: isLive ? undefined : 1 } as const]),
  ];
}

export async function indexedStore(t: TestContext, open: (dir: string) => Promise<Store>) {
  const root = await mkdtemp(join(tmpdir(), 'ringleaf-indexes-'));
  const dir = join(root, 'store');
  let store = await open(dir);
  t.after(() => store.close().then(() => rm(root, { recursive: true })));
  const list = async (query: Partial<ListQuery>) => {
    const all = { bucket: BUCKET, prefix: '', after: undefined, limit: 10_000, conflictsOnly: false };
    return (await store.list({ ...all, ...query })).map(({ key }) => key);
  };
  return {
    dir,
    list,
    store: () => store,
    write: (keys: readonly string[], state: State, wasDeleted = false) =>
      store.commit(keys.flatMap((key) => writeOf(key, state, wasDeleted))),
    /** Waits until a narrowed list has only these keys. None of them may be missing meanwhile. */
    async assertNarrows(narrowTo: Narrowing, expected: readonly string[]): Promise<void> {
      const missing: string[] = [];
      await soon(async () => {
        const listed = await list({ narrowTo });
        missing.push(...expected.filter((key) => !listed.includes(key)));
        assert.deepEqual(listed, expected);
      });
      assert.deepEqual(missing, []);
    },
    async reopen({ whileClosed = (): Promise<unknown> => Promise.resolve() } = {}): Promise<void> {
      await store.close();
      await whileClosed();
      store = await open(dir);
    },
  };
}
