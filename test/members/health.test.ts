/** What members report about slow or hung disks and slow links, and what they must not take for one. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { Parts } from '../../main/base/engine/engine.ts';
import { readinessOf, requireFitness } from '../../main/server/status/readiness.ts';
import type { Store } from '../../p2p/index.ts';
import { GroupCommit } from '../../storage/level/group-commit.ts';
import { TIMEOUT } from '../patience.ts';
import { type Device, formTeam } from './virtual-team.ts';

const HOUR_MS = 3_600_000;

/** Ada's disk calls `faults.sync` for each group of writes, and her frames take `faults.delayMs` to leave. */
async function office(t: TestContext) {
  const faults = { sync: (): Promise<unknown> => Promise.resolve(), delayMs: 0 };
  const withSlowDisk = (store: Store): Store => {
    const groups = new GroupCommit(async () => void (await faults.sync()));
    return {
      ...store,
      commit: (batch) => groups.submit({ bytes: 0, rank: 'write' }).then(() => store.commit(batch)),
      writeProgress: () => groups.progress,
    };
  };
  const adapt = (parts: Parts): Parts => ({
    ...parts,
    openStore: async (dir) => withSlowDisk(await parts.openStore(dir)),
    async startHost(init) {
      const host = await parts.startHost(init);
      const send: typeof host.transport.send = (...args) => {
        if (faults.delayMs === 0) host.transport.send(...args);
        else parts.clock.after(faults.delayMs, () => host.transport.send(...args));
      };
      return { ...host, transport: { ...host.transport, send } };
    },
  });
  const formed = await formTeam(t, ['ada', 'ben', 'cleo'], {
    adapt: (parts, name) => (name === 'ada' ? adapt(parts) : parts),
  });
  const write = () => formed.ada.store.commit([{ kind: 'meta', name: 'probe', bytes: undefined }]);
  /** Starts a write that hangs. Returns a function that ends the hang. */
  const hang = (): (() => void) => {
    const { promise, resolve } = Promise.withResolvers<void>();
    faults.sync = () => promise;
    write().catch(() => undefined);
    return resolve;
  };
  return { ...formed, faults, write, hang };
}

const statusOf = (device: Device): string => readinessOf(device.member.backend).status;

async function adaAt(device: Device) {
  return (await device.call('members', {})).find(({ name }) => name === 'ada')?.symptoms;
}

/** The verdict, and the findings other than the note that mDNS is off. */
async function doctorAt(device: Device): Promise<readonly string[]> {
  const { verdict, findings } = await device.call('doctor', {});
  return [verdict, ...findings.map(({ id }) => id).filter((id) => id !== 'mdns-off')];
}

test('a hung disk is reported here and by teammates until it recovers', TIMEOUT, async (t) => {
  const { team, ada, ben, hang } = await office(t);
  const { backend } = ada.member;
  const resume = hang();
  await team.pass(9_900);
  assert.equal(statusOf(ada), 'ready');
  await team.until(() => assert.equal(statusOf(ada), 'disk-hung'), 2_500);
  assert.deepEqual(await doctorAt(ada), ['problem', 'disk-hung']);
  assert.match(await backend.metrics.text(), /^ringleaf_disk_hung 1$/m);
  assert.throws(() => requireFitness(backend, 'writable'), { code: 'STORE_READ_ONLY' });
  requireFitness(backend, 'member');
  await team.until(async () => assert.deepEqual(await adaAt(ben), ['disk-hung']), 2_000);
  assert.deepEqual(await doctorAt(ben), ['warning', 'teammate-disk-hung']);
  assert.equal(statusOf(ben), 'ready');

  resume();
  await team.idle();
  assert.equal(statusOf(ada), 'ready');
  for (const device of [ada, ben])
    await team.until(async () => assert.deepEqual(await doctorAt(device), ['ok', 'all-well']), 35_000);
});

// @tier ci, portable
test('the report of a hung disk is hidden while its device is offline, and ends with a restart', TIMEOUT, async (t) => {
  const { team, ada, ben, hang } = await office(t);
  const resume = hang();
  await team.until(async () => assert.deepEqual(await adaAt(ben), ['disk-hung']));
  await team.separate([ada]);
  assert.equal(await adaAt(ben), undefined);
  resume();
  await team.idle();
  await ada.crash();
  await ada.start();
  await team.heal();
  await team.until(async () => assert.deepEqual(await doctorAt(ben), ['ok', 'all-well']), 5_000);
});

// @tier ci, portable
test('a slow disk is a note, however long its queue is', TIMEOUT, async (t) => {
  const { team, ada, ben, faults, write } = await office(t);
  faults.sync = () => team.clock.sleep(3_000);
  for (let second = 0; second < 30; second += 1) {
    void write();
    await team.pass(1_000);
    assert.equal(statusOf(ada), 'ready');
  }
  assert.deepEqual(await doctorAt(ada), ['note', 'disk-slow']);
  assert.deepEqual(await doctorAt(ben), ['note', 'teammate-disk-slow']);
  faults.sync = () => Promise.resolve();
  await team.until(async () => assert.equal(await adaAt(ben), undefined), 40_000);
});

// @tier ci, portable
test('neither a suspend nor a clock jump during a write is a hung disk', TIMEOUT, async (t) => {
  const { team, ada, hang } = await office(t);
  const resume = hang();
  await team.pass(2_000);
  team.clock.jump(8 * HOUR_MS);
  await team.pass(1_000);
  const wallMs = team.clock.wallMs.bind(team.clock);
  t.mock.method(team.clock, 'wallMs', () => wallMs() + 720 * HOUR_MS);
  await team.pass(2_000);
  assert.equal(ada.member.backend.diskState, undefined);
  resume();
});

// @tier ci, portable
test('a busy event loop is not a hung disk', TIMEOUT, async (t) => {
  const { team, ada, hang } = await office(t);
  const resume = hang();
  // In the first case, every timer is almost on time.
  for (const turnMs of [2_010, 700, 5_000])
    for (let turn = 0; turn < 20; turn += 1) {
      setImmediate(() => team.clock.jump(turnMs));
      for (let timers = 0; timers < 1_000 && team.clock.fireNext(team.clock.nowMs());) timers += 1;
      await nextTurn();
      assert.equal(ada.member.backend.diskState, undefined);
    }
  await team.until(() => assert.equal(ada.member.backend.diskState, 'hung'), 12_500);
  resume();
});

// @tier ci, portable
test('long round trips are a note, and the member stays ready', TIMEOUT, async (t) => {
  const { team, ada, ben, faults } = await office(t);
  faults.delayMs = 700;
  await team.until(async () => assert.deepEqual(await doctorAt(ben), ['note', 'link-slow']), 20_000);
  assert.deepEqual((await ben.call('doctor', {})).findings[0]?.seen, ['ada takes at least 700 ms to respond.']);
  assert.deepEqual(await adaAt(ben), ['link-slow']);
  assert.deepEqual([statusOf(ada), statusOf(ben)], ['ready', 'ready']);
  faults.delayMs = 0;
  await team.until(async () => assert.deepEqual(await doctorAt(ben), ['ok', 'all-well']), 5_000);
});

// @tier ci, portable
test('a backlog that drains slowly is a note, although round trips are short', TIMEOUT, async (t) => {
  const { team, ada, ben } = await office(t);
  const connection = { member: ben.member.backend.memberId, admitted: true, received: [] };
  const sent = () => [{ bytes: 250 * team.clock.nowMs(), backlogBytes: 1_000_000 }];
  t.mock.method(ada.member.backend.activeSession.network.host!, 'connections', () => [{ ...connection, sent: sent() }]);
  await team.until(async () => assert.deepEqual(await doctorAt(ada), ['note', 'link-slow']), 10_000);
  assert.deepEqual((await ada.call('doctor', {})).findings[0]?.seen, ['Transfers with ben run at about 250 kB/s.']);
  assert.equal(statusOf(ada), 'ready');
});

// @tier ci, portable
test('one pause of a teammate is not a slow link', TIMEOUT, async (t) => {
  const { team, ben, faults } = await office(t);
  for (let leftMs = 4_500; leftMs > -5_000; leftMs -= 100) {
    faults.delayMs = Math.max(0, leftMs);
    await team.pass(100);
    assert.equal(await adaAt(ben), undefined);
  }
});
