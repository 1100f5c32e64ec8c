/** Writes that replace one sibling of a conflict. */
import assert from 'node:assert/strict';
import { json } from 'node:stream/consumers';
import { test, type TestContext } from 'node:test';
import type { Params, ReadResult } from '../../main/contract/index.ts';
import { serveHttp } from './virtual-http.ts';
import { type Device, formTeam } from './virtual-team.ts';

const NAME = { bucket: 'lab', key: 'Plan' };
const note = (first: string, last = 'end'): string => `${first}\n\nmiddle\n\n${last}\n`;
const read = (device: Device) => device.call('get', { ...NAME, contexts: true });
const valuesOf = ({ siblings }: ReadResult) => siblings.map(({ value }) => String(value)).toSorted();
const contextIn = ({ siblings }: ReadResult, start: string): string =>
  siblings.find(({ value }) => value?.startsWith(start))?.context ?? assert.fail(`${start} has no context`);
const put = (device: Device, value: string, options: Partial<Params<'put'>> = {}) =>
  device.call('put', { ...NAME, value, encoding: 'utf8', contentType: 'text/markdown', w: 'all', ...options });

async function dispute(t: TestContext, adasWrite: Partial<Params<'put'>> = {}) {
  const formed = await formTeam(t, ['ada', 'ben'], { partitions: 8 });
  const { team, ada, ben } = formed;
  await ada.call('beginBucket', { bucket: NAME.bucket });
  await team.pass(2_000);
  const { context } = await put(ada, note('base'));
  await put(ada, note('ada'), { context, ...adasWrite });
  await put(ben, note('ben'), { context });
  return formed;
}

test('saves of one sibling keep the others and the base, also through one device', async (t) => {
  const { team, ada } = await dispute(t);
  const ownContext = contextIn(await read(ada), 'ben');
  for (let save = 1; save <= 15; save += 1)
    for (const name of ['ada', 'ben'])
      await put(ada, note(name, `save ${save}`), { context: contextIn(await read(ada), name) });
  const after = await ada.call('get', { ...NAME, contexts: true, ownContext });
  assert.deepEqual(valuesOf(after), [note('ada', 'save 15'), note('ben', 'save 15')]);
  assert.deepEqual([after.base?.value, after.baseIsOld], [note('base'), undefined]);
  assert.deepEqual(
    after.siblings.filter(({ continues }) => continues).map(({ value }) => value),
    [note('ben', 'save 15')],
  );

  const send = serveHttp(ada);
  const get = async (query: string) =>
    (await team.run(send(`/v1/buckets/lab/keys/Plan${query}`).then(json))) as ReadResult;
  assert.equal(contextIn(await get('?contexts=true'), 'ben'), contextIn(after, 'ben'));
  assert.ok((await get('')).siblings.every(({ context }) => context === undefined));
});

// @tier ci, portable
test('a save that crosses a resolution does not restore the rejected text', async (t) => {
  const { team, ada, ben } = await dispute(t);
  const before = await read(ada);
  await put(ben, note('ben'), { context: before.context });
  await put(ada, note('ada', 'typed'), { context: contextIn(before, 'ada') });
  await team.pass(10_000);
  assert.deepEqual(valuesOf(await read(ada)), [note('ben', 'typed')]);
});

// @tier ci, portable
test('a save and its retry keep a version apart', async (t) => {
  const { team, ada } = await dispute(t, { writeId: `apart-${'0'.repeat(24)}` });
  const options = { context: contextIn(await read(ada), 'ada'), keepApart: true, writeId: 'save' };
  await put(ada, note('base', 'typed'), options);
  await put(ada, note('base', 'typed'), options);
  await team.pass(10_000);
  assert.deepEqual(valuesOf(await read(ada)), [note('base', 'typed'), note('ben')]);
});
