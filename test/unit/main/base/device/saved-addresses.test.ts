import assert from 'node:assert/strict';
import { test } from 'node:test';
import { SavedAddresses } from '../../../../../main/base/device/saved-addresses.ts';
import type { Mutation, Store } from '../../../../../p2p/index.ts';

test('an unreadable row is logged, and archived when the addresses change', async () => {
  const damaged = Buffer.from('["/ip4');
  const rows = new Map<string, Uint8Array | undefined>([['kept-addresses', damaged]]);
  const store = {
    meta: async (prefix: string) =>
      [...rows].filter(([name]) => name.startsWith(prefix)).map(([name, bytes]) => ({ name, bytes })),
    commit: async (batch: readonly Mutation[]) => {
      for (const one of batch) if (one.kind === 'meta') rows.set(one.name, one.bytes);
    },
  } as unknown as Store;
  const logged: string[] = [];
  const open = () => SavedAddresses.open(store, (_, message) => logged.push(message));

  await (await open()).add('/ip4/127.0.0.1/tcp/1');
  assert.deepEqual((await open()).all, ['/ip4/127.0.0.1/tcp/1']);
  assert.deepEqual(rows.get('unreadable-kept-addresses-1'), damaged);
  assert.deepEqual(logged, ['The saved addresses cannot be read.']);
});
