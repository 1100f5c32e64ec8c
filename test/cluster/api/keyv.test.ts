// @tier ci
/** Runs the store and the example of docs/reference/keyv.md with Keyv, on two members. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdir, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { after, before, describe, it } from 'node:test';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import { Keyv, type KeyvOptions } from 'keyv';
import type { StoreClient } from '../../../main/client/index.ts';
import type { Cluster, ClusterMember, startCluster } from '../../../main/embed/testing.ts';
import { PATIENCE_MS, TIMEOUT } from '../../patience.ts';
import { blocksOf, pageAt, ROOT } from '../../unit/house/documents.ts';
import { removeDir, soon, temporaryDir } from '../harness/member-harness.ts';
import { toArray } from './client-store.ts';

if (process.env['TEST_LAUNCHER'] === undefined)
  await (await import('../../../main/scripts/build.ts')).build({ only: ['main', 'client'] });

const load = <Module>(name: string): Promise<Module> => import(name) as Promise<Module>;
const run = promisify(execFile);

async function writeProject(dir: string): Promise<void> {
  await mkdir(join(dir, 'node_modules'));
  await symlink(ROOT, join(dir, 'node_modules/ringleaf'), 'junction');
  await symlink(join(ROOT, 'node_modules/keyv'), join(dir, 'node_modules/keyv'), 'junction');
  const [store = '', example = ''] = blocksOf(pageAt('docs/reference/keyv.md')).map(({ text }) => text);
  await writeFile(join(dir, 'keyv-store.mjs'), store);
  await writeFile(join(dir, 'example.mjs'), example);
}

describe('the documented store for Keyv', TIMEOUT, () => {
  let dir: string;
  let cluster: Cluster<2>;
  let a: ClusterMember;
  let b: ClusterMember;

  async function openKeyv(client: StoreClient, namespace?: string, options?: object): Promise<Keyv> {
    const url = pathToFileURL(join(dir, 'keyv-store.mjs')).href;
    const documented = await load<{ openStore(...args: unknown[]): Promise<KeyvOptions['store']> }>(url);
    return new Keyv({ store: await documented.openStore(client, options), ...(namespace && { namespace }) });
  }

  const siblingsOf = async (key: string) => (await a.client.bucket('keyv').read(key)).siblings.length;

  before(async () => {
    dir = await temporaryDir();
    await writeProject(dir);
    const testing = await load<{ startCluster: typeof startCluster }>('ringleaf/testing');
    cluster = await testing.startCluster({ members: 2, partitions: 8 });
    [a, b] = cluster.members;
  });
  after(async () => {
    await cluster?.close();
    await removeDir(dir);
  });

  it('the example runs twice', async () => {
    for (const { dataDir } of [a, b]) {
      const env = { ...process.env, RINGLEAF_DATA_DIR: dataDir };
      const output = await run(process.execPath, ['example.mjs'], { cwd: dir, env, timeout: PATIENCE_MS });
      assert.deepEqual(output, { stdout: "{ name: 'Ada' }\n", stderr: '' });
    }
  });

  it('a value is set, replaced and deleted through any member', async () => {
    const [here, there] = [await openKeyv(a.client, 'values'), await openKeyv(b.client, 'values')];
    for (const value of [{ a: ['ü'] }, Buffer.of(0xff, 0), '', 0]) {
      assert.equal(await here.set('a/b c', value), true);
      assert.deepEqual(await there.get('a/b c'), value);
    }
    assert.deepEqual(await there.hasMany(['a/b c', 'absent']), [true, false]);
    assert.deepEqual(await there.deleteMany(['a/b c', 'a/b c', 'absent']), [true, false, false]);
    assert.equal(await here.get('a/b c'), undefined);
    await here.set('a/b c', 'again');
    assert.deepEqual([await there.get('a/b c'), await siblingsOf('values::a/b c')], ['again', 1]);
  });

  it('`iterator` and `clear` cover one namespace, or all without one', async () => {
    const [cart, carts] = [await openKeyv(a.client, 'cart'), await openKeyv(a.client, 'carts')];
    for (const keyv of [cart, carts]) await keyv.set('k', keyv.namespace);
    assert.deepEqual(await toArray(cart.iterator()), [['k', 'cart']]);
    await cart.clear();
    assert.deepEqual([await cart.get('k'), await carts.get('k')], [undefined, 'carts']);
    await (await openKeyv(b.client)).clear();
    assert.deepEqual(await toArray(a.client.bucket('keyv').list()), []);
  });

  it('a value ends with its ttl, and the members delete it without a read', async () => {
    const keyv = await openKeyv(a.client, 'ttl');
    for (const key of ['read', 'unread']) await keyv.set(key, 1, 300);
    await keyv.set('later', 1, 3_600_000);
    await keyv.set('never', 1);
    await soon(async () => assert.equal(await keyv.get('read'), undefined));
    await soon(async () => {
      await a.client.bucket('keyv').expiry.run();
      assert.equal(await siblingsOf('ttl::unread'), 0);
    });
    assert.deepEqual(await keyv.getMany(['later', 'never']), [1, 1]);
  });

  it('parallel sets through two members agree on one value', async () => {
    const both = [await openKeyv(a.client, 'race'), await openKeyv(b.client, 'race')];
    const keys = ['k1', 'k2', 'k3', 'k4', 'k5'];
    await Promise.all(both.flatMap((keyv, value) => keys.map((key) => keyv.set(key, value))));
    for (const key of keys) assert.match((await Promise.all(both.map((keyv) => keyv.get(key)))).join(), /^([01]),\1$/);
  });

  it('after a partition, the last set or delete wins', async () => {
    const options = { fallback: true, r: 'one', w: 'all' };
    const [here, there] = [await openKeyv(a.client, 'apart', options), await openKeyv(b.client, 'apart', options)];
    const keys = ['set', 'deleted', 'restored'];
    for (const key of keys) await here.set(key, 'old');
    await cluster.partition([b]);
    await Promise.all([here.set('set', 'first'), here.set('deleted', 'first'), here.delete('restored')]);
    await Promise.all([there.set('set', 'last'), there.delete('deleted'), there.set('restored', 'last')]);
    await cluster.heal();
    await cluster.settle();
    for (const key of keys) assert.equal(await siblingsOf(`apart::${key}`), 2);
    for (const keyv of [here, there]) assert.deepEqual(await keyv.getMany(keys), ['last', undefined, 'last']);
  });
});
