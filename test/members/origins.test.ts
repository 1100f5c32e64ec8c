import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { locate } from '../../main/data/moves/lookup/locate.ts';
import { contextOf } from '../../main/base/formats/versions.ts';
import { moveKey } from '../../main/data/moves/moving/move-key.ts';
import { marksToDepart, resolveRecordOrigin } from '../../main/data/moves/record/origin.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const bucket = 'shop';
const JSON_VALUE = { encoding: 'utf8', contentType: 'application/json', fallback: true } as const;

const nameOf = (key: string) => ({ bucket, key });
const portsOf = (device: Device) => device.member.backend.session.moves;
const read = (device: Device, key: string) => device.call('get', { bucket, key, r: 'one' });
const remove = (device: Device, key: string) => device.call('deleteRecord', { bucket, key });
const move = (device: Device, from: string, to: string) => device.call('move', { from: nameOf(from), to: nameOf(to) });

async function save(device: Device, key: string, n: number) {
  const { context } = await read(device, key);
  return device.call('put', {
    bucket,
    key,
    value: JSON.stringify({ n }),
    ...JSON_VALUE,
    ...(context !== '' && { context }),
  });
}

function take(device: Device, key: string, amount: number) {
  return device.call('patch', { bucket, key, fields: [], add: [{ field: 'n', amount: `-${amount}` }], fallback: true });
}

/** The numbers of each listed key's siblings; `null` for a deletion. */
async function stockAt(device: Device) {
  const stock: Record<string, (number | null)[]> = {};
  for (const { key } of (await device.call('keys', { bucket })).keys)
    stock[key] = (await read(device, key)).siblings.map(({ value }) =>
      value === null ? null : (JSON.parse(value) as { n: number }).n,
    );
  return stock;
}

const AGES = ['without a birth', 'with a birth', 'that was moved'] as const;
type Age = (typeof AGES)[number];

/** A team with a labelled record "Drill" of 100. */
async function setUp(t: TestContext, age: Age) {
  const { team, ada, ben, cleo } = await formTeam(t, ['ada', 'ben', 'cleo']);
  await ada.call('beginBucket', { bucket });
  team.writesBirths = age !== 'without a birth';
  await save(ada, age === 'that was moved' ? 'Draft' : 'Drill', 100);
  team.writesBirths = true;
  if (age === 'that was moved') await move(ada, 'Draft', 'Drill');
  const id = (await ada.call('recordIds', { bucket, keys: ['Drill'] })).ids[0]!;
  await team.pass(5_000);
  const [first] = (await team.run(portsOf(ada).read(nameOf('Drill')))).siblings;
  const origin = (await team.run(resolveRecordOrigin(portsOf(ada), nameOf('Drill'), first!)))!;
  /** Heals the team, and waits until every device shows this stock, and finds the first record in this state. */
  async function expect(stock: object, state: 'live' | 'deleted' | 'departed', key: string): Promise<void> {
    await team.heal();
    await team.pass(30_000);
    await team.until(async () => {
      for (const device of team.devices) {
        assert.deepEqual(await stockAt(device), stock);
        const found = await team.run(locate(portsOf(device), { ...nameOf('Drill'), origin }));
        assert.deepEqual([found.state, 'name' in found && found.name.key], [state, key]);
        const label = await device.call('findRecord', { id });
        assert.deepEqual(label, { state: state === 'live' ? 'found' : 'deleted', bucket, key });
        assert.deepEqual(device.errors, []);
      }
    }, 30_000);
  }
  return { team, ada, ben, cleo, expect, version: first!.dot };
}

const SCENARIOS: Readonly<Record<string, (shop: Awaited<ReturnType<typeof setUp>>) => Promise<void>>> = {
  'keeps late takings when a new record has its title': async ({ team, ada, ben, cleo, expect }) => {
    await team.separate([ada], [ben]);
    await remove(ada, 'Drill');
    await save(ada, 'Drill', 2);
    await take(ben, 'Drill', 30);
    await take(cleo, 'Drill', 5);
    await expect({ Drill: [2], 'Drill 2': [65] }, 'live', 'Drill 2');
    await take(ben, 'Drill', 1);
    await expect({ Drill: [1], 'Drill 2': [65] }, 'live', 'Drill 2');
    const { movements } = await ada.call('movements', nameOf('Drill'));
    assert.deepEqual(
      movements.map(({ amount }) => amount),
      [-1],
    );
  },

  'is archived beside the record that replaced it apart': async ({ team, ada, ben, expect }) => {
    await team.separate([ben]);
    await move(ada, 'Drill', 'Archive/Drill');
    await remove(ben, 'Drill');
    await save(ben, 'Drill', 2);
    await expect({ 'Archive/Drill': [100], Drill: [2] }, 'live', 'Archive/Drill');
  },

  'returns with its deleted bytes, but not with others': async ({ ada, expect }) => {
    await remove(ada, 'Drill');
    await save(ada, 'Drill', 100);
    await expect({ Drill: [100] }, 'live', 'Drill');
    await remove(ada, 'Drill');
    await ada.call('put', { ...nameOf('Drill'), value: '{"n":100}', ...JSON_VALUE });
    await expect({ Drill: [100] }, 'live', 'Drill');
    await remove(ada, 'Drill');
    await ada.call('put', { ...nameOf('Drill'), value: '{"n":3}', ...JSON_VALUE });
    await expect({ Drill: [3] }, 'deleted', 'Drill');
  },

  'continues when a user resolves an edit against its deletion': async ({ team, ada, ben, expect }) => {
    await team.separate([ben]);
    await remove(ada, 'Drill');
    await save(ben, 'Drill', 7);
    await team.heal();
    await team.until(async () => assert.equal((await read(ada, 'Drill')).siblings.length, 2));
    await save(ada, 'Drill', 8);
    await expect({ Drill: [8] }, 'live', 'Drill');
  },

  'continues when the edit in that conflict was replaced meanwhile': async ({ team, ada, ben, expect }) => {
    await team.separate([ben]);
    await remove(ada, 'Drill');
    const own = await save(ben, 'Drill', 7);
    await team.heal();
    await team.until(async () => assert.equal((await read(ada, 'Drill')).siblings.length, 2));
    const { context } = await read(ada, 'Drill');
    await ben.call('put', { ...nameOf('Drill'), value: '{"n":9}', ...JSON_VALUE, context: own.context });
    await ada.call('put', { ...nameOf('Drill'), value: '{"n":7,"m":1}', ...JSON_VALUE, context });
    await expect({ Drill: [9] }, 'live', 'Drill');
  },

  'keeps an edit back to an earlier value against a late deletion': async ({ team, ada, ben }) => {
    await save(ada, 'Drill', 99);
    await team.separate([ben]);
    await remove(ben, 'Drill');
    await team.run(moveKey(portsOf(ada), nameOf('Drill'), nameOf('Tools/Drill'), { folder: 'f' }));
    await save(ada, 'Tools/Drill', 100);
    await team.heal();
    await team.until(
      async () => assert.deepEqual(new Set((await stockAt(ben))['Tools/Drill']), new Set([100, null])),
      60_000,
    );
  },

  'is undeleted beside the record that has its title': async ({ ada, expect, version }) => {
    await remove(ada, 'Drill');
    await save(ada, 'Drill', 2);
    await expect({ Drill: [2] }, 'deleted', 'Drill');
    const [earlier] = (await ada.call('history', nameOf('Drill'))).versions;
    assert.deepEqual([earlier?.dot, earlier?.otherRecord], [version, true]);
    await ada.call('undelete', { ...nameOf('Drill'), version });
    await expect({ Drill: [2], 'Drill 2': [100] }, 'live', 'Drill 2');
  },

  'has its history when it returns to a title that its successor has left': async ({ ada, expect, version }) => {
    await remove(ada, 'Drill');
    await save(ada, 'Drill', 2);
    await move(ada, 'Drill', 'Saw');
    await ada.call('undelete', { ...nameOf('Drill'), version });
    await expect({ Drill: [100], Saw: [2] }, 'live', 'Drill');
    const [earlier] = (await ada.call('history', nameOf('Drill'))).versions;
    assert.deepEqual([earlier?.dot, earlier?.otherRecord], [version, undefined]);
  },

  'takes its title back in a restore to an earlier time': async ({ team, ada, expect }) => {
    const at = new Date(team.clock.wallMs()).toISOString();
    await team.pass(5_000);
    await remove(ada, 'Drill');
    await save(ada, 'Drill', 2);
    const [id] = (await ada.call('recordIds', { bucket, keys: ['Drill'] })).ids;
    await expect({ Drill: [2] }, 'deleted', 'Drill');
    await ada.call('restoreBucket', { bucket, at });
    await expect({ Drill: [100] }, 'live', 'Drill');
    assert.equal((await ada.call('findRecord', { id: id! })).state, 'deleted');
  },

  'stays deleted, with its last value, when its folder moves apart': async ({ team, ada, ben, expect }) => {
    await team.separate([ben]);
    await team.run(moveKey(portsOf(ada), nameOf('Drill'), nameOf('Tools/Drill'), { folder: 'f' }));
    await take(ben, 'Drill', 10);
    await remove(ben, 'Drill');
    await expect({}, 'deleted', 'Tools/Drill');
    await ada.call('undelete', nameOf('Tools/Drill'));
    await expect({ 'Tools/Drill': [90] }, 'live', 'Tools/Drill');
  },

  'does not return from another team by a rename or a restore': async ({ team, ada, ben, expect }) => {
    const at = new Date(team.clock.wallMs()).toISOString();
    await team.separate([ben]);
    await team.pass(5_000);
    await move(ben, 'Drill', 'Saw');
    const ports = portsOf(ada);
    const seen = await team.run(ports.read(nameOf('Drill')));
    const past = await team.run(marksToDepart(ports, nameOf('Drill'), contextOf(seen)));
    await team.run(ports.write({ ...nameOf('Drill'), value: undefined, contentType: '', context: seen.context, past }));
    await expect({}, 'departed', 'Saw');
    await ada.call('restoreBucket', { bucket, at });
    await expect({}, 'departed', 'Saw');
  },
};

// Tier `ci` plays each scenario with old data, which has no birth. The other ages take turns.
for (const [at, [outcome, play]] of Object.entries(SCENARIOS).entries())
  for (const age of AGES)
    if (age === 'without a birth' || age === AGES[at % AGES.length])
      // @tier ci
      test(`a labelled record ${age} ${outcome}`, TIMEOUT, async (t) => play(await setUp(t, age)));
    else
      // @tier full
      test(`also a labelled record ${age} ${outcome}`, TIMEOUT, async (t) => play(await setUp(t, age)));

// @tier full
test('the token of a title that is reused again and again stays below 4 kB', TIMEOUT, async (t) => {
  const { ada } = await formTeam(t, ['ada']);
  await ada.call('beginBucket', { bucket });
  const lengths: number[] = [];
  for (let n = 0; n < 120; n += 1) {
    lengths.push((await save(ada, 'Today', n)).context.length);
    await remove(ada, 'Today');
  }
  assert.ok(Math.max(...lengths) < 4_000, lengths.join());
});

test('a retried creation answers with the context of its first attempt', TIMEOUT, async (t) => {
  const { ada } = await formTeam(t, ['ada']);
  await ada.call('beginBucket', { bucket });
  await save(ada, 'Used', 1);
  const { context } = (await remove(ada, 'Used')).write;
  for (const place of [{ key: 'New' }, { key: 'Used', context }]) {
    const put = { bucket, ...place, value: '{"n":2}', ...JSON_VALUE, writeId: 'once' };
    assert.equal((await ada.call('put', put)).context, (await ada.call('put', put)).context);
  }
});

// @tier ci
test('a record in conflict shows the same version after its deletion is undone', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  for (const [key, devices] of Object.entries({ Drill: [ada, ben], Saw: [ben, ada] }))
    for (const [n, device] of devices.entries()) {
      await device.call('put', { bucket, key, value: JSON.stringify({ n }), ...JSON_VALUE });
      await team.pass(1_000);
    }
  const records = ['Drill', 'Saw'].map((key) => ({ key, delete: true }) as const);
  const { id } = await ada.call('startTableChange', { bucket, records });
  await ada.call('awaitJob', { id });
  await ada.call('undoJob', { id });
  await ada.call('awaitJob', { id });
  assert.deepEqual(
    (await ada.call('rows', { bucket })).rows.map(({ text }) => text),
    ['{"n":1}', '{"n":1}'],
  );
});
