// @tier ci
/** A laptop on a slow link delays only its own transfers, and the answers that need its word. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { decodeManifest } from '../../main/base/formats/manifest.ts';
import { writeKey } from '../../main/data/files/calls.ts';
import { arrivalsIn, isBirth } from '../../main/data/moves/record/marks.ts';
import type { Api, KeyName } from '../../main/contract/index.ts';
import { readKey } from '../../main/shared/reads.ts';
import { freeKey } from '../../renderer/client/free-key.ts';
import { readOrBegin } from '../../renderer/client/reading.ts';
import { putWithFallback } from '../../renderer/client/writing.ts';
import { TIMEOUT } from '../patience.ts';
import { apiOf, BUCKET, bytesOf, formOffice, MB, startUpload, timeOf, upload, WIFI } from './slow-laptop.ts';
import type { Device, VirtualTeam } from './virtual-team.ts';

/** Less than one crossing of the laptop's link, and than any timer after which a request asks another owner. */
const WIRED_MS = 25;
const TEXT = { encoding: 'utf8', contentType: 'text/markdown' } as const;
/** The queue that the bulk lane's send window leaves on a real link. */
const PACED_WIFI = { ...WIFI, queueMs: 100 };
/** Small enough to be stored as one value. */
const PHOTO_BYTES = 0.9 * MB;
/** These make a team of five, which has more members than copies. */
const OTHERS = ['dan', 'eve'];

/** The laptop needs 32 s to receive the file. */
async function besideFullLink(t: TestContext, others: readonly string[] = []) {
  const office = await formOffice(t, others);
  const { team, ada } = office;
  team.network.shape('laptop', WIFI);
  await upload(team, ada, 'Film.bin', (others.length === 0 ? 8 : 14) * MB);
  await team.pass(2_000);
  return office;
}

/** Saves as the editor does, and returns the new context. */
async function save(api: Api, name: KeyName, value: string, context?: string): Promise<string> {
  const written = await putWithFallback(api, { ...name, ...TEXT, value, ...(context !== undefined && { context }) });
  await readKey(api, name, { r: 'one', here: true });
  return written.context;
}

async function birthsAt(team: VirtualTeam, { member }: Device, name: KeyName): Promise<number> {
  const read = await team.run(member.backend.activeSession.engine.execute({ kind: 'get', ...name }));
  assert.equal(read.kind, 'read');
  return read.siblings.flatMap(({ past }) => arrivalsIn(past).filter(isBirth)).length;
}

/** The window sends parts, and HTTP a stream. */
const UPLOADS = {
  window: startUpload,
  async stream({ member: { backend } }: Device, key: string, size: number) {
    const name = { bucket: BUCKET, key };
    const body = (async function* () {
      yield Buffer.from(bytesOf(key, size));
    })();
    const { value, contentType } = await backend.session.files.uploads.store(
      { ...name, contentType: 'video/mp4' },
      body,
    );
    return writeKey(backend, { ...name, contentType }, value);
  },
};

/** Counts the devices that have each part of a file, and returns the smallest count. */
async function leastCopies(team: VirtualTeam, { member }: Device, key: string): Promise<number> {
  const { engine, files } = member.backend.activeSession;
  const read = await team.run(engine.execute({ kind: 'get', bucket: BUCKET, key }));
  const { value, contentType } = (read.kind === 'read' ? read.siblings[0] : undefined) ?? assert.fail('no file');
  const { parts } = decodeManifest(value!, contentType)!;
  const found = await team.run(Promise.all(parts.map((part) => files.parts.findPartHolders(part.key))));
  return Math.min(...found.map(({ holders }) => holders.length));
}

// @tier ci, portable
test('a new note does not wait for a slow owner, and gets its birth', TIMEOUT, async (t) => {
  const { team, ben } = await formOffice(t);
  team.network.shape('laptop', { ...WIFI, delayMs: 300 });
  const names = ['First.md', 'Second.md', 'Third.md'].map((key) => ({ bucket: BUCKET, key }));
  const times: number[] = [];
  for (const name of names) times.push(await timeOf(team, () => save(apiOf(ben), name, 'new')));
  // The first note finds out that the laptop is slow.
  assert.ok(times[0]! < 50 + WIRED_MS && Math.max(...times.slice(1)) < WIRED_MS, times.join());
  for (const name of names) assert.equal(await birthsAt(team, ben, name), 1);
});

async function checkEverydayTasks(t: TestContext, others: readonly string[]): Promise<void> {
  const { team, ben } = await besideFullLink(t, others);
  const api = apiOf(ben);
  const slow: string[] = [];
  const time = async (task: string, work: () => Promise<unknown>): Promise<void> => {
    const ms = await timeOf(team, work);
    if (ms > WIRED_MS) slow.push(`${task}: ${Math.round(ms)} ms`);
  };
  // Reads take turns among the owners, and every eighth asks all of them.
  for (let round = 0; round < 8; round += 1) {
    const name = { bucket: BUCKET, key: `Note ${round}.md` };
    let context = '';
    const create = async (value: string): Promise<void> => {
      await freeKey({ keys: (params) => api.keys({ ...params, here: true }) }, name.bucket, name.key);
      const read = await readOrBegin(api, name, true);
      // Programs also write over a deletion without its context.
      context = await save(api, name, value, read.context === '' || round % 2 === 1 ? undefined : read.context);
    };
    await time('create', () => create('plan'));
    await time('open', async () => {
      await readOrBegin(api, name, false);
      await Promise.all([readKey(api, name), api.links(name), api.comments(name)]);
    });
    await time('save', () => save(api, name, 'plan for [[Old.bin]]', context));
    await time('search', () => api.search({ q: 'plan', loose: true }));
    await time('delete', () => readKey(api, name).then(() => api.deleteRecord(name)));
    await time('list', async () => {
      await api.keys({ bucket: BUCKET, limit: 100, here: true });
      await api.summaries({ bucket: BUCKET, keys: ['Old.bin', name.key] });
    });
    await time('list with a quorum', () => Promise.all([api.keys({ bucket: BUCKET }), api.conflicts({})]));
    await time('create again', () => create('another'));
  }
  assert.deepEqual(slow, []);
  const members = await ben.call('members', {});
  assert.equal(members.find(({ name }) => name === 'laptop')?.liveness, 'alive');
  assert.ok((await timeOf(team, () => api.buckets({}))) > WIFI.queueMs, 'the link is still full');
}

// @tier full
test('everyday tasks do not wait for a full link in a team of 3', TIMEOUT, (t) => checkEverydayTasks(t, []));

test('everyday tasks do not wait for a full link in a team of 5', TIMEOUT, (t) => checkEverydayTasks(t, OTHERS));

test('a rename waits for the slow owner only to learn that the title is free', TIMEOUT, async (t) => {
  const { team, ben } = await besideFullLink(t);
  const [from, to] = [
    { bucket: BUCKET, key: 'Draft.md' },
    { bucket: BUCKET, key: 'Final.md' },
  ];
  await team.run(save(apiOf(ben), from, 'text'));
  const ms = await timeOf(team, () => apiOf(ben).startMove({ items: [{ from, to }] }));
  assert.ok(ms < 2 * (WIFI.queueMs + WIFI.delayMs), `the operation took ${ms} ms`);
  assert.equal((await ben.call('get', to)).siblings[0]?.value, 'text');
});

test('what only a slow owner has is not reported as missing', TIMEOUT, async (t) => {
  const { team, ada, ben, laptop } = await formOffice(t);
  const from = { bucket: BUCKET, key: 'Draft.md' };
  await team.run(save(apiOf(ben), from, 'text'));
  const [read, created, moved, exported] = ['a', 'b', 'c', 'd'].map((key) => ({ bucket: BUCKET, key }));
  team.network.shape('laptop', { ...WIFI, delayMs: 400 });
  await team.pass(5_000);
  // Each write is still on the laptop's link when the desk asks for it.
  const beside = async <T>(name: KeyName, ask: () => Promise<T>): Promise<T> => {
    const written = apiOf(laptop).put({ ...name, ...TEXT, value: 'only here', w: 'one' });
    await team.run(written);
    return team.run(ask());
  };
  assert.equal((await beside(read!, () => apiOf(ben).get(read!))).siblings[0]?.value, 'only here');
  const create = () => apiOf(ben).put({ ...created!, ...TEXT, value: 'second', ifNoneMatch: '*' });
  await assert.rejects(beside(created!, create), { code: 'PRECONDITION_FAILED' });
  await assert.rejects(
    beside(moved!, () => apiOf(ben).move({ from, to: moved! })),
    { code: 'KEY_EXISTS' },
  );
  const { engine } = ada.member.backend.activeSession;
  const outcome = await beside(exported!, () => engine.execute({ kind: 'export', ...exported! }));
  assert.equal(outcome.kind === 'exported' && outcome.siblings.length, 1);
});

async function checkDeskUpload(t: TestContext, way: keyof typeof UPLOADS, others: readonly string[]): Promise<void> {
  const start = UPLOADS[way];
  const { team, ada } = await formOffice(t, others);
  const wiredMs = await timeOf(team, () => start(ada, 'Wired.bin', 20 * MB));
  await team.pass(5_000);
  // Without a delay, nothing shows that the link is slow until a file fills it.
  team.network.shape('laptop', { ...WIFI, delayMs: 0 });
  for (const key of ['Idle link.bin', 'Full link.bin']) {
    const ms = await timeOf(team, () => start(ada, key, 20 * MB));
    assert.ok(ms <= 2 * wiredMs, `${key}: ${Math.round(ms)} ms instead of ${Math.round(wiredMs)} ms`);
  }
  await team.separate([team.devices[2]!]);
  assert.ok((await leastCopies(team, ada, 'Full link.bin')) >= 2);
}

test("a desk's window upload does not wait for the laptop in a team of 3", TIMEOUT, (t) =>
  checkDeskUpload(t, 'window', []),
);

// @tier full
test("a desk's stream upload does not wait for the laptop in a team of 3", TIMEOUT, (t) =>
  checkDeskUpload(t, 'stream', []),
);

// @tier full
test("a desk's window upload does not wait for the laptop in a team of 5", TIMEOUT, (t) =>
  checkDeskUpload(t, 'window', OTHERS),
);

test("a desk's stream upload does not wait for the laptop in a team of 5", TIMEOUT, (t) =>
  checkDeskUpload(t, 'stream', OTHERS),
);

test('a new note does not wait for the laptop while another desk is off', TIMEOUT, async (t) => {
  const { team, ada } = await formOffice(t, ['dan']);
  await team.devices.at(-1)!.stop();
  team.network.shape('laptop', { ...WIFI, delayMs: 200 });
  await team.pass(35_000);
  const name = { bucket: BUCKET, key: 'New.md' };
  const ms = await timeOf(team, () => save(apiOf(ada), name, 'new'));
  assert.ok(ms < WIRED_MS, `the operation took ${ms} ms`);
  assert.equal(await birthsAt(team, ada, name), 1);
});

test('the window opens a new page at once while another desk is off', TIMEOUT, async (t) => {
  const { team, ada } = await formOffice(t, ['dan', 'eve']);
  await team.devices.at(-1)!.stop();
  team.network.shape('laptop', { ...WIFI, delayMs: 200 });
  await team.pass(35_000);
  const ms = await timeOf(team, () => readOrBegin(apiOf(ada), { bucket: BUCKET, key: 'New.md' }, true));
  assert.ok(ms < WIRED_MS, `the operation took ${ms} ms`);
});

async function checkLaptopUpload(t: TestContext, others: readonly string[]): Promise<void> {
  const { team, ada, laptop } = await formOffice(t, others);
  const link = team.network.shape('laptop', { ...WIFI, bytesPerSecond: MB / 8 });
  await team.run(UPLOADS.stream(laptop, 'Scan.bin', 8 * MB));
  await team.pass(35_000);
  assert.ok(link.up.carriedBytes < 2.1 * 8 * MB, `${link.up.carriedBytes} bytes sent`);
  assert.ok(link.down.carriedBytes < 0.3 * MB, `${link.down.carriedBytes} bytes received`);
  await team.until(async () => assert.ok((await leastCopies(team, ada, 'Scan.bin')) >= 3));
}

// @tier full
test('a laptop on 1 Mbit/s sends each copy of a part once in a team of 3', TIMEOUT, (t) => checkLaptopUpload(t, []));

test('a laptop on 1 Mbit/s sends each copy of a part once in a team of 5', TIMEOUT, (t) =>
  checkLaptopUpload(t, OTHERS),
);

test('large values cross a slow link once, and notes overtake them', TIMEOUT, async (t) => {
  const { team, ada, laptop } = await formOffice(t);
  const { up, down } = team.network.shape('laptop', PACED_WIFI);
  const photos = (device: Device) =>
    Promise.all([1, 2].map((at) => startUpload(device, `${device.name} ${at}.jpg`, PHOTO_BYTES)));
  const sent = photos(laptop);
  for (let note = 0; note < 4; note += 1) {
    await team.pass(2_000);
    const ms = await timeOf(team, () => save(apiOf(laptop), { bucket: BUCKET, key: `${note}.md` }, 'new'));
    assert.ok(ms < 400, `a note took ${ms} ms`);
  }
  // This read finds both desks behind.
  await laptop.call('get', { bucket: BUCKET, key: 'laptop 2.jpg' });
  for (const { acks } of await team.run(sent)) assert.equal(acks, 2);
  await team.run(photos(ada));
  await team.pass(20_000);
  assert.ok(up.carriedBytes < 4.2 * PHOTO_BYTES, `${up.carriedBytes} bytes sent`);
  assert.ok(down.carriedBytes < 2.2 * PHOTO_BYTES, `${down.carriedBytes} bytes received`);

  // A program's own timeout holds, and its retry waits for the copies that are in transit.
  const put = { bucket: BUCKET, key: 'Long.md', ...TEXT, value: 'x'.repeat(PHOTO_BYTES), writeId: 'long' };
  await assert.rejects(laptop.call('put', { ...put, timeoutMs: 2_000 }), { code: 'QUORUM_UNREACHABLE' });
  assert.equal((await laptop.call('put', put)).acks, 2);
  await team.pass(10_000);
  assert.ok(up.carriedBytes < 6.3 * PHOTO_BYTES, `${up.carriedBytes} bytes sent`);
});

test('a large value does not fail behind a backlog of file parts', TIMEOUT, async (t) => {
  const { team, ada } = await besideFullLink(t);
  await upload(team, ada, 'Sequel.bin', 4 * MB);
  const put = { bucket: BUCKET, key: 'Long.md', ...TEXT, value: 'x'.repeat(0.2 * MB), w: 3 };
  assert.equal((await ada.call('put', put)).acks, 3);
});

test('a slow laptop among five members transfers no surplus copies', TIMEOUT, async (t) => {
  const { team, ada, laptop } = await formOffice(t, ['dan', 'eve']);
  const { engine, files } = laptop.member.backend.activeSession;
  const download = async (key: string): Promise<Buffer> => {
    const read = await engine.execute({ kind: 'get', bucket: BUCKET, key });
    const { value, contentType } = (read.kind === 'read' ? read.siblings[0] : undefined) ?? assert.fail('no file');
    const parts: Buffer[] = [];
    for await (const part of files.read(decodeManifest(value!, contentType)!)) parts.push(part);
    return Buffer.concat(parts);
  };
  // The laptop opens one file after its own parts have arrived, and another while they are in transit.
  for (const afterMs of [15_000, 0]) {
    const key = `Film ${afterMs}.bin`;
    const { down } = team.network.shape('laptop', PACED_WIFI);
    await team.pass(3_000);
    await upload(team, ada, key, 4 * MB);
    await team.pass(afterMs);
    assert.ok((await team.run(download(key))).equals(bytesOf(key, 4 * MB)));
    await team.pass(15_000);
    assert.ok(down.carriedBytes < 1.25 * 4 * MB, `${key}: ${down.carriedBytes} bytes received`);
  }

  // The laptop sends a value to the two other owners, or forwards it to one.
  const { memberId } = (await ada.call('members', {})).find(({ name }) => name === 'laptop')!;
  const counts = new Set<number>();
  for (let at = 0; at < 32 && counts.size < 2; at += 1) {
    const { up } = team.network.shape('laptop', PACED_WIFI);
    const put = { bucket: 'ring', key: `${at}`, ...TEXT, value: 'x'.repeat(PHOTO_BYTES) };
    const count = (await laptop.call('put', put)).copies.some(({ member }) => member === memberId) ? 2 : 1;
    await team.pass(2_000);
    assert.ok(up.carriedBytes < (count + 0.1) * PHOTO_BYTES, `${up.carriedBytes} bytes sent for ${count} copies`);
    counts.add(count);
  }
  assert.equal(counts.size, 2);
});

test('a laptop whose connections are reset does not receive its own parts', TIMEOUT, async (t) => {
  const { team, ada, ben, laptop } = await formOffice(t);
  const link = team.network.shape('laptop', { ...WIFI, queueMs: 3_000 });
  team.network.throttle('laptop', 'ada', MB / 20);
  const sent = UPLOADS.stream(laptop, 'Scan.bin', 8 * MB);
  for (const desk of [ben, ben, ben, ben, ben]) {
    await team.pass(9_000);
    await team.separate([desk]);
    await team.heal();
  }
  await team.run(sent);
  await team.pass(35_000);
  assert.ok(link.down.carriedBytes < 0.3 * MB, `${link.down.carriedBytes} bytes received`);
  await team.until(async () => assert.equal(await leastCopies(team, ada, 'Scan.bin'), 3));
});

test('a new page replaces no value that only a slow owner has, if the last writer wins', TIMEOUT, async (t) => {
  const { team, ben, laptop } = await formOffice(t);
  const name = { bucket: 'latest', key: 'Plan.md' };
  await ben.call('setBucket', { bucket: name.bucket, resolution: 'lww' });
  team.network.shape('laptop', { ...WIFI, delayMs: 400 });
  await team.pass(5_000);
  await team.run(apiOf(laptop).put({ ...name, ...TEXT, value: 'only here', w: 'one' }));
  const read = await team.run(readOrBegin(apiOf(ben), name, true));
  assert.equal(read.siblings[0]?.value, 'only here');
});

test('lists that skip tombstones wait for a slow owner only if they are thorough', TIMEOUT, async (t) => {
  const { team, ben, laptop } = await formOffice(t);
  const api = apiOf(ben);
  const gone = Array.from({ length: 150 }, (_, at) => ({ bucket: BUCKET, key: `Gone ${at}.md` }));
  await team.run(Promise.all(gone.map((name) => save(api, name, 'text').then(() => api.deleteRecord(name)))));
  const { engine } = ben.member.backend.activeSession;
  const list = async (isThorough: boolean): Promise<readonly string[]> => {
    const page = await engine.execute({ kind: 'list', bucket: BUCKET, prefix: '', limit: 100, isThorough });
    return page.kind === 'listed' ? page.entries.map(({ key }) => key) : assert.fail(page.kind);
  };
  // The first such list asks the peers whether they can omit keys.
  await team.run(api.trashItems({ bucket: BUCKET }));
  team.network.shape('laptop', { ...WIFI, delayMs: 400 });
  await team.pass(5_000);
  const ms = await timeOf(team, async () => {
    assert.deepEqual(await list(false), ['Old.bin']);
  });
  assert.ok(ms < WIRED_MS, `the operation took ${ms} ms`);
  await team.run(apiOf(laptop).put({ bucket: BUCKET, key: 'Plan.md', ...TEXT, value: 'only here', w: 'one' }));
  assert.deepEqual(await team.run(list(true)), ['Old.bin', 'Plan.md']);
});
