/** A small tmpfs in a mount namespace of its own. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir } from 'node:fs/promises';
import { join } from 'node:path';
import type { TestContext } from 'node:test';
import { assertDeclared } from '../../provide/need.ts';
import { removeDir, type RunningMember, startMember, temporaryDir } from './member-harness.ts';

export const LINUX = { skip: process.platform === 'linux' ? false : 'needs mount namespaces' };

/** Mounts a tmpfs at `disk`. Members that `start` starts are killed after the test. */
export async function smallDisk(t: TestContext, bytes: number) {
  assertDeclared('namespaces');
  const dir = await temporaryDir();
  const members: RunningMember[] = [];
  await mkdir(join(dir, 'disk'));
  const mount = `mount -t tmpfs -o size=${bytes} tmpfs "$0" && echo mounted && exec cat`;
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
  return { dir, disk, members, start };
}
