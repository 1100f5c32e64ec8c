/** Seeds and verifies the stores of stopped members through the product's store code, which is far cheaper than HTTP. */
import assert from 'node:assert/strict';
import { randomUUID } from 'node:crypto';
import { join } from 'node:path';
import { EMPTY_CONTEXT } from '../../../p2p/causality/causal-context.ts';
import { applyWrite, EMPTY_OBJECT } from '../../../p2p/causality/key-object.ts';
import { clockHash, encodeObject } from '../../../p2p/causality/object-codec.ts';
import { type Dot, type Mutation, type Store, storedValues } from '../../../p2p/index.ts';
import { summarize } from '../../../p2p/replica/object-summary.ts';
import { uncachedKeyRef } from '../../../p2p/ring/position.ts';
import { openStore } from '../../../storage/index.ts';
import type { SeatedMember } from '../../cluster/harness/member-harness.ts';
import { BUCKET, CONTENT_TYPE, type Keys, nameOf, type Owners, PARTITIONS, valueOf } from './keys.ts';

/** Commits every key to its owners, as if the first owner had coordinated a put. */
export function seedStores(members: readonly SeatedMember[], owners: Owners, keys: Keys): Promise<void> {
  return withStores(members, async (storeOf) => {
    for (const store of members.map(({ memberId }) => storeOf(memberId)))
      await store.leaseDots(store.identity.nextCounter + keys.count);
    for (const [partition, ids] of owners.entries()) {
      const [writer = ''] = ids;
      const { actor, nextCounter } = storeOf(writer).identity;
      const batch = (keys.byPartition[partition] ?? []).map((key) =>
        createMutation(key, writer, { actor, counter: nextCounter + key }),
      );
      await Promise.all(ids.map((id) => storeOf(id).commit(batch)));
    }
  });
}

/** @throws unless each key's last acknowledged value is on all its owners, and no other member has the key. */
export function verifyStores(members: readonly SeatedMember[], owners: Owners, keys: Keys): Promise<void> {
  return withStores(members, async (storeOf) => {
    for (const [partition, ids] of owners.entries())
      for (const { memberId } of members) {
        const rows = await storeOf(memberId).scanPartition(partition, undefined, Infinity);
        const held = new Map(rows.filter(({ ref }) => ref.bucket === BUCKET).map((row) => [row.ref.key, row.object]));
        const owned = ids.includes(memberId) ? (keys.byPartition[partition] ?? []) : [];
        for (const key of owned) {
          const object = held.get(nameOf(key));
          const expected = valueOf(key, keys.versionOf(key));
          if (object === undefined || !storedValues(object, false).some(({ value }) => expected.equals(value)))
            assert.fail(`${memberId} lacks the acknowledged version ${keys.versionOf(key)} of ${nameOf(key)}.`);
        }
        assert.equal(held.size, owned.length, `${memberId} has surplus copies in partition ${partition}.`);
      }
  });
}

function createMutation(key: number, writtenBy: string, dot: Dot): Mutation {
  const ref = uncachedKeyRef(BUCKET, nameOf(key), PARTITIONS);
  const { object } = applyWrite(EMPTY_OBJECT, EMPTY_CONTEXT, {
    dot,
    value: valueOf(key, 0),
    contentType: CONTENT_TYPE,
    writtenBy,
    writtenAt: Date.now(),
    writeId: randomUUID(),
  });
  const hash = clockHash(ref, object);
  const summary = summarize(object, hash);
  return { kind: 'object', ref, object: encodeObject(object), summary, leafDelta: hash, keysDelta: 1 };
}

async function withStores(
  members: readonly SeatedMember[],
  work: (storeOf: (memberId: string) => Store) => Promise<void>,
): Promise<void> {
  const stores = new Map<string, Store>();
  try {
    for (const { memberId, dataDir } of members) stores.set(memberId, await openStore({ dir: join(dataDir, 'store') }));
    await work((memberId) => stores.get(memberId) ?? assert.fail(`${memberId} has no store.`));
  } finally {
    await Promise.all([...stores.values()].map((store) => store.close()));
  }
}
