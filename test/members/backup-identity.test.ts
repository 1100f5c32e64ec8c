// @tier full
/** Backups, restores and undos of records that move, are deleted, or give their title to another. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { test, type TestContext } from 'node:test';
import { createWriteId } from '../../p2p/write-id.ts';
import type { ImportReport, KeyName } from '../../main/contract/index.ts';
import { contextOf } from '../../main/base/formats/versions.ts';
import { marksToDepart, resolveRecordOrigin } from '../../main/data/moves/record/origin.ts';
import type { ExportLine } from '../../main/exchange/backup/backup-line.ts';
import { exportLines } from '../../main/exchange/backup/transfer-export.ts';
import { originsAt } from '../../main/data/moves/lookup/identity.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam, VirtualTeam } from './virtual-team.ts';

/** An export's text, or a daily backup. */
type Backup = string | { readonly file: string };

function nameOf(path: string): KeyName {
  const [bucket = '', ...key] = path.split('/');
  return { bucket, key: key.join('/') };
}

const pathOf = ({ bucket, key }: KeyName): string => `${bucket}/${key}`;

/** A team of one device. */
class Office {
  readonly world: VirtualTeam;
  readonly device: Device;

  constructor(world: VirtualTeam, device: Device) {
    this.world = world;
    this.device = device;
  }

  static async open(world: VirtualTeam): Promise<Office> {
    const device = await world.add(`device-${world.devices.length}`);
    await device.call('createTeam', { name: 'Test', partitions: 16 });
    return new Office(world, device);
  }

  get session() {
    return this.device.member.backend.session;
  }

  /** A number is the count of a record. */
  async save(path: string, content: string | number, isBlind = false): Promise<void> {
    const { context } = await this.device.call('get', nameOf(path));
    const version =
      typeof content === 'string'
        ? { value: content, contentType: 'text/markdown' }
        : { value: JSON.stringify({ n: content }), contentType: 'application/json' };
    await this.device.call('put', {
      ...nameOf(path),
      ...version,
      encoding: 'utf8',
      ...(context !== '' && !isBlind && { context }),
    });
  }

  async take(path: string, amount: number): Promise<void> {
    await this.device.call('patch', {
      ...nameOf(path),
      fallback: true,
      fields: [],
      add: [{ field: 'n', amount: `-${amount}` }],
    });
  }

  async remove(path: string): Promise<void> {
    await this.device.call('deleteRecord', nameOf(path));
  }

  async depart(path: string): Promise<void> {
    const { moves } = this.session;
    const read = await this.world.run(moves.read(nameOf(path)));
    const past = await this.world.run(marksToDepart(moves, nameOf(path), contextOf(read)));
    await this.world.run(
      moves.write({ ...nameOf(path), value: undefined, contentType: '', context: read.context, past }),
    );
  }

  /** A path that ends with a slash names a folder. */
  async move(from: string, to: string): Promise<void> {
    const moved = await this.device.call('move', { from: nameOf(from), to: nameOf(to), folder: from.endsWith('/') });
    assert.deepEqual(moved.failures, []);
  }

  async label(path: string): Promise<string> {
    const { bucket, key } = nameOf(path);
    return (await this.device.call('recordIds', { bucket, keys: [key] })).ids[0]!;
  }

  async scan(id: string): Promise<string> {
    const found = await this.device.call('findRecord', { id });
    return found.state === 'found' ? pathOf(found) : found.state;
  }

  async origin(path: string): Promise<string | undefined> {
    const { siblings } = await this.world.run(this.session.moves.read(nameOf(path)));
    return this.world.run(resolveRecordOrigin(this.session.moves, nameOf(path), siblings[0]!));
  }

  async export(bucket?: string, waitMs = 5_000): Promise<string> {
    await this.world.pass(waitMs);
    const lines = Readable.from(exportLines(this.device.member.dispatch.engine(), bucket));
    return (await this.world.run(lines.map(({ text }: ExportLine) => text).toArray())).join('');
  }

  async daily(): Promise<Backup> {
    await this.device.call('setBackups', { dir: join(this.world.dir, 'drive') });
    const { last } = await this.device.call('runBackup', {});
    return { file: last!.file };
  }

  async restore(backup: Backup, { bringBack = false, dryRun = false } = {}): Promise<ImportReport> {
    const choice = { name: 'backup', bringBack, fallback: true, ...(typeof backup !== 'string' && { backup }) };
    const body = typeof backup === 'string' ? Readable.from([Buffer.from(backup)]) : undefined;
    const report = await this.world.run(this.session.backupRestores.restore(choice, dryRun, body));
    assert.deepEqual(report.failed, []);
    return report;
  }

  async preview(backup: Backup, bringBack = false): Promise<readonly string[]> {
    const { records } = await this.restore(backup, { bringBack, dryRun: true });
    return (records?.first ?? []).map((one) => `${pathOf(one)} ${one.becomes}`);
  }

  async undo({ job: id = '' }: Pick<ImportReport, 'job'>): Promise<void> {
    await this.device.call('undoJob', { id });
    const { state, failures } = await this.device.call('awaitJob', { id });
    assert.deepEqual([state, failures], ['undone', []]);
  }

  /** Waits until the team has exactly these records. A conflict is a list. */
  async holds(expected: object): Promise<void> {
    await this.world.pass(5_000);
    await this.world.until(async () => {
      const held: Record<string, unknown> = {};
      for (const bucket of ['shop', 'store'])
        for (const { key } of (await this.device.call('keys', { bucket })).keys) {
          const { siblings } = await this.device.call('get', { bucket, key });
          const values = siblings.map(({ value }): unknown => (value?.startsWith('{') ? JSON.parse(value).n : value));
          held[`${bucket}/${key}`] =
            values.length === 1 ? values[0] : values.toSorted((a, b) => String(a).localeCompare(String(b)));
        }
      assert.deepEqual(held, expected);
    }, 10_000);
    assert.deepEqual(this.device.errors, []);
  }
}

const AGES = ['with births', 'from before births', 'in a plain bucket'] as const;
const MONDAY = { 'shop/tools/Drill': 100, 'shop/Saw': 10, 'shop/Plan.md': 'Plan', 'shop/Index.md': '[[Plan]]' };
const TUESDAY = { 'shop/power/Drill': 70, 'shop/Roof.md': 'Roof', 'shop/Index.md': '[[Roof]]' };
const BRING_BACK = { bringBack: true };

async function shopOnMonday(t: TestContext, age: (typeof AGES)[number] = 'with births') {
  const world = new VirtualTeam(t);
  const shop = await Office.open(world);
  if (age !== 'in a plain bucket') await shop.device.call('beginBucket', { bucket: 'shop' });
  world.writesBirths = age === 'with births';
  for (const [path, content] of Object.entries(MONDAY)) await shop.save(path, content);
  world.writesBirths = true;
  return { world, shop, drill: await shop.label('shop/tools/Drill') };
}

async function workUntilTuesday(shop: Office): Promise<void> {
  await shop.take('shop/tools/Drill', 30);
  await shop.move('shop/tools/', 'shop/power/');
  await shop.move('shop/Plan.md', 'shop/Roof.md');
  await shop.save('shop/Roof.md', 'Roof');
  await shop.remove('shop/Saw');
}

function inStore(records: object): object {
  return Object.fromEntries(Object.entries(records).map(([path, value]) => [path.replace('shop', 'store'), value]));
}

for (const age of AGES) {
  // @tier ci
  test(`records ${age} are brought back under their new titles`, TIMEOUT, async (t) => {
    const { shop, drill } = await shopOnMonday(t, age);
    const monday = await shop.export();
    await workUntilTuesday(shop);
    assert.deepEqual(await shop.preview(monday), []);
    assert.deepEqual(await shop.preview(monday, true), [
      'shop/Roof.md earlier',
      'shop/Saw back',
      'shop/power/Drill earlier',
    ]);
    await shop.save('shop/Saw', 10);
    await shop.save('shop/Index.md', 'No link');
    await shop.move('shop/', 'store/');

    const job = await shop.restore(monday, BRING_BACK);
    await shop.holds(inStore({ ...TUESDAY, 'shop/power/Drill': 100, 'shop/Roof.md': 'Plan', 'shop/Saw': 10 }));
    assert.equal(await shop.scan(drill), 'store/power/Drill');
    assert.equal((await shop.restore(monday, BRING_BACK)).broughtBack, 0);
    await shop.undo(job);
    await shop.holds(inStore({ ...TUESDAY, 'shop/Index.md': 'No link', 'shop/Saw': 10 }));
  });

  for (const kind of age === 'with births' ? ['team', 'daily', 'bucket', 'renamed bucket'] : ['team', 'renamed bucket'])
    test(`two ${kind} backups of records ${age} give a new team the later state`, TIMEOUT, async (t) => {
      const { world, shop, drill } = await shopOnMonday(t, age);
      const backUp = (bucket: string) =>
        kind === 'daily' ? shop.daily() : shop.export(kind === 'team' ? undefined : bucket);
      const monday = await backUp('shop');
      const bucket = kind === 'renamed bucket' ? 'store' : 'shop';
      await workUntilTuesday(shop);
      if (bucket === 'store') {
        await shop.save('shop/Saw', 10);
        await shop.move('shop/', 'store/');
        await shop.remove('store/Saw');
      }
      const tuesday = await backUp(bucket);
      const placed = (records: object): object => (bucket === 'store' ? inStore(records) : records);
      for (const order of [
        [monday, tuesday],
        [tuesday, monday],
      ]) {
        const fresh = await Office.open(world);
        for (const backup of order) await fresh.restore(backup);
        await fresh.holds(placed(TUESDAY));
        for (const backup of order) assert.deepEqual(await fresh.preview(backup), []);
        const path = `${bucket}/power/Drill`;
        if (age !== 'in a plain bucket')
          assert.deepEqual([await fresh.scan(drill), await fresh.origin(path)], [path, await shop.origin(path)]);
        await fresh.take(path, 1);
        assert.ok((await fresh.preview(monday, true)).includes(`${path} earlier`));
        await fresh.device.stop();
      }
    });
}

test('backups of release 0.3.0 give a new team the later state', TIMEOUT, async (t) => {
  const world = new VirtualTeam(t);
  const [monday = '', tuesday = ''] = ['monday', 'tuesday'].map((day) =>
    readFileSync(join(import.meta.dirname, `../fixtures/export-b48c349a-${day}.jsonl`), 'utf8'),
  );
  for (const order of [
    [monday, tuesday],
    [tuesday, monday],
  ]) {
    const fresh = await Office.open(world);
    for (const backup of order) await fresh.restore(backup);
    await fresh.holds(TUESDAY);
    assert.equal(await fresh.scan(/"id\/(\w+)"/.exec(monday)![1]!), 'shop/power/Drill');
    await fresh.move('shop/Roof.md', 'shop/Attic.md');
    await fresh.restore(monday, BRING_BACK);
    await fresh.holds({
      'shop/power/Drill': 100,
      'shop/Attic.md': 'Plan',
      'shop/Index.md': '[[Attic]]',
      'shop/Saw': 10,
    });
  }
});

// @tier ci
test('a later backup is previewed by title, and can be undone', TIMEOUT, async (t) => {
  const { world, shop, drill } = await shopOnMonday(t);
  const fresh = await Office.open(world);
  await fresh.restore(await shop.export());
  await workUntilTuesday(shop);
  await shop.save('shop/Plan.md', 'New plan');
  const tuesday = await shop.export();
  assert.deepEqual(await fresh.preview(tuesday), [
    'shop/Index.md changed',
    'shop/Plan.md changed',
    'shop/Roof.md renamed',
    'shop/Saw deleted',
    'shop/power/Drill renamed',
  ]);
  const job = await fresh.restore(tuesday);
  await fresh.holds({ ...TUESDAY, 'shop/Plan.md': 'New plan' });
  await fresh.undo(job);
  await fresh.holds(MONDAY);
  assert.equal(await fresh.origin('shop/Plan.md'), await shop.origin('shop/Roof.md'));
  assert.equal(await fresh.scan(drill), 'shop/tools/Drill');
});

test("a later backup is merged with the new team's takings and renames", TIMEOUT, async (t) => {
  const { world, shop, drill } = await shopOnMonday(t);
  await shop.save('shop/Nails', 50);
  const fresh = await Office.open(world);
  await fresh.restore(await shop.export());
  await workUntilTuesday(shop);
  await shop.take('shop/Nails', 10);
  await fresh.take('shop/Nails', 1);
  await fresh.take('shop/tools/Drill', 5);
  await fresh.move('shop/Index.md', 'shop/Start.md');
  const tuesday = await shop.export();
  for (let round = 0; round < 2; round += 1) {
    await fresh.restore(tuesday);
    await fresh.holds({
      'shop/power/Drill': 65,
      'shop/Nails': 39,
      'shop/Roof.md': 'Roof',
      'shop/Start.md': '[[Roof]]',
    });
  }
  assert.equal(await fresh.scan(drill), 'shop/power/Drill');
});

test('swapped titles keep their records in a new team', TIMEOUT, async (t) => {
  const { world, shop, drill } = await shopOnMonday(t);
  const monday = await shop.export();
  await shop.move('shop/Saw', 'shop/Spare');
  await shop.move('shop/tools/Drill', 'shop/Saw');
  await shop.move('shop/Spare', 'shop/tools/Drill');
  const fresh = await Office.open(world);
  for (const backup of [monday, await shop.export()]) await fresh.restore(backup);
  for (const office of [shop, fresh]) {
    await office.restore(monday, BRING_BACK);
    await office.holds({ ...MONDAY, 'shop/Saw': 100, 'shop/tools/Drill': 10 });
    assert.equal(await office.scan(drill), 'shop/Saw');
  }
});

test('a deleted record returns beside the one with its title, and a departed one stays away', TIMEOUT, async (t) => {
  const { world, shop, drill } = await shopOnMonday(t);
  const monday = await shop.export();
  await shop.remove('shop/tools/Drill');
  await shop.save('shop/tools/Drill', 2);
  await shop.move('shop/Saw', 'shop/Private');
  await shop.depart('shop/Private');
  const fresh = await Office.open(world);
  await fresh.restore(await shop.export());
  const { 'shop/Saw': _, ...others } = { ...MONDAY, 'shop/tools/Drill': 2 };
  for (const office of [shop, fresh]) {
    const job = await office.restore(monday, BRING_BACK);
    await office.restore(monday, BRING_BACK);
    await office.holds({ ...others, 'shop/tools/Drill 2': 100 });
    assert.equal(await office.scan(drill), 'shop/tools/Drill 2');
    await office.undo(job);
    await office.holds(others);
  }
});

test('a restore finds a moved record after its old key was collected', TIMEOUT, async (t) => {
  const { world, shop } = await shopOnMonday(t);
  await shop.device.call('setBucket', { bucket: 'shop', historyDays: 1 });
  const monday = await shop.export();
  await workUntilTuesday(shop);
  for (let day = 0; (await shop.device.call('get', nameOf('shop/tools/Drill'))).context !== ''; day += 1) {
    assert.ok(day < 60);
    world.clock.jump(24 * 3_600_000);
    await world.pass(5_000);
  }
  await shop.restore(monday);
  await shop.holds({ ...TUESDAY, 'shop/Saw': 10 });
  await shop.restore(monday, BRING_BACK);
  await shop.holds({ ...TUESDAY, 'shop/Saw': 10, 'shop/power/Drill': 100, 'shop/Roof.md': 'Plan' });
});

test('bringing back restores a conflict once, and deletes nothing', TIMEOUT, async (t) => {
  const { shop } = await shopOnMonday(t, 'in a plain bucket');
  await shop.save('shop/Saw', 11, true);
  await shop.remove('shop/Index.md');
  const backup = await shop.export('shop');
  for (const path of ['shop/Saw', 'shop/Index.md', 'shop/Plan.md', 'shop/Later']) await shop.save(path, 'new');
  await shop.remove('shop/tools/Drill');
  const plain = await shop.restore(backup);
  assert.deepEqual([plain.superseded, plain.written, 'broughtBack' in plain], [5, 0, false]);
  for (const [dryRun, count] of [
    [true, 4],
    [false, 4],
    [false, 0],
  ] as const) {
    const { broughtBack, superseded } = await shop.restore(backup, { bringBack: true, dryRun });
    assert.deepEqual([broughtBack, superseded], [count, 1]);
  }
  await shop.holds({ ...MONDAY, 'shop/Saw': [10, 11], 'shop/Index.md': 'new', 'shop/Later': 'new' });
});

test('an undo follows renamed records, and spares those that have their titles', TIMEOUT, async (t) => {
  const { shop, drill } = await shopOnMonday(t);
  const monday = await shop.export();
  await shop.take('shop/tools/Drill', 30);
  const job = await shop.restore(`${monday}{"bucket":"shop","key":"Added","value":{"n":1}}\n`, BRING_BACK);
  await shop.move('shop/tools/Drill', 'shop/Drill');
  await shop.move('shop/Added', 'shop/Renamed');
  await shop.save('shop/tools/Drill', 100);
  await shop.save('shop/Added', 1);
  await shop.undo(job);
  await shop.holds({ ...MONDAY, 'shop/Drill': 70, 'shop/Added': 1 });
  assert.equal(await shop.scan(drill), 'shop/Drill');
});

test('an undo returns a deleted record beside the one with its title', TIMEOUT, async (t) => {
  const { world, shop, drill } = await shopOnMonday(t);
  const fresh = await Office.open(world);
  await fresh.restore(await shop.export());
  await shop.remove('shop/tools/Drill');
  const job = await fresh.restore(await shop.export());
  await fresh.save('shop/tools/Drill', 2);
  await fresh.undo(job);
  await fresh.holds({ ...MONDAY, 'shop/tools/Drill': 2, 'shop/tools/Drill 2': 100 });
  assert.equal(await fresh.scan(drill), 'shop/tools/Drill 2');
});

test("a folder's backup has its title, and brings back no earlier one", TIMEOUT, async (t) => {
  const { world, shop } = await shopOnMonday(t);
  const backups: string[] = [];
  for (const title of ['Workshop', 'Stock']) {
    await shop.device.call('setFolderTitle', { bucket: 'shop', title });
    backups.unshift(await shop.export('shop'));
  }
  for (const office of [shop, await Office.open(world)]) {
    for (const backup of backups) await office.restore(backup, BRING_BACK);
    assert.equal((await office.device.call('folderTitle', { bucket: 'shop' })).title, 'Stock');
  }
});

test('a backup omits the retry of a write that was replaced', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  const put = { ...nameOf('shop/Plan.md'), encoding: 'utf8', contentType: 'text/markdown', fallback: true } as const;
  await team.separate([ada], [ben]);
  await ben.call('put', { ...put, value: 'old', writeId: 'twice' });
  const { context } = await ada.call('put', { ...put, value: 'old', writeId: 'twice' });
  await ada.call('put', { ...put, value: 'new', context });
  await team.heal();
  const shop = new Office(team, ada);
  assert.deepEqual((await team.until(() => shop.export('shop'))).match(/"value":"\w+"/g), ['"value":"new"']);
});

test('an undo separates a restored record from the one that it met', TIMEOUT, async (t) => {
  const { world, shop } = await shopOnMonday(t);
  const monday = await shop.export();
  const fresh = await Office.open(world);
  await fresh.device.call('beginBucket', { bucket: 'shop' });
  await fresh.save('shop/Saw', 2);
  await fresh.undo(await fresh.restore(monday));
  await fresh.restore(monday, BRING_BACK);
  await fresh.holds({ ...MONDAY, 'shop/Saw': 2, 'shop/Saw 2': 10 });
});

test('a new team gets conflicts with all their takings and records', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  const [shop, apart] = [new Office(team, ada), new Office(team, ben)];
  await ada.call('beginBucket', { bucket: 'shop' });
  await ada.call('setBucket', { bucket: 'shop', r: 1, w: 1 });
  for (const path of ['shop/Drill', 'shop/Saw']) await shop.save(path, 100);
  const monday = await shop.export();
  await team.separate([ada], [ben]);
  await apart.take('shop/Drill', 30);
  await apart.remove('shop/Drill');
  await shop.take('shop/Drill', 5);
  await apart.remove('shop/Saw');
  await apart.save('shop/Saw', 2);
  await shop.move('shop/Saw', 'shop/Spare');
  await shop.move('shop/Spare', 'shop/Saw');
  await team.heal();
  await team.pass(30_000);
  const fresh = await Office.open(team);
  for (const backup of [monday, await shop.export()]) await fresh.restore(backup);
  for (const office of [shop, fresh])
    await office.holds({ 'shop/Drill': [65, null], 'shop/Saw': 2, 'shop/Saw 2': 100 });
});

test("an unrelated team's backup follows no local move, and its title can be undone", TIMEOUT, async (t) => {
  const { world, shop } = await shopOnMonday(t, 'from before births');
  await shop.device.call('setFolderTitle', { bucket: 'shop', title: 'Junk' });
  const other = await Office.open(world);
  await other.device.call('beginBucket', { bucket: 'shop' });
  await other.save('shop/Saw', 2);
  await other.move('shop/Saw', 'shop/Own');
  // Tombstones before the first record must not make the folder look new.
  for (let index = 0; index < 9; index += 1) {
    const name = nameOf(`shop/A${index}`);
    await other.save(`shop/A${index}`, 1);
    await other.device.call('delete', { ...name, context: (await other.device.call('get', name)).context });
  }
  const job = await other.restore(await shop.export('shop'), BRING_BACK);
  await other.holds({ ...MONDAY, 'shop/Own': 2 });
  await other.undo(job);
  await other.holds({ 'shop/Own': 2 });
  assert.equal((await other.device.call('folderTitle', { bucket: 'shop' })).title, 'shop');
});

test('a record that has left a plain bucket for another team is not brought back', TIMEOUT, async (t) => {
  const { shop } = await shopOnMonday(t, 'in a plain bucket');
  const monday = await shop.export();
  const { context } = await shop.device.call('get', nameOf('shop/Saw'));
  await shop.device.call('delete', {
    ...nameOf('shop/Saw'),
    context,
    writeId: createWriteId('depart', '1'.repeat(14)),
  });
  assert.equal((await shop.restore(monday, BRING_BACK)).broughtBack, 0);
});

test('a merged record keeps the labels and comments of both records in a new team', TIMEOUT, async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben']);
  const shop = new Office(team, ada);
  await ada.call('beginBucket', { bucket: 'shop' });
  await ada.call('setBucket', { bucket: 'shop', r: 1, w: 1 });
  await team.pass(10_000);
  await team.separate([ada], [ben]);
  // Origins are random, so several records cover both orders.
  const paths = ['A', 'B', 'C', 'D', 'E', 'F'].map((title) => `shop/${title}`);
  const labels: (readonly [string, string])[] = [];
  for (const office of [shop, new Office(team, ben)])
    for (const path of paths) {
      await office.save(path, office.device.name);
      await office.device.call('addComment', { ...nameOf(path), text: office.device.name });
      labels.push([path, await office.label(path)]);
    }
  await team.heal();
  await team.pass(30_000);
  for (const path of paths) await shop.save(path, 'merged');
  // Until members update them, the ids name the origins from before the merge.
  const monday = await shop.export(undefined, 0);
  const expect = async (office: Office, suffix: string, step: string): Promise<void> => {
    await office.holds(Object.fromEntries(paths.map((path) => [path + suffix, 'merged'])));
    for (const [path, id] of labels) {
      const { comments } = await office.device.call('comments', nameOf(path + suffix));
      assert.deepEqual([step, await office.scan(id), comments.length], [step, path + suffix, 2]);
    }
  };
  const fresh = await Office.open(team);
  await fresh.restore(monday);
  const originsIn = ({ session }: Office) =>
    team.run(Promise.all(paths.map((one) => originsAt(session.moves, nameOf(one)))));
  await expect(fresh, '', 'restored');
  assert.deepEqual(await originsIn(fresh), await originsIn(shop));
  for (const path of paths) assert.equal(await fresh.origin(path), await shop.origin(path));
  for (const path of paths) await fresh.move(path, `${path}2`);
  await expect(fresh, '2', 'moved');
  for (const path of paths) await fresh.remove(`${path}2`);
  await fresh.restore(monday, BRING_BACK);
  await expect(fresh, '2', 'brought back');

  for (const path of paths) await shop.move(path, `${path}2`);
  for (const path of paths) await shop.remove(`${path}2`);
  const late = await Office.open(team);
  await late.restore(await shop.export());
  await late.restore(monday, BRING_BACK);
  await expect(late, '2', 'deleted before');
});
