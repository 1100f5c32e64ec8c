/** Writes and inspects the bucket `b` of a real engine in memory. */
import assert from 'node:assert/strict';
import { inBatches } from '../../../../../main/base/engine/batches.ts';
import type { Engine } from '../../../../../main/base/engine/engine.ts';
import { expect } from '../../../../../main/base/engine/outcomes.ts';
import { decodeObject } from '../../../../../p2p/causality/object-codec.ts';
import { keyRef } from '../../../../../p2p/ring/position.ts';
import { EngineTeam, replaceKey } from '../../../../members/engine-team.ts';

export interface Bucket {
  readonly engine: Engine;
  /** In the order of their creation, including deleted keys. */
  readonly keys: readonly string[];
  /** The number of puts since the bucket was filled. */
  readonly writes: number;
  /** Replaces the key's siblings. `undefined` deletes the key. */
  put(key: string, text: string | undefined): Promise<void>;
  /** Fails if the key has a conflict. */
  text(key: string): string | undefined;
  json(key: string): unknown;
}

/** @param records A repeated key gets siblings, of which the last is the newest. */
export async function openBucket(records: readonly (readonly [key: string, text: string])[] = []): Promise<Bucket> {
  const team = await new EngineTeam().start('ada');
  const { engine, disk } = team.device();
  const batched = inBatches(engine);
  const byKey = new Map<string, readonly string[]>();
  for (const [key, text] of records) byKey.set(key, [...(byKey.get(key) ?? []), text]);
  await Promise.all(
    [...byKey].map(async ([key, texts]) => {
      for (const text of texts) {
        expect(
          await batched.execute({
            kind: 'put',
            bucket: 'b',
            key,
            value: Buffer.from(text),
            contentType: 'application/json',
          }),
          'written',
        );
        team.wallMs += 1;
      }
    }),
  );
  let writes = 0;
  team.before = (command) => void (writes += Number(command.kind === 'put' && command.bucket === 'b'));
  const textOf = (key: string): string | undefined => {
    const stored = disk.objects.get(keyRef('b', key, engine.partitions).id);
    const [only, ...others] = stored === undefined ? [] : decodeObject(stored.bytes).siblings;
    assert.equal(others.length, 0, `${key} has a conflict`);
    return only?.value && Buffer.from(only.value).toString();
  };
  return {
    // An export's base is encrypted with the team's id. Tests read bases from fixtures and from other buckets.
    engine: { ...engine, teamId: 'team' },
    get keys() {
      return [...disk.objects.values()].flatMap(({ ref }) => (ref.bucket === 'b' ? ref.key : []));
    },
    get writes() {
      return writes;
    },
    put: (key, text) => replaceKey(engine, { bucket: 'b', key }, [text]),
    text: textOf,
    json: (key): unknown => JSON.parse(textOf(key) ?? 'null'),
  };
}
