// @tier ci, portable
import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { startMember, type Member } from '../../../../../main/server/member/member.ts';
import { parseStartOptions } from '../../../../../main/base/device/options.ts';

test('MB-115 a taken port prevents joining without consuming the invite', async () => {
  const dir = await mkdtemp(join(tmpdir(), 'ringleaf-port-'));
  const other = createServer();
  await new Promise<void>((resolve) => other.listen(0, '127.0.0.1', resolve));
  const { port } = other.address() as AddressInfo;
  const members: Member[] = [];
  const start = async (name: string, listen: number, ...args: string[]): Promise<Member> => {
    const options = parseStartOptions(
      [
        '--data-dir',
        join(dir, name),
        '--no-mdns',
        '--no-dht',
        '--listen',
        `/ip4/127.0.0.1/tcp/${listen}`,
        '--name',
        name,
        '--machine',
        name,
        ...args,
      ],
      {},
    );
    const member = await startMember(options, () => undefined, {
      passphrase: () => Promise.reject(new Error('none is needed')),
      keychain: undefined,
    });
    members.push(member);
    return member;
  };
  try {
    const hall = await start('ada', 0, '--create-team', 'Hall', '--partitions', '8');
    const invitation = await hall.dispatch.call('invite', {});
    const late = await start('ben', port);
    await assert.rejects(late.dispatch.call('join', { invite: invitation.invite }), {
      code: 'CANNOT_LISTEN',
      message: new RegExp(`tcp/${port} because another program is using it`),
    });
    assert.equal((await late.dispatch.call('status', {})).team, null);
    await assert.rejects(start('cleo', port, '--create-team', 'Lab'), { exitCode: 5 });
    await new Promise((resolve) => other.close(resolve));
    assert.equal((await late.dispatch.call('join', { invite: invitation.invite })).name, 'Hall');
    assert.ok(late.ready.listen[0]?.includes(`/tcp/${port}/`));
  } finally {
    other.close();
    for (const member of members) await member.stop();
    await rm(dir, { recursive: true });
  }
});
