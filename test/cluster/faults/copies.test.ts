// @tier full: waits in real time; the simulator covers the logic
/** Tests a copied data folder: when both copies run, both are quarantined until one takes a new identity. */
import assert from 'node:assert/strict';
import { cp } from 'node:fs/promises';
import { join } from 'node:path';
import { describe, test } from 'node:test';
import { TIMEOUT } from '../../patience.ts';
import {
  removeDir,
  samePlace,
  startMember,
  startTeam,
  temporaryDir,
  until,
  type RunningMember,
} from '../harness/member-harness.ts';

const KEYS = '/v1/buckets/b/keys';

async function quarantineOf(member: RunningMember): Promise<string | null> {
  return (await member.ask('GET', '/v1/status')).json().quarantine;
}

async function textOf(member: RunningMember, key: string): Promise<string> {
  return (await member.ask('GET', `${KEYS}/${key}`)).text;
}

describe('a copied data folder', TIMEOUT, () => {
  test('SC-5 both copies of a data folder are quarantined; a new identity recovers', async () => {
    const dir = await temporaryDir();
    const running = new Set<RunningMember>();
    const start = async (name: string, machine: string, args: readonly string[] = []): Promise<RunningMember> => {
      const member = await startMember(join(dir, name), machine, args);
      running.add(member);
      return member;
    };
    try {
      const [ada, ben, cleo] = (await startTeam(dir, 3)) as [RunningMember, RunningMember, RunningMember];
      for (const member of [ada, ben, cleo]) running.add(member);
      await ben.stop();
      await cp(join(dir, 'm2'), join(dir, 'copy'), {
        recursive: true,
        preserveTimestamps: true,
        filter: (path) => !path.endsWith('.sock'),
      });

      // In isolation the original accepts writes. The copy detects from its files that it is one, and refuses until it
      // reaches the team.
      await Promise.all([ada.stop(), cleo.stop()]);
      for (const name of ['m2', 'copy']) {
        const alone = await start(name, 'm2');
        const { status } = await alone.ask('PUT', `${KEYS}/only-${name}?w=any`, { body: name });
        assert.ok(name === 'copy' ? status === 503 : status < 300, `${name}: ${status}`);
        await alone.stop();
      }

      const [again, third] = await Promise.all([start('m1', 'm1', samePlace(ada)), start('m3', 'm3', samePlace(cleo))]);
      const copies = await Promise.all([start('m2', 'm2'), start('copy', 'm2')]);
      for (const copy of copies) {
        await until('the clone is quarantined', async () =>
          /copy of this device’s data folder.*--new-identity/.test((await quarantineOf(copy)) ?? ''),
        );
        const refused = await copy.ask('PUT', `${KEYS}/late?w=any`, { body: 'x' });
        assert.deepEqual([refused.status, refused.json().code], [503, 'QUARANTINED']);
        assert.equal((await copy.ask('GET', '/healthz', { headers: { authorization: undefined } })).status, 503);
      }
      await until('a peer warns of the clone', async () =>
        /Two devices are running/.test(String((await again.ask('GET', '/v1/status')).json().warnings)),
      );

      const [original, copy] = copies;
      await copy.stop();
      const { invite } = (await again.ask('POST', '/v1/invites')).json();
      const renewed = await start('copy', 'm4', ['--new-identity', '--join', invite]);
      assert.notEqual(renewed.memberId, original.memberId);
      await until('the original leaves quarantine', async () => (await quarantineOf(original)) === null);
      await until('all members have all keys', async () => {
        for (const member of [again, third]) {
          if ((await textOf(member, 'only-m2')) !== 'm2') return false;
        }
        return true;
      });
      await until(
        'the clone writes under its new identity',
        async () =>
          (await renewed.ask('PUT', `${KEYS}/only-copy`, { body: 'copy', headers: { 'idempotency-key': 'only-copy' } }))
            .status < 300,
      );
      await until(
        "the other members read the clone's write",
        async () => (await textOf(again, 'only-copy')) === 'copy' && (await textOf(original, 'only-copy')) === 'copy',
      );
    } finally {
      await Promise.all([...running].map((member) => member.kill()));
      await removeDir(dir);
    }
  });

  test('one team’s records cannot be carried into another team', async () => {
    const dir = await temporaryDir();
    const running: RunningMember[] = [];
    try {
      const first = await startMember(join(dir, 'a'), 'm1', ['--create-team', 'One']);
      running.push(first);
      await first.stop();
      const renewed = await startMember(join(dir, 'a'), 'm1', ['--new-identity']);
      running.push(renewed);
      assert.deepEqual([renewed.teamId, renewed.memberId === first.memberId], [null, false]);
      const made = await renewed.ask('POST', '/v1/team', { body: JSON.stringify({ name: 'Two' }) });
      assert.deepEqual([made.status, made.json().code], [409, 'FOREIGN_RECORDS']);
    } finally {
      await Promise.all(running.map((member) => member.kill()));
      await removeDir(dir);
    }
  });
});
