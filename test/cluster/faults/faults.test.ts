// @tier ci
/** Tests members that are killed, stopped, started twice, or restarted with an empty store. */
import assert from 'node:assert/strict';
import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, test } from 'node:test';
import { TIMEOUT } from '../../patience.ts';
import {
  removeDir,
  startMember,
  startTeam,
  temporaryDir,
  until,
  type RunningMember,
} from '../harness/member-harness.ts';
import { allKept, allSeeAll, answered, copyAt, writeToAll, writeUntilDead } from '../harness/team-steps.ts';

const KEYS = '/v1/buckets/b/keys';
const KILL_ROUNDS = 3;
const WRITERS = 4;
const WRITES_BEFORE_KILL = 40;

type Three = [RunningMember, RunningMember, RunningMember];

async function withTeam(run: (members: Three, dir: string) => Promise<void>): Promise<void> {
  const dir = await temporaryDir();
  const members = (await startTeam(dir, 3).catch(async (error: unknown) => {
    await removeDir(dir);
    throw error;
  })) as Three;
  try {
    await run(members, dir);
  } finally {
    await Promise.all(members.map((member) => member.kill()));
    await removeDir(dir);
  }
}

describe('process failures', TIMEOUT, () => {
  test('a killed member keeps every acknowledged write', async () => {
    const dir = await temporaryDir();
    let member = await startMember(dir, 'm1', ['--create-team', 'Test', '--partitions', '64']);
    const acknowledged = new Map<string, string>();
    try {
      for (let round = 0; round < KILL_ROUNDS; round += 1) {
        const before = acknowledged.size;
        const writing = Array.from({ length: WRITERS }, (_, writer) =>
          writeUntilDead(member, `${KEYS}/${round}-${writer}`, acknowledged),
        );
        await until('enough writes are acknowledged', () =>
          Promise.resolve(acknowledged.size >= before + WRITES_BEFORE_KILL),
        );
        await member.kill();
        await Promise.all(writing);
        member = await startMember(dir, 'm1');
        await allKept(member, acknowledged);
      }
    } finally {
      await member.kill();
      await removeDir(dir);
    }
  });

  test('a device with an empty store rejoins, is refilled and loses no writes', async () => {
    await withTeam(async (members, dir) => {
      const [first, second, third] = members;
      for (let number = 0; number < 12; number += 1) {
        await writeToAll(third, `${KEYS}/kept-${number}`, { body: `${number}` });
      }
      await third.kill();
      await rm(join(dir, 'm3', 'store'), { recursive: true });
      const again = await startMember(join(dir, 'm3'), 'm3', ['--peer', first.listen[0] ?? '']);
      members[2] = again;
      assert.equal(again.memberId, third.memberId);
      const own = (await again.ask('GET', '/v1/members')).json().find((one: { self: boolean }) => one.self);
      const kept = await copyAt(second, again.memberId, `${KEYS}/kept-11`);
      assert.ok(own.status === 'joining' || kept === 1, 'the member must stay joining until it has fetched its keys');
      for (let number = 0; number < 12; number += 1) {
        await until(
          `kept-${number} is restored`,
          async () => (await copyAt(second, again.memberId, `${KEYS}/kept-${number}`)) === 1,
        );
      }
      await allSeeAll(members);
      // If a dot were reused, the merge would drop one of the two writes.
      for (let number = 0; number < 12; number += 1) {
        await writeToAll(again, `${KEYS}/kept-${number}`, { body: `new ${number}` });
        const shown = await answered(() => second.ask('GET', `${KEYS}/kept-${number}`));
        assert.equal(shown.status, 300, shown.text);
        assert.deepEqual(
          shown
            .json()
            .siblings.map((one: { value: string }) => one.value)
            .sort(),
          [`${number}`, `new ${number}`],
        );
      }
    });
  });

  test('SIGTERM exits with 0; a second process on the same folder exits with 5', async () => {
    const dir = await temporaryDir();
    const member = await startMember(dir, 'm1', ['--create-team', 'Test', '--partitions', '8']);
    try {
      await assert.rejects(startMember(dir, 'm1'), /exited with 5 .*already/s);
      assert.equal((await member.ask('GET', '/healthz')).status, 200);
      assert.equal(await member.stop(), 0);
    } finally {
      await member.kill();
      await removeDir(dir);
    }
  });
});
