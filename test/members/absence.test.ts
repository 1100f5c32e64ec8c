/** Backups and warnings in a team whose devices are never all online. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { COUNTS_BUCKET, type Store } from '../../p2p/index.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam, type TeamOptions } from './virtual-team.ts';

const HOUR_MS = 3_600_000;

const engineOf = (device: Device) => device.member.backend.activeSession.engine;

function save(device: Device, key: string, bucket = 'stock') {
  const record = { value: '{"n":9}', encoding: 'utf8', contentType: 'application/json' } as const;
  return device.call('put', { bucket, key, ...record, fallback: true });
}

/** Replaces methods of each device's store. */
function withStores(replace: (store: Store) => Partial<Store>): TeamOptions {
  return {
    adapt: (parts) => ({
      ...parts,
      async openStore(dir) {
        const store = await parts.openStore(dir);
        return { ...store, ...replace(store) };
      },
    }),
  };
}

/** Counts the pages and rows that all stores list of a bucket. */
function counting(bucket: string) {
  const listed = { pages: 0, rows: 0 };
  const options = withStores((store) => ({
    async list(query) {
      const rows = await store.list(query);
      if (query.bucket !== bucket) return rows;
      listed.pages += 1;
      listed.rows += rows.length;
      return rows;
    },
  }));
  return { listed, options };
}

async function addTombstones(device: Device, bucket: string, prefix: string, count: number): Promise<void> {
  const keys = device.member.backend.session.moves;
  for (let index = 0; index < count; index += 1) {
    const name = { bucket, key: `${prefix}${index}` };
    await engineOf(device).execute({ kind: 'put', ...name, value: Buffer.from('x'), contentType: 'text/plain' });
    await keys.write({ ...name, context: (await keys.read(name)).context, value: undefined, contentType: '' });
  }
}

/** Five devices with a folder. Ada makes the backups. */
async function office(t: TestContext, options?: TeamOptions) {
  const devices = await formTeam(t, ['ada', 'ben', 'cleo', 'dan', 'eve'], options);
  const { team, ada, eve } = devices;
  await ada.call('beginBucket', { bucket: 'stock' });
  await team.until(() => {
    for (const engine of team.devices.map(engineOf))
      assert.deepEqual([engine.bucketSettings('stock').n, engine.transfers().owed], ['all', 0]);
  });
  await save(eve, 'saw');
  const backUp = async () => {
    await ada.call('setBackups', { dir: join(team.dir, 'backups') });
    const { last, error } = await ada.call('runBackup', {});
    assert.ok(last && !error, error?.message);
    const away = last.away?.map((member) => engineOf(ada).nameOf(member)).toSorted() ?? [];
    assert.equal(last.complete, away.length === 0);
    const signedOff = last.signedOff?.map((member) => engineOf(ada).nameOf(member)).toSorted() ?? [];
    return { away, signedOff, text: readFileSync(last.file, 'utf8') };
  };
  const online = (count: number) => team.until(() => assert.equal(engineOf(ada).overview().alive, count));
  return { ...devices, backUp, online };
}

test('a backup is complete without devices that shut down with nothing unsent', TIMEOUT, async (t) => {
  const { ada, ben, cleo, dan, eve, backUp } = await office(t);
  await eve.stop();
  await save(dan, 'drill');
  await dan.stop();
  const { away, text } = await backUp();
  assert.deepEqual(away, []);
  assert.match(text, /"drill"[^]*"saw"/);
  for (const device of [ben, cleo, ada]) await device.stop();
  await ada.start();
  assert.deepEqual((await backUp()).away, []);
});

// @tier ci
test('a sign-off counts only while a device that received it is online', TIMEOUT, async (t) => {
  const { ada, ben, cleo, dan, eve, backUp, online } = await office(t);
  await ada.stop();
  await save(dan, 'drill');
  for (const device of [eve, dan, cleo, ben]) await device.stop();
  await ada.start();
  assert.deepEqual((await backUp()).away, ['ben', 'cleo', 'dan', 'eve']);
  await ben.start();
  await online(2);
  const { away, text } = await backUp();
  assert.deepEqual(away, []);
  assert.match(text, /"drill"/);
});

// @tier ci
test('a backup names devices that stopped apart, or crashed after an earlier sign-off', TIMEOUT, async (t) => {
  const { team, cleo, dan, eve, backUp, online } = await office(t);
  await dan.stop();
  await dan.start();
  await online(5);
  await cleo.stop();
  await dan.crash();
  await team.separate([eve]);
  await save(eve, 'drill');
  await eve.stop();
  assert.deepEqual((await backUp()).away, ['dan', 'eve']);
});

// @tier ci, portable
test('a backup names the devices that it includes only up to their sign-off', TIMEOUT, async (t) => {
  const { team, dan, eve, backUp } = await office(t);
  await dan.stop();
  await eve.stop();
  await team.separate([eve]);
  await eve.start();
  await save(eve, 'drill');
  const { away, signedOff } = await backUp();
  assert.deepEqual([away, signedOff], [[], ['dan', 'eve']]);
});

// @tier ci
test('a sleep signs off until the device wakes or writes', TIMEOUT, async (t) => {
  const { team, ada, ben, cleo, dan, eve, backUp, online } = await office(t);
  const sleep = (device: Device) => team.run(engineOf(device).execute({ kind: 'sign-off', isSleep: true }));
  const wake = (device: Device) => team.run(engineOf(device).execute({ kind: 'resume' }));
  const incarnations = (device: Device) =>
    new Map(
      engineOf(device)
        .members()
        .map(({ record }) => [record.name, record.incarnation]),
    );
  for (const device of [cleo, dan, eve]) await sleep(device);
  await Promise.all([sleep(ben), wake(ben)]);
  await wake(cleo);
  await save(dan, 'drill');
  await team.until(() => {
    for (const device of team.devices) assert.deepEqual(incarnations(ada), incarnations(device));
  });
  await team.separate([ada]);
  await online(1);
  const { away, signedOff } = await backUp();
  assert.deepEqual([away, signedOff], [['ben', 'cleo', 'dan'], ['eve']]);
});

// @tier ci, portable
test('a device with a hint for an online peer does not sign off', TIMEOUT, async (t) => {
  const targets: string[] = [];
  const { ada, dan, eve, backUp } = await office(
    t,
    withStores(() => ({ hintTargets: async () => targets })),
  );
  await dan.stop();
  targets.push(ada.member.backend.memberId);
  await eve.stop();
  assert.deepEqual((await backUp()).away, ['eve']);
});

// @tier ci, portable
test('sign-offs do not make up for a partition that nobody has listed', TIMEOUT, async (t) => {
  let isFailing = false;
  const { dan, eve, ada, backUp } = await office(
    t,
    withStores((store) => ({
      list: (query) => (isFailing && query.bucket === 'stock' ? Promise.reject(new Error('EIO')) : store.list(query)),
    })),
  );
  await dan.stop();
  await eve.stop();
  assert.deepEqual((await backUp()).signedOff, ['dan', 'eve']);
  isFailing = true;
  const { last } = await ada.call('runBackup', {});
  assert.deepEqual([last?.complete, last?.signedOff], [false, undefined]);
});

// @tier ci
test('with three copies, a complete backup needs an owner of each partition', TIMEOUT, async (t) => {
  const { ben, cleo, dan, eve, backUp } = await office(t);
  await eve.call('setBucket', { bucket: 'plain', n: 3 });
  for (let key = 0; key < 20; key += 1) await save(eve, `k${key}`, 'plain');
  await Promise.all([dan.stop(), eve.stop()]);
  const { away, text } = await backUp();
  assert.deepEqual([away, text.match(/"key":"k\d+"/g)?.length], [[], 20]);
  await ben.stop();
  await cleo.stop();
  assert.deepEqual((await backUp()).away, ['ben', 'cleo', 'dan', 'eve']);
});

// @tier ci
test('a backup has no line for a deleted movement', TIMEOUT, async (t) => {
  const { team, ada, eve, backUp } = await office(t);
  await eve.stop();
  for (const amount of ['-1', '-2', '-3'])
    await ada.call('patch', { bucket: 'stock', key: 'saw', fields: [], add: [{ field: 'n', amount }] });
  const ledger = async () =>
    (await backUp()).text
      .split('\n')
      .filter((line) => line.startsWith(`{"bucket":"${COUNTS_BUCKET}","key"`))
      .map((line) => (JSON.parse(line) as { key: string }).key);
  const [key = '', ...others] = await ledger();
  assert.equal(others.length, 2);
  const keys = ada.member.backend.session.moves;
  const { context } = await team.run(keys.read({ bucket: COUNTS_BUCKET, key }));
  await team.run(keys.write({ bucket: COUNTS_BUCKET, key, context, value: undefined, contentType: '' }));
  assert.deepEqual(await ledger(), others);
});

// @tier ci
test('deleted movements add no row to what lists and backups read', TIMEOUT, async (t) => {
  const { listed, options } = counting(COUNTS_BUCKET);
  const { team, ada, eve, backUp } = await office(t, options);
  const name = { bucket: 'stock', key: 'saw' };
  for (const amount of ['-1', '-2']) await ada.call('patch', { ...name, fields: [], add: [{ field: 'n', amount }] });
  await team.until(() => {
    for (const engine of team.devices.map(engineOf))
      assert.deepEqual([engine.bucketSettings(COUNTS_BUCKET).n, engine.transfers().owed], ['all', 0]);
  });
  await eve.stop();
  const [, origin] = /-counts","key":"([^/]+\/)/.exec((await backUp()).text)!;
  const rowsRead = async () => {
    listed.rows = 0;
    assert.equal((await ada.call('movements', name)).movements.length, 2);
    await ada.call('runBackup', {});
    return listed.rows;
  };
  const before = await rowsRead();
  await team.run(addTombstones(ada, COUNTS_BUCKET, origin!, 20));
  assert.equal(await rowsRead(), before);
});

// @tier ci
test('an emptying of the Trash ends although some device is always off', TIMEOUT, async (t) => {
  const { team, ada, dan, eve, online } = await office(t);
  await eve.stop();
  const name = { bucket: 'stock', key: 'saw' };
  await ada.call('delete', { ...name, context: (await ada.call('get', name)).context });
  await ada.call('emptyTrash', {});
  for (const [leaving, returning] of [
    [dan, eve],
    [eve, dan],
    [dan, eve],
  ] as const) {
    await leaving.stop();
    await save(ada, `at-${team.clock.nowMs()}`);
    await returning.start();
    await online(4);
    await team.skip(HOUR_MS);
  }
  await team.until(async () => assert.equal((await ada.call('emptying', {})).emptying, null), 120_000);
});

// @tier ci
test('the status names a device that nobody has seen for 30 days, until its removal', TIMEOUT, async (t) => {
  const { team, ada, ben, cleo, drawer } = await formTeam(t, ['ada', 'ben', 'cleo', 'drawer'], {
    config: { dayMs: HOUR_MS / 5 },
  });
  const absent = async (device: Device) => (await device.call('status', {})).reaping.absent ?? [];
  const names = async (device: Device) => (await absent(device)).map(({ name }) => name);
  await drawer.stop();
  await cleo.stop();
  await team.skip(4 * HOUR_MS);
  assert.deepEqual(await names(ada), []);
  // Only Ben sees Cleo.
  await ada.stop();
  await cleo.start();
  await team.until(() => assert.equal(engineOf(ben).overview().alive, 2));
  await cleo.crash();
  await ada.start();
  const dan = await team.add('dan');
  await dan.call('join', { invite: (await ada.call('invite', {})).invite });
  await team.skip(4 * HOUR_MS);
  assert.deepEqual([await names(ada), await names(dan)], [['drawer'], ['drawer']]);
  await ada.call('removeMember', { member: (await absent(ada))[0]!.member });
  assert.deepEqual(await names(ada), []);
});

// @tier ci, portable
test('a device that starts alone after 30 days does not call its teammates absent', TIMEOUT, async (t) => {
  const { team, ada, ben, drawer } = await formTeam(t, ['ada', 'ben', 'drawer'], { config: { dayMs: HOUR_MS / 30 } });
  await team.run(engineOf(drawer).execute({ kind: 'roll-call' }));
  await drawer.stop();
  await team.skip(2 * HOUR_MS);
  for (const device of [ada, ben]) await device.stop();
  await drawer.start();
  await team.pass(90_000);
  assert.equal((await drawer.call('status', {})).reaping.absent, undefined);
});

// @tier ci, portable
test('a folder made just before two devices shut down is backed up completely', TIMEOUT, async (t) => {
  const { team, dan, eve, backUp } = await office(t);
  for (let key = 0; key < 20; key += 1) await save(eve, `k${key}`, 'new');
  await Promise.all([dan.stop(), eve.stop()]);
  await team.pass(30_000);
  const { away, text } = await backUp();
  assert.deepEqual([away, text.match(/"key":"k\d+"/g)?.length], [[], 20]);
});

// @tier ci, portable
test('a page of one key skips a run of tombstones in large steps', TIMEOUT, async (t) => {
  const { listed, options } = counting('stock');
  const { team, ada } = await formTeam(t, ['ada'], options);
  await team.run(addTombstones(ada, 'stock', 'a', 100));
  for (const key of ['drill', 'saw']) await save(ada, key);
  listed.pages = 0;
  const first = await ada.call('keys', { bucket: 'stock', limit: 1 });
  assert.ok(listed.pages < 20, `the listing read ${listed.pages} pages`);
  const second = await ada.call('keys', { bucket: 'stock', limit: 1, after: first.next! });
  assert.deepEqual(
    [first, second].map(({ keys }) => keys.map(({ key }) => key)),
    [['drill'], ['saw']],
  );
});
