/** The size of the context that a change of a count stores, on a real member. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { execute } from '../../../../../main/base/engine/outcomes.ts';
import { covering } from '../../../../../main/base/formats/versions.ts';
import { contextToken } from '../../../../../p2p/causality/context-token.ts';
import { type CausalContext, keyRef } from '../../../../../p2p/index.ts';
import { openedMember, putRecord } from '../columns/lone-member.ts';

const bucket = 'stock';
const { member, engine } = await openedMember();
await member.call('setBucket', { bucket, merging: 'auto' });

async function take(key: string, times: number): Promise<void> {
  for (let turn = 0; turn < times; turn += 1)
    await member.call('patch', { bucket, key, fields: [], add: [{ field: 'n', amount: '-1' }] });
}

async function valuesOf(key: string): Promise<unknown[]> {
  return (await member.call('get', { bucket, key })).siblings.map(({ value }) => value).toSorted();
}

/** The total length of the siblings' contexts, as they are stored and backed up. */
async function storedChars(key: string): Promise<number> {
  const { siblings } = await execute(engine, { kind: 'export', bucket, key }, 'exported');
  return siblings.reduce((sum, { seen }) => sum + seen.length, 0);
}

async function assertConstantSize(key: string): Promise<void> {
  await take(key, 5);
  const chars = await storedChars(key);
  await take(key, 15);
  // Counters gain digits, while a gap for each change would add over 200 characters.
  assert.ok((await storedChars(key)) <= chars + 16, `${chars} characters became ${await storedChars(key)}`);
}

test('the stored context does not grow with the number of changes', async () => {
  await putRecord(member, bucket, 'Bolt', { n: 100 });
  await assertConstantSize('Bolt');
  assert.deepEqual(await valuesOf('Bolt'), ['{"n":80}']);
});

test('the stored contexts do not grow while the record is in conflict', async () => {
  await putRecord(member, bucket, 'Nail', { n: 100, shelf: 'A' });
  const { context } = await member.call('get', { bucket, key: 'Nail' });
  for (const shelf of ['B', 'C']) {
    const value = JSON.stringify({ n: 100, shelf });
    await member.call('put', {
      bucket,
      key: 'Nail',
      value,
      encoding: 'utf8',
      contentType: 'application/json',
      context,
    });
  }
  await assertConstantSize('Nail');
  assert.deepEqual(await valuesOf('Nail'), ['{"n":80,"shelf":"B"}', '{"n":80,"shelf":"C"}']);
});

test('a record whose context has reached the limit can be changed again', async () => {
  const [key, actor, last] = ['Screw', 'AAAAAAAAAAA', 100_000];
  const put = (past: CausalContext): Promise<unknown> =>
    execute(
      engine,
      { kind: 'put', bucket, key, value: Buffer.from('{"n":100}'), contentType: 'application/json', past },
      'written',
    );
  await put({ upper: new Map([[actor, last]]), except: [] });
  // Release 0.3 left one gap for each change: the counter that the ledger's entry had used.
  const { siblings } = await execute(engine, { kind: 'get', bucket, key }, 'read');
  const { upper } = covering(siblings);
  const gaps = Array.from({ length: 4_100 }, (_, at) => ({ actor, from: 20_000 + 2 * at, to: 20_000 + 2 * at }));
  const aged = { upper, except: gaps };
  const longestOldToken = 64 * 1_024;
  while (contextToken(keyRef(bucket, key, 1), aged, () => new Uint8Array(8)).length > longestOldToken) gaps.pop();
  await put(aged);
  assert.ok((await storedChars(key)) > longestOldToken - 32);

  await take(key, 1);
  assert.deepEqual(await valuesOf(key), ['{"n":99}']);
  assert.ok((await storedChars(key)) < 300);
});
