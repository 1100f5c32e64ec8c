/** Each property of a folder follows the operations that its entry in the table names. */
import assert from 'node:assert/strict';
import { Readable } from 'node:stream';
import { test } from 'node:test';
import { EXPIRY_BUCKET, ORDER_BUCKET, SEARCH_BUCKET, TITLES_BUCKET } from '../../main/base/formats/internal-buckets.ts';
import type { FOLDER_PROPERTIES } from '../../main/data/folder-properties/properties.ts';
import type { ExportLine } from '../../main/exchange/backup/backup-line.ts';
import { exportLines } from '../../main/exchange/backup/transfer-export.ts';
import { COLUMNS_BUCKET, PARTS_BUCKET } from '../../p2p/index.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam, type VirtualTeam } from './virtual-team.ts';

interface Probe {
  readonly set: (device: Device, bucket: string) => Promise<unknown>;
  readonly isSet: (device: Device, bucket: string) => Promise<boolean>;
}

const PROBES: Record<keyof typeof FOLDER_PROPERTIES, Probe> = {
  settings: {
    set: (device, bucket) => device.call('setBucket', { bucket, historyDays: 12 }),
    isSet: async (device, bucket) => (await device.call('getBucket', { bucket })).historyDays === 12,
  },
  [COLUMNS_BUCKET]: {
    set: (device, bucket) =>
      device.call('setColumns', { bucket, columns: [{ field: 'n', label: 'N', kind: 'count' }] }),
    isSet: async (device, bucket) => (await device.call('schema', { bucket })).columns.length === 1,
  },
  [ORDER_BUCKET]: {
    set: (device, bucket) => device.call('appendRows', { bucket, keys: ['Saw', 'Axe'] }),
    isSet: async (device, bucket) => (await device.call('rowPlaces', { bucket })).pages.length > 0,
  },
  [SEARCH_BUCKET]: {
    set: (device, bucket) => device.call('setBucket', { bucket, search: false }),
    isSet: async (device, bucket) => (await device.call('getBucket', { bucket })).search === false,
  },
  [PARTS_BUCKET]: {
    set: (device, bucket) => device.call('limitFiles', { bucket, bytesMax: 5 }),
    isSet: async (device, bucket) => (await device.call('folderFiles', { bucket })).bytesMax === 5,
  },
  [TITLES_BUCKET]: {
    set: (device, bucket) => device.call('setFolderTitle', { bucket, title: 'Tools' }),
    isSet: async (device, bucket) => (await device.call('folderTitle', { bucket })).title === 'Tools',
  },
  [EXPIRY_BUCKET]: {
    set: (device, bucket) => device.call('setExpiry', { bucket, afterS: 86_400 }),
    isSet: async (device, bucket) => (await device.call('expiry', { bucket })).afterS === 86_400,
  },
};
const COPIED = ['settings', COLUMNS_BUCKET, ORDER_BUCKET, SEARCH_BUCKET];
const RENAMED = [...COPIED, PARTS_BUCKET];
const RECORD = { value: '{"n":5}', encoding: 'utf8', contentType: 'application/json' } as const;

async function createFolder(device: Device, bucket: string): Promise<void> {
  await device.call('beginBucket', { bucket });
  for (const key of ['Axe', 'Saw']) await device.call('put', { bucket, key, ...RECORD });
}

async function setProperties(device: Device, bucket: string): Promise<void> {
  for (const { set } of Object.values(PROBES)) await set(device, bucket);
}

async function propertiesOf(device: Device, bucket: string): Promise<string[]> {
  const names = [];
  for (const [name, { isSet }] of Object.entries(PROBES)) if (await isSet(device, bucket)) names.push(name);
  return names;
}

function rename(device: Device, from: string, to: string) {
  return device.call('move', { from: { bucket: from, key: '' }, to: { bucket: to, key: '' }, folder: true });
}

/** Restores the lines into a new team. */
async function restore(team: VirtualTeam, name: string, lines: AsyncIterable<ExportLine>, start = ''): Promise<Device> {
  const rest: ExportLine[] = await team.run(Readable.from(lines).toArray());
  const body = Readable.from([Buffer.from(start + rest.map(({ text }) => text).join(''))]);
  const device = await team.add(name);
  await device.call('createTeam', { name, partitions: 8 });
  const { backupRestores } = device.member.backend.session;
  const report = await team.run(backupRestores.restore({ name, bringBack: false, fallback: true }, false, body));
  assert.deepEqual(report.failed, []);
  return device;
}

test('moves, duplicates and backups carry the declared properties', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada'], { partitions: 8 });
  await createFolder(ada, 'former');
  await rename(ada, 'former', 'stock');
  await setProperties(ada, 'stock');

  const engine = ada.member.dispatch.engine();
  const ofTeam = await restore(team, 'team', exportLines(engine, undefined));
  assert.deepEqual(await propertiesOf(ofTeam, 'stock'), Object.keys(PROBES));
  const ofBucket = await restore(team, 'bucket', exportLines(engine, 'stock'));
  assert.deepEqual(await propertiesOf(ofBucket, 'stock'), [...RENAMED, TITLES_BUCKET]);

  await ada.call('awaitJob', { id: (await ada.call('duplicateFolder', { bucket: 'stock', title: 'copy' })).id });
  assert.deepEqual(await propertiesOf(ada, 'copy'), COPIED);
  await ada.call('move', { from: { bucket: 'stock', key: 'Axe' }, to: { bucket: 'shed', key: 'Axe' } });
  assert.deepEqual(await propertiesOf(ada, 'shed'), COPIED);
  await rename(ada, 'stock', 'renamed');
  assert.deepEqual(await propertiesOf(ada, 'renamed'), RENAMED);
  await rename(ada, 'renamed', 'former');
  assert.deepEqual(await propertiesOf(ada, 'former'), RENAMED);
});

test('a folder that is renamed during a team’s backup keeps its properties', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada'], { partitions: 8 });
  await createFolder(ada, 'stock');
  await setProperties(ada, 'stock');
  const lines = exportLines(ada.member.dispatch.engine(), undefined);
  let start = '';
  while (!start.includes('{"bucket":"stock","settings"')) start += (await team.run(lines.next())).value!.text;
  await rename(ada, 'stock', 'renamed');
  assert.deepEqual(await propertiesOf(await restore(team, 'other', lines, start), 'renamed'), RENAMED);
});

test('a backup warns if a renamed folder’s quota is unreachable', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada'], { partitions: 8 });
  await createFolder(ada, 'stock');
  await setProperties(ada, 'stock');
  const engine = { ...ada.member.dispatch.engine() };
  const onStale = t.mock.fn();
  const lines = exportLines(engine, undefined, { onStale });
  let start = '';
  while (!start.includes('{"bucket":"stock","settings"')) start += (await team.run(lines.next())).value!.text;
  await rename(ada, 'stock', 'renamed');
  assert.equal(onStale.mock.callCount(), 0);
  t.mock.method(engine, 'ownersOf', () => []);
  await team.run(Readable.from(lines).toArray());
  assert.equal(onStale.mock.callCount(), 1);
});

// @tier ci
test('a move gives no settings to a bucket whose keys are on offline devices', TIMEOUT, async (t) => {
  const { team, ada } = await formTeam(t, ['ada', 'ben', 'cleo', 'dan'], { partitions: 8 });
  await createFolder(ada, 'stock');
  const keys = Array.from({ length: 100 }, (_, at) => `k${at}`);
  const isOwn = (key: string) =>
    ada.member.dispatch.engine().ownersOf('logs', key).includes(ada.member.backend.memberId);
  await ada.call('put', { bucket: 'logs', key: keys.find((key) => !isOwn(key))!, ...RECORD });
  await team.pass(35_000);
  const before = await ada.call('getBucket', { bucket: 'logs' });
  await team.separate([ada]);
  await ada.call('move', { from: { bucket: 'stock', key: 'Axe' }, to: { bucket: 'logs', key: keys.find(isOwn)! } });
  assert.deepEqual(await ada.call('getBucket', { bucket: 'logs' }), before);
});
