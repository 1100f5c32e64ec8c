import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { parseStartOptions } from '../../../../main/base/device/options.ts';
import { DataFiles } from '../../../../main/base/runtime/data-files.ts';
import { isAnnounced } from '../../../../main/team/relay-addresses.ts';
import { RelaySetting } from '../../../../main/team/relay-setting.ts';
import { addressesToAdvertise, relayMark } from '../../../../p2p/index.ts';

const LISTENING = ['/ip4/127.0.0.1/tcp/24001/p2p/ada', '/ip4/10.0.0.5/tcp/24001/p2p/ada'];
const host = {
  addresses: () => LISTENING,
  setRelay: () => undefined,
  relayLoad: () => ({ reservations: 0, circuits: 0 }),
};

/** Returns a function that starts the setting anew in one data folder. */
async function device(t: TestContext): Promise<(...argv: string[]) => Promise<RelaySetting>> {
  const dataDir = await mkdtemp(join(tmpdir(), 'ringleaf-test-'));
  t.after(() => rm(dataDir, { recursive: true }));
  return (...argv) => {
    const options = parseStartOptions(['--data-dir', dataDir, ...argv], {});
    return RelaySetting.open({
      options,
      files: new DataFiles(options.dataDir),
      self: 'ada',
      host: () => host,
      log: () => undefined,
    });
  };
}

test('the public address is taken as people write it', async (t) => {
  const setting = await (await device(t))();
  for (const [address, expected] of [
    [' Office.example.org ', '/dns/office.example.org/tcp/24001'],
    ['https://office.example.org/', '/dns/office.example.org/tcp/24001'],
    ['203.0.113.7:443', '/ip4/203.0.113.7/tcp/443'],
    ['2001:db8::7', '/ip6/2001:db8::7/tcp/24001'],
    ['[2001:db8::7]:443', '/ip6/2001:db8::7/tcp/443'],
    ['/dns4/office.example.org/tcp/1', '/dns4/office.example.org/tcp/1'],
  ] as const)
    assert.deepEqual((await setting.set({ enabled: true, address })).announced, [expected]);
  for (const address of ['my office', '203.0.113', 'a.example:0', 'a.example:70000', '0.0.0.0'])
    await assert.rejects(setting.set({ enabled: false, address }), { code: 'BAD_REQUEST' });
  assert.equal(setting.isOn, true);
  assert.deepEqual((await setting.set({ enabled: true, address: '' })).announced, []);
});

test('the switch, the address and the port are remembered', async (t) => {
  const start = await device(t);
  await (await start()).set({ enabled: true, address: 'office.example.org' });
  const again = await start();
  assert.deepEqual(again.fixedAddresses, ['/ip4/0.0.0.0/tcp/24001', '/ip6/::/tcp/24001']);
  const { address, announced } = await again.set({ enabled: false });
  assert.deepEqual([address, announced], ['office.example.org', []]);
  assert.deepEqual((await start()).recorded(LISTENING), LISTENING);
});

test('the options apply to one run, and a full record keeps them', async (t) => {
  const start = await device(t);
  const announced = '/dns4/office.example.org/tcp/443';
  const many = Array.from({ length: 30 }, (_, index) => `/ip4/172.17.${index}.1/tcp/1/p2p/ada`);
  const record = addressesToAdvertise((await start('--relay', '--announce', announced)).recorded(many));
  assert.deepEqual([record[0], record.at(-1), record.length], [announced, relayMark('ada'), 16]);
  assert.deepEqual(record.filter(isAnnounced), [announced]);
  assert.equal((await start()).isOn, false);
});

test('the options are also variables, and a bad address is named', () => {
  const addresses = ['/ip4/203.0.113.7/tcp/1', '/dns4/a.example/tcp/2'];
  const { relay, announce } = parseStartOptions([], { RINGLEAF_RELAY: '1', RINGLEAF_ANNOUNCE: addresses.join(',') });
  assert.deepEqual([relay, announce], [true, addresses]);
  assert.throws(() => parseStartOptions(['--announce', 'office'], {}), /--announce: "office"/);
});
