// @tier full: runs the latest release, which needs the git history
// @needs history
/** Pairs the latest release's client with this member, and this client and command line with the release's member. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { pathToFileURL } from 'node:url';
import { connect } from '../../../main/client/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { provideRelease } from '../../provide/release.ts';
import { scriptDifferences } from '../../replay/compare.ts';
import { compileProgram } from '../../replay/compile.ts';
import { play, Product } from '../../replay/player.ts';
import { readAnswers, readScripts, RELEASE } from '../../replay/script.ts';
import { run } from '../../unit/main/cli/fake-member.ts';
import { isOnSocket, untilOnSocket } from '../harness/client-socket.ts';
import { LAUNCHER, removeDir, startMember, temporaryDir, type RunningMember } from '../harness/member-harness.ts';

async function found(t: TestContext, launcher: string): Promise<RunningMember> {
  const dir = await temporaryDir();
  // A `ws+unix:` URL could not name this folder.
  const member = await startMember(join(dir, 'a #b'), 'ada', ['--create-team', 'Test', '--partitions', '8'], launcher);
  t.after(() => member.kill().then(() => removeDir(dir)));
  return member;
}

for (const script of readScripts().filter(({ name }) => name.startsWith('client')))
  test(`the release's client gets its recorded answers to "${script.name}" from this member`, async (t) => {
    const product = new Product(await provideRelease(RELEASE), LAUNCHER);
    t.after(() => product.close());
    assert.deepEqual(scriptDifferences(readAnswers(script.name), await play(product, script)), []);
  });

test('the typed program compiles with the release’s own types', async () => {
  assert.equal(await compileProgram(await provideRelease(RELEASE)), '');
});

test('the release’s member passes the version check, also with a scoped token', TIMEOUT, async (t) => {
  const { dataDir, url, token } = await found(t, join(await provideRelease(RELEASE), 'main/ringleaf.js'));
  assert.equal((await run(dataDir, 'put', 'b', 'k', '1', '--if-absent')).code, 0);
  await using owner = await connect({ dataDir });
  const scoped = { url, token: (await owner.tokens.create({ name: 'Reader', buckets: ['b'] })).token };
  for (const options of [scoped, { members: [scoped, { url, token }] }]) {
    await using client = await connect(options);
    assert.equal(await client.bucket('b').get('k'), 1);
  }
});

test('at the release’s member, concurrent updates all count, and a query obeys `prefix`', TIMEOUT, async (t) => {
  const { dataDir } = await found(t, join(await provideRelease(RELEASE), 'main/ringleaf.js'));
  const take = async (): Promise<void> => {
    await using client = await connect({ dataDir });
    const stock = client.bucket<{ left: number }>('stock');
    for (let count = 0; count < 10; count += 1)
      await stock.update('bolt', ({ left } = { left: 100 }) => ({ left: left - 1 }));
  };
  await Promise.all([take(), take(), take()]);
  await using client = await connect({ dataDir });
  await client.bucket('stock').put('anchor', {});
  const { value } = await client.bucket('stock').query({ prefix: 'b' }).next();
  assert.partialDeepStrictEqual(value, { key: 'bolt', values: { left: 70 }, siblings: 1 });
});

test('the WebSocket connects the release’s client to this member, and the reverse', TIMEOUT, async (t) => {
  const root = await provideRelease(RELEASE);
  const released = (await import(pathToFileURL(join(root, 'main/client/index.ts')).href)) as {
    connect: typeof connect;
  };
  for (const [open, launcher] of [
    [released.connect, LAUNCHER],
    [connect, join(root, 'main/ringleaf.js')],
  ] as const) {
    const member = await found(t, launcher);
    for (const address of [{ dataDir: member.dataDir }, { url: member.url, token: member.token }]) {
      await using client = await open(address);
      await untilOnSocket(client);
      const value = await client.bucket<string>('b').update('k', (text = '') => text + '€'.repeat(1_000));
      assert.equal(await client.bucket('b').get('k'), value);
      assert.ok(await isOnSocket(client));
    }
  }
});
