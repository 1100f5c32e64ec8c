// @tier full: waits in real time; the simulator covers the logic
/** Tests restoring an old copy of a data folder after the team has collected the tombstones of later deletions. */
import assert from 'node:assert/strict';
import { cp, readdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { ArchivedStores } from '../../../main/exchange/backup/archive.ts';
import { openStore } from '../../../storage/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { putBack, takeSnapshot } from '../harness/machine-snapshot.ts';
import { removeDir, startMember, temporaryDir, until, type RunningMember } from '../harness/member-harness.ts';
import { allSeeAll, copyAt, writeToAll } from '../harness/team-steps.ts';

const SHORT_DAYS = fileURLToPath(new URL('../harness/short-days.ts', import.meta.url));
const KEYS = '/v1/buckets/b/keys';
const NAMES = ['m1', 'm2', 'm3'];

async function write(member: RunningMember, key: string): Promise<void> {
  await writeToAll(member, `${KEYS}/${key}`, { body: key });
}

async function listed(member: RunningMember): Promise<readonly string[]> {
  const { keys } = (await member.ask('GET', KEYS)).json() as { readonly keys: readonly { readonly key: string }[] };
  return keys.map(({ key }) => key);
}

async function startTeam(dir: string): Promise<RunningMember[]> {
  const founder = await startMember(join(dir, 'm1'), 'm1', ['--create-team', 'Test', '--partitions', '16'], SHORT_DAYS);
  const members = [founder];
  for (const name of NAMES.slice(1)) {
    const { invite } = (await founder.ask('POST', '/v1/invites')).json();
    members.push(await startMember(join(dir, name), name, ['--join', invite], SHORT_DAYS));
  }
  await allSeeAll(members);
  return members;
}

/** Whether every member has collected the key's tombstone. */
async function isForgotten(members: readonly RunningMember[], key: string): Promise<boolean> {
  for (const member of members) {
    const { status, headers } = await member.ask('GET', `${KEYS}/${key}`);
    const { reaped } = (await member.ask('GET', '/v1/status')).json().reaping;
    if (status !== 404 || headers['x-causal-context'] !== undefined || reaped === 0) return false;
  }
  return true;
}

test('RP-6 an old data folder is refilled and revives nothing', TIMEOUT, async () => {
  const dir = await temporaryDir();
  const running = new Set<RunningMember>();
  const begin = (member: RunningMember): RunningMember => {
    running.add(member);
    return member;
  };
  const end = async (member: RunningMember): Promise<void> => {
    await member.stop();
    running.delete(member);
  };
  const restart = async (): Promise<RunningMember> => begin(await startMember(join(dir, 'm3'), 'm3', [], SHORT_DAYS));
  try {
    const [first, second, third] = (await startTeam(dir)).map(begin) as [RunningMember, RunningMember, RunningMember];
    for (const key of ['kept', 'gone']) await write(first, key);
    await end(third);
    await cp(join(dir, 'm3'), join(dir, 'backup'), { recursive: true, filter: (path) => !path.endsWith('.sock') });
    let other = await restart();
    await allSeeAll([first, second, other]);

    const shown = await first.ask('GET', `${KEYS}/gone`);
    const context = String(shown.headers['x-causal-context']);
    await writeToAll(first, `${KEYS}/gone`, { headers: { 'x-causal-context': context } }, 'DELETE');
    await until('the tombstone is collected', () => isForgotten([first, second, other], 'gone'));
    await write(second, 'later');

    await end(other);
    await rm(join(dir, 'm3'), { recursive: true });
    await cp(join(dir, 'backup'), join(dir, 'm3'), { recursive: true });
    other = await restart();
    await until('the member reports its archived store', async () => {
      const { warnings } = (await other.ask('GET', '/v1/status')).json() as { readonly warnings: readonly string[] };
      return warnings.some((warning) => /too old to sync.*Its data is archived in .*store\.behind-/.test(warning));
    });
    const aside = (await readdir(join(dir, 'm3'))).filter((name) => name.startsWith('store.behind-'));
    assert.equal(aside.length, 1);

    await until('the member is refilled under the same identity', async () => {
      // `membership` is null while the member restarts with an empty store.
      const { transfers, quarantine, membership } = (await other.ask('GET', '/v1/status')).json();
      const has = await Promise.all(['kept', 'later'].map((key) => copyAt(first, other.memberId, `${KEYS}/${key}`)));
      return (
        transfers.owed === 0 &&
        quarantine === null &&
        membership?.status === 'up' &&
        has.every((copies) => copies === 1)
      );
    });
    assert.equal(other.memberId, third.memberId);
    await allSeeAll([first, second, other]);
    for (const member of [first, second, other]) {
      assert.equal((await member.ask('POST', '/v1/repair')).status, 200);
      assert.deepEqual(await listed(member), ['kept', 'later']);
      assert.equal((await member.ask('GET', `${KEYS}/gone`)).status, 404);
      assert.equal(await copyAt(member, other.memberId, `${KEYS}/gone`), 0);
    }
    await write(other, 'written%20anew');

    await end(other);
    const store = await openStore({ dir: join(dir, 'm3', aside[0] ?? '') });
    const rows = await store.list({ bucket: 'b', prefix: '', after: undefined, limit: 10, conflictsOnly: false });
    await store.close();
    assert.deepEqual(
      rows.map(({ key, live }) => [key, live]),
      [
        ['gone', 1],
        ['kept', 1],
      ],
      'the archived store must be intact',
    );
  } finally {
    await Promise.all([...running].map((member) => member.stop()));
    await removeDir(dir);
  }
});

test('RP-13 writes made on two restored machines are offered for recovery', TIMEOUT, async () => {
  const dir = await temporaryDir();
  const running = new Map<string, RunningMember>();
  const start = async (name: string): Promise<RunningMember> => {
    const member = await startMember(join(dir, name), name, [], SHORT_DAYS);
    running.set(name, member);
    return member;
  };
  const stop = async (...names: readonly string[]): Promise<void> => {
    for (const name of names) await running.get(name)?.stop();
  };
  const offers = async (member: RunningMember): Promise<readonly string[]> => {
    const { setAside = [] } = (await member.ask('GET', '/v1/status')).json() as {
      readonly setAside?: readonly { readonly folder: string }[];
    };
    return setAside.map(({ folder }) => folder);
  };
  try {
    for (const [at, member] of (await startTeam(dir)).entries()) running.set(NAMES[at] ?? '', member);
    const first = running.get('m1') ?? assert.fail();
    for (const key of ['kept', 'gone']) await write(first, key);
    await stop('m2', 'm3');
    for (const name of ['m2', 'm3']) await takeSnapshot(join(dir, name), join(dir, `${name}-snapshot`));
    const before = [first, await start('m2'), await start('m3')];
    await allSeeAll(before);
    const shown = await first.ask('GET', `${KEYS}/gone`);
    await writeToAll(
      first,
      `${KEYS}/gone`,
      { headers: { 'x-causal-context': String(shown.headers['x-causal-context']) } },
      'DELETE',
    );
    await until('the tombstone is collected', () => isForgotten(before, 'gone'));
    await stop(...NAMES);

    for (const name of ['m2', 'm3']) await putBack(join(dir, `${name}-snapshot`), join(dir, name));
    const [second, third] = [await start('m2'), await start('m3')];
    await until(
      'a quorum acknowledges the write',
      async () => (await second.ask('PUT', `${KEYS}/a%20day%20of%20work`, { body: 'kept' })).status === 200,
    );
    await start('m1');
    await until(
      'a member offers its archived records for import',
      async () => (await offers(second)).length + (await offers(third)).length > 0,
    );
    const folders = { m2: await offers(second), m3: await offers(third) };
    await stop(...NAMES);
    const lines: string[] = [];
    for (const [name, [folder]] of Object.entries(folders)) {
      if (folder === undefined) continue;
      const records = await new ArchivedStores(join(dir, name), { dataKeys: [] }).open(folder);
      for await (const line of records.lines) lines.push((JSON.parse(line) as { readonly key: string }).key);
      await records.close();
    }
    assert.deepEqual(lines, ['a day of work']);
  } finally {
    await stop(...NAMES);
    await removeDir(dir);
  }
});

test('QP-102 an isolated old data folder is readable, with a warning', TIMEOUT, async () => {
  const dir = await temporaryDir();
  const running = new Set<RunningMember>();
  try {
    const members = await startTeam(dir);
    for (const member of members) running.add(member);
    const [first, , third] = members as [RunningMember, RunningMember, RunningMember];
    for (const key of ['a', 'b', 'c']) await write(first, key);
    await third.stop();
    running.delete(third);
    await cp(join(dir, 'm3'), join(dir, 'backup'), { recursive: true, filter: (path) => !path.endsWith('.sock') });
    await Promise.all([...running].map((member) => member.stop()));
    running.clear();
    await rm(join(dir, 'm3'), { recursive: true });
    await cp(join(dir, 'backup'), join(dir, 'm3'), { recursive: true });
    const alone = await startMember(join(dir, 'm3'), 'm3', [], SHORT_DAYS);
    running.add(alone);
    assert.deepEqual(await listed(alone), ['a', 'b', 'c']);
    for (const key of ['a', 'b', 'c']) {
      const { status, text, headers } = await alone.ask('GET', `${KEYS}/${key}`);
      assert.deepEqual([status, text, headers['x-maybe-stale']], [200, key, 'true']);
    }
    const file = await alone.ask('GET', '/v1/export');
    assert.deepEqual([file.status, file.headers['x-maybe-stale']], [200, 'true']);
    assert.deepEqual(
      file.text
        .trim()
        .split('\n')
        .map((line) => (JSON.parse(line) as { readonly key: string }).key),
      ['a', 'b', 'c'],
    );
    const missing = await alone.ask('GET', `${KEYS}/nobody%20knows`);
    assert.deepEqual([missing.status, missing.json().code], [503, 'QUORUM_UNREACHABLE']);
  } finally {
    await Promise.all([...running].map((member) => member.stop()));
    await removeDir(dir);
  }
});
