// @tier ci
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import type { Params } from '../../main/contract/index.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

type Row = Record<string, string | number>;

const bucket = 'bookings';
const NAME = { bucket, key: 'Kitchen' };
const at = (hour: number): string => `2027-02-01T${String(hour).padStart(2, '0')}:00`;
const FIRST = { start: at(9), end: at(17), price: 100 };

const read = (device: Device, name = NAME) => device.call('get', { ...name, r: 'one', inConflict: true });
const patch = (device: Device, params: Omit<Params<'patch'>, 'bucket' | 'key'>) =>
  device.call('patch', { ...NAME, fallback: true, inConflict: true, ...params });
const set = (device: Device, row: Row) =>
  patch(device, { fields: Object.entries(row).map(([field, value]) => ({ field, to: JSON.stringify(value) })) });
const put = (device: Device, row: Row, context?: string) =>
  device.call('put', {
    ...NAME,
    value: JSON.stringify(row),
    encoding: 'utf8',
    contentType: 'application/json',
    fallback: true,
    ...(context !== undefined && { context }),
  });

async function setUp(t: TestContext) {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  await ada.call('beginBucket', { bucket });
  const calendar = { name: 'Calendar', layout: 'calendar', by: 'start', until: 'end' } as const;
  await ada.call('changeSchema', { bucket, changes: [{ view: 'calendar', set: calendar }] });
  await team.pass(10_000);
  await put(ada, FIRST);
  await team.pass(5_000);

  async function apart(edit: () => Promise<unknown>): Promise<void> {
    await team.separate([ada], [ben]);
    await edit();
    await team.heal();
    await team.pass(60_000);
  }
  const setApart = (own: Row, other: Row) => apart(() => set(ada, own).then(() => set(ben, other)));

  /** Checks the distinct periods of the siblings, and the disputed fields. */
  async function expect(periods: string[], disputed?: string[], name = NAME): Promise<void> {
    for (const device of [ada, ben]) {
      const result = await read(device, name);
      const hours = result.siblings.map(({ value }) => value?.match(/(?<=T)\d\d/g)?.join('-') ?? '');
      assert.deepEqual([[...new Set(hours)].toSorted(), result.disputed, device.errors], [periods, disputed, []]);
    }
  }
  return { team, ada, ben, apart, setApart, expect };
}

// @tier ci, portable
test('members merge a new start with a new end unless the end would come first', TIMEOUT, async (t) => {
  const { ada, setApart, expect } = await setUp(t);
  await setApart({ start: at(10) }, { end: at(16) });
  await expect(['10-16']);
  await setApart({ start: at(14) }, { end: at(12) });
  await expect(['10-12', '14-16'], ['start', 'end']);
  await assert.rejects(set(ada, { end: at(18) }), { code: 'HAS_SIBLINGS' });
  await set(ada, { price: 110 });
  await expect(['10-12', '14-16'], ['start', 'end']);
});

test('a late end follows a renamed row as a sibling of its new start', TIMEOUT, async (t) => {
  const { ada, ben, apart, expect } = await setUp(t);
  const to = { bucket, key: 'Hall' };
  await apart(async () => {
    await set(ada, { start: at(14) });
    await ada.call('move', { from: NAME, to });
    await set(ben, { end: at(12) });
  });
  await expect(['09-12', '14-17'], ['start', 'end'], to);
});

for (const inConflict of [false, true])
  test(`an end typed before an unseen start is a sibling${inConflict ? ', in a conflict' : ''}`, TIMEOUT, async (t) => {
    const { team, ada, ben, setApart, expect } = await setUp(t);
    const seen = { text: JSON.stringify(FIRST), context: (await read(ben)).context };
    await (inConflict ? setApart({ start: at(14), price: 110 }, { price: 120 }) : set(ada, { start: at(14) }));
    await patch(ben, { fields: [{ field: 'end', to: `"${at(12)}"`, ifOneOf: [`"${at(17)}"`] }], seen });
    await team.pass(60_000);
    if (inConflict) await expect(['09-12', '09-17', '14-17'], ['start', 'end', 'price']);
    else await expect(['09-12', '14-17'], ['start', 'end']);
  });

test('a user can put the end before a start that they see', TIMEOUT, async (t) => {
  const { ben, setApart, expect } = await setUp(t);
  await setApart({ price: 110 }, { price: 120 });
  await set(ben, { end: at(8) });
  await expect(['09-08'], ['price']);
});

test('only a program can put the end before one of the disputed starts', TIMEOUT, async (t) => {
  const { ben, setApart, expect } = await setUp(t);
  await setApart({ start: at(14) }, { start: at(10) });
  const { merged: text = '', context } = await read(ben);
  const typed = patch(ben, { fields: [{ field: 'end', to: `"${at(12)}"` }], seen: { text, context } });
  await assert.rejects(typed, { code: 'HAS_SIBLINGS', facts: { disputed: ['start', 'end'] } });
  await set(ben, { end: at(15) });
  await expect(['10-15', '14-15'], ['start']);
  await set(ben, { end: at(12) });
  await expect(['10-12', '14-12'], ['start']);
});

test('concurrent patches in a conflict are joined unless the end would come first', TIMEOUT, async (t) => {
  const { team, ada, setApart, expect } = await setUp(t);
  await setApart({ price: 110 }, { price: 120 });
  await setApart({ start: at(10) }, { end: at(16) });
  await expect(['10-16'], ['price']);
  await setApart({ start: at(14) }, { end: at(12) });
  await expect(['10-12', '14-16']);
  await put(ada, FIRST, (await read(ada)).context);
  await team.pass(60_000);
  await expect(['09-17']);
});

test('a patched end does not join a resolution that starts later', TIMEOUT, async (t) => {
  const { ada, ben, apart, setApart, expect } = await setUp(t);
  await setApart({ price: 110 }, { price: 120 });
  await apart(async () => {
    await put(ada, { ...FIRST, start: at(14), price: 110 }, (await read(ada)).context);
    await set(ben, { end: at(12) });
  });
  await expect(['09-12', '14-17']);
});
