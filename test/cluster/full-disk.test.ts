/** Real members, one of them on a small tmpfs in a mount namespace of its own. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { mkdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { test } from 'node:test';
import { removeDir, type RunningMember, soon, startMember, temporaryDir } from './member-harness.ts';
import { allSeeAll, answered, writeToAll } from './team-steps.ts';

const DISK_BYTES = 100 * 1024 * 1024;
const NOTE = '/v1/buckets/notes/keys/plan';

test(
  'ST-142 a member does not fill a small disk, and starts on a full one',
  { skip: process.platform === 'linux' ? false : 'needs mount namespaces' },
  async (t) => {
    const dir = await temporaryDir();
    const members: RunningMember[] = [];
    await mkdir(join(dir, 'disk'));
    const mount = `mount -t tmpfs -o size=${DISK_BYTES} tmpfs "$0" && echo mounted && exec cat`;
    const holder = spawn('unshare', ['--map-root-user', '--mount', 'sh', '-c', mount, join(dir, 'disk')], {
      stdio: ['pipe', 'pipe', 'inherit'],
    });
    t.after(async () => {
      await Promise.all(members.map((member) => member.kill()));
      holder.kill();
      await removeDir(dir);
    });
    assert.match(String(await Promise.race([once(holder.stdout, 'data'), once(holder, 'exit')])), /mounted/);
    const disk = `/proc/${holder.pid}/root${dir}/disk`;
    const start = async (path: string, name: string, args: readonly string[] = []): Promise<RunningMember> => {
      const member = await startMember(path, name, args);
      members.push(member);
      return member;
    };
    const large = await start(join(dir, 'large'), 'large', ['--create-team', 'Test', '--partitions', '8']);
    const small = await start(join(disk, 'd'), 'small', [
      '--join',
      (await large.ask('POST', '/v1/invites')).json().invite,
    ]);
    await allSeeAll(members);
    await soon(async () =>
      assert.match((await large.ask('GET', '/v1/status')).json().warnings.join(), /small is low on disk space/),
    );
    const findingsAt = async (member: RunningMember): Promise<string> =>
      JSON.stringify((await member.ask('GET', '/v1/doctor')).json().findings);
    assert.match(await findingsAt(large), /teammate-disk-low.*small is low on disk space/);
    assert.doesNotMatch(await findingsAt(small), /teammate-disk-low/);
    assert.equal(
      (await large.ask('PUT', '/v1/buckets/notes/keys/photo?w=all', { body: randomBytes(200_000) })).status,
      503,
    );
    await writeToAll(large, NOTE, { body: 'text' });

    await Promise.all([large.stop(), small.kill()]);
    await assert.rejects(writeFile(join(disk, 'filler'), Buffer.alloc(DISK_BYTES)), { code: 'ENOSPC' });
    const full = await start(join(disk, 'd'), 'small');
    assert.equal((await answered(() => full.ask('GET', `${NOTE}?r=one`))).text, 'text');
    assert.match((await full.ask('GET', '/v1/status')).json().disk.readOnly, /ENOSPC/);
    await assert.rejects(start(join(disk, 'd'), 'small'), /Another Ringleaf runs/);
    await rm(join(disk, 'filler'));
    await soon(async () => assert.equal((await full.ask('PUT', `${NOTE}2?w=any`, { body: 'more' })).status, 202));
  },
);
