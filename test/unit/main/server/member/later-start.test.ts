// @tier ci, portable
import assert from 'node:assert/strict';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { startMember } from '../../../../../main/server/member/member.ts';
import { parseStartOptions } from '../../../../../main/base/device/options.ts';

test('MB-113 --join at a later start does not change the team', async () => {
  const dir = await mkdtemp(join(tmpdir(), 'ringleaf-later-'));
  const logged: string[] = [];
  const start = (name: string, ...args: string[]) => {
    const options = parseStartOptions(
      [
        '--data-dir',
        join(dir, name),
        '--no-mdns',
        '--no-dht',
        '--listen',
        '/ip4/127.0.0.1/tcp/0',
        '--name',
        name,
        '--machine',
        name,
        ...args,
      ],
      {},
    );
    return startMember(options, (level, message) => void logged.push(`${level}: ${message}`), {
      passphrase: () => Promise.reject(new Error('none is needed')),
      keychain: undefined,
    });
  };
  try {
    const hall = await start('ada', '--create-team', 'Hall', '--partitions', '8');
    const own = await start('ben', '--create-team', 'Lab', '--partitions', '8');
    const [other, same] = await Promise.all([hall, own].map((member) => member.dispatch.call('invite', {})));
    const teamOfBen = own.ready.teamId;
    await Promise.all([hall.stop(), own.stop()]);
    for (const [invite, line] of [
      [other, /^warn: .*leave first/],
      [same, /^info: .*in its team already/],
    ] as const) {
      logged.length = 0;
      const again = await start('ben', '--join', invite?.invite ?? '');
      const { teamId } = again.ready;
      await again.stop();
      assert.equal(teamId, teamOfBen);
      assert.ok(
        logged.some((text) => line.test(text)),
        logged.join('\n'),
      );
    }
  } finally {
    await rm(dir, { recursive: true });
  }
});
