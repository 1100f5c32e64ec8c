// @tier full: runs an earlier release, which needs the git history
// @needs history
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { pathToFileURL } from 'node:url';
import { connect } from '../../../main/client/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { provideRelease } from '../../provide/release.ts';
import { checkOverwrite } from '../api/client-overwrite.ts';
import { checkEntriesAndConflicts, checkHistory, checkSettings, checkStreams } from '../api/client-store.ts';
import { checkDeclinedBase } from '../api/declined-base.ts';
import { isOnSocket, untilOnSocket } from '../harness/client-socket.ts';
import { removeDir, startMember, temporaryDir } from '../harness/member-harness.ts';

test('the client works with a member of 0.5, which ignores `base` and has no socket for it', TIMEOUT, async (t) => {
  const released = join(await provideRelease('b5f3b76e'), 'main/ringleaf.js');
  const dir = await temporaryDir();
  const old = await startMember(join(dir, 'old'), 'old', ['--create-team', 'Test', '--partitions', '8'], released);
  t.after(async () => {
    await old.kill();
    await removeDir(dir);
  });
  const client = await connect({ url: old.url, token: old.token });
  await checkDeclinedBase(client).finally(() => client.close());

  // The data folder's socket needs no token, so only the path keeps the client from becoming a window.
  const local = await connect({ dataDir: old.dataDir, retryForMs: 0 });
  t.after(() => local.close());
  for (let round = 0; round < 3; round += 1) assert.equal(await isOnSocket(local), false);
});

test('settings, histories, entries, conflicts and streams work with a member of 0.6', TIMEOUT, async (t) => {
  const released = join(await provideRelease('fcc70895'), 'main/ringleaf.js');
  const dir = await temporaryDir();
  const old = await startMember(join(dir, 'old'), 'old', ['--create-team', 'Test', '--partitions', '8'], released);
  t.after(async () => {
    await old.kill();
    await removeDir(dir);
  });
  const client = await connect({ dataDir: old.dataDir });
  t.after(() => client.close());
  for (const check of [checkSettings, checkHistory, checkEntriesAndConflicts, checkStreams]) await check(client);
  await assert.rejects(client.bucket('tuned').settings.set({ search: false }), { code: 'BAD_REQUEST' });
});

/** Pairs a release's client with this member, and this client with the release's member. */
async function pairWith(commit: string) {
  const folder = await provideRelease(commit);
  const released = (await import(pathToFileURL(join(folder, 'main/client/index.ts')).href)) as {
    connect: typeof connect;
  };
  return [
    { open: released.connect, launcher: undefined },
    { open: connect, launcher: join(folder, 'main/ringleaf.js') },
  ];
}

test('the client of 0.8 overwrites at this member, and the reverse', TIMEOUT, async (t) => {
  for (const { open, launcher } of await pairWith('3da84f3d')) {
    const dir = await temporaryDir();
    const member = await startMember(join(dir, 'ada'), 'ada', ['--create-team', 'Test', '--partitions', '8'], launcher);
    t.after(() => member.kill().then(() => removeDir(dir)));
    const client = await open({ dataDir: member.dataDir });
    t.after(() => client.close());
    const strict = client.bucket('strict', { overwrite: true, r: 'all' });
    for (const value of [1, 2]) assert.equal((await strict.put('k', value)).siblings, 1);
    await strict.delete('k');
    await checkOverwrite(client);
  }
});

test('the WebSocket connects the client of 0.7 to this member, and the reverse', TIMEOUT, async (t) => {
  for (const { open, launcher } of await pairWith('b900e349')) {
    const dir = await temporaryDir();
    // A `ws+unix:` URL could not name this folder.
    const member = await startMember(
      join(dir, 'a #b'),
      'ada',
      ['--create-team', 'Test', '--partitions', '8'],
      launcher,
    );
    t.after(() => member.kill().then(() => removeDir(dir)));
    for (const address of [{ dataDir: member.dataDir }, { url: member.url, token: member.token }]) {
      const client = await open(address);
      t.after(() => client.close());
      await untilOnSocket(client);
      const value = await client.bucket<string>('b').update('k', (text = '') => text + '€'.repeat(1_000));
      assert.equal(await client.bucket('b').get('k'), value);
      assert.ok(await isOnSocket(client));
    }
  }
});
