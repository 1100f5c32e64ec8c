// @tier full: runs the latest release, which needs the git history
// @needs history
/** Pairs the latest release's client with this member, and this client and command line with the release's member. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { after, before, describe, test } from 'node:test';
import { connect } from '../../../main/client/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { provideRelease } from '../../provide/release.ts';
import { scriptDifferences } from '../../replay/compare.ts';
import { compileProgram } from '../../replay/compile.ts';
import { play, Product } from '../../replay/player.ts';
import { readAnswers, readScripts, RELEASE } from '../../replay/script.ts';
import { run } from '../../unit/main/cli/fake-member.ts';
import { isOnSocket, untilOnSocket } from '../harness/client-socket.ts';
import { startLocalMember } from '../harness/local-members.ts';
import { LAUNCHER, removeDir, startMember, temporaryDir, type ServingMember } from '../harness/member-harness.ts';

const FOUNDER = ['--create-team', 'Test', '--partitions', '8'];
const root = await provideRelease(RELEASE);
const dir = await temporaryDir();
const product = new Product(root, LAUNCHER);
after(async () => {
  product.close();
  await removeDir(dir);
});

for (const script of readScripts().filter(({ name }) => name.startsWith('client')))
  test(`the release's client gets its recorded answers to "${script.name}" from this member`, async () => {
    assert.deepEqual(scriptDifferences(readAnswers(script.name), await play(product, startLocalMember, script)), []);
  });

test('the typed program compiles with the release’s own types', async () => {
  assert.equal(await compileProgram(root), '');
});

test('the WebSocket connects the release’s client to this member', TIMEOUT, async (t) => {
  // A `ws+unix:` URL could not name this folder.
  const member = await startLocalMember(join(dir, 'a #b'), 'ada', FOUNDER);
  t.after(() => member.stop());
  await assertUsesSocket((await product.client()).connect, member);
});

describe('this client', () => {
  let member: ServingMember;
  before(async () => {
    member = await startMember(join(dir, 'c #d'), 'ben', FOUNDER, join(root, 'main/ringleaf.js'));
  });
  after(() => member.kill());

  test('the release’s member passes the version check, also with a scoped token', TIMEOUT, async () => {
    const { dataDir, url, token } = member;
    assert.equal((await run(dataDir, 'put', 'b', 'k', '1', '--if-absent')).code, 0);
    await using owner = await connect({ dataDir });
    const scoped = { url, token: (await owner.tokens.create({ name: 'Reader', buckets: ['b'] })).token };
    for (const options of [scoped, { members: [scoped, { url, token }] }]) {
      await using client = await connect(options);
      assert.equal(await client.bucket('b').get('k'), 1);
    }
  });

  test('at the release’s member, concurrent updates all count, and a query obeys `prefix`', TIMEOUT, async () => {
    const { dataDir } = member;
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

  test('the WebSocket connects to the release’s member', TIMEOUT, () => assertUsesSocket(connect, member));
});

async function assertUsesSocket(open: typeof connect, { dataDir, url, token }: ServingMember): Promise<void> {
  for (const address of [{ dataDir }, { url, token }]) {
    await using client = await open(address);
    await untilOnSocket(client);
    const texts = client.bucket<string>('texts');
    const value = await texts.update('k', (text = '') => text + '€'.repeat(1_000));
    assert.equal(await texts.get('k'), value);
    assert.ok(await isOnSocket(client));
  }
}
