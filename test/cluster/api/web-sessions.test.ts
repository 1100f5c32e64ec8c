// @tier ci
/** Runs the store and the server of docs/reference/sessions.md on three members. */
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, symlink, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { after, before, describe, it } from 'node:test';
import { pathToFileURL } from 'node:url';
import { promisify } from 'node:util';
import type { SessionData, Store } from 'express-session';
import type { Cluster, ClusterMember, startCluster } from '../../../main/embed/testing.ts';
import { TIMEOUT } from '../../patience.ts';
import { blocksOf, pageAt, ROOT } from '../../unit/house/documents.ts';
import { ask, removeDir, soon, temporaryDir } from '../harness/member-harness.ts';

if (process.env['TEST_LAUNCHER'] === undefined)
  await (await import('../../../main/scripts/build.ts')).build({ only: ['main', 'client'] });

const load = <Module>(name: string): Promise<Module> => import(name) as Promise<Module>;
const sessionOf = (theme: string, maxAge = 3_600_000) => ({ theme, cookie: { maxAge, originalMaxAge: maxAge } });

/** A browser with one cookie. Its methods take the port of a server. */
class Visitor {
  #cookie: string | undefined;

  get id(): string {
    return /s%3A([^.]+)/.exec(this.#cookie!)![1]!;
  }

  async send(port: number, method: string, path: string): Promise<string> {
    const { status, headers, text } = await ask(port, method, path, { headers: { cookie: this.#cookie } });
    assert.equal(status, 200, text);
    this.#cookie ??= headers['set-cookie']?.[0]?.split(';')[0];
    return text;
  }

  choose(port: number, theme: string): Promise<string> {
    return this.send(port, 'PUT', `/theme/${theme}`);
  }

  themes(...ports: readonly number[]): Promise<string[]> {
    return Promise.all(ports.map((port) => this.send(port, 'GET', '/theme')));
  }
}

async function writeProject(dir: string): Promise<void> {
  await mkdir(join(dir, 'node_modules'));
  await symlink(ROOT, join(dir, 'node_modules/ringleaf'), 'junction');
  for (const name of ['express', 'express-session'])
    await symlink(join(ROOT, 'node_modules', name), join(dir, 'node_modules', name), 'junction');
  const [store = '', server = '', options = ''] = blocksOf(pageAt('docs/reference/sessions.md')).map(
    ({ text }) => text,
  );
  await writeFile(join(dir, 'store.mjs'), store);
  await writeFile(join(dir, 'server.mjs'), server);
  await writeFile(join(dir, 'available.mjs'), server.replace(/^const store = .*/m, options));
}

describe('the documented store for express-session', TIMEOUT, () => {
  const stops: (() => Promise<unknown>)[] = [];
  let dir: string;
  let cluster: Cluster<3>;
  let a: ClusterMember;
  let b: ClusterMember;
  let atA: number;
  let atB: number;

  async function startServer({ dataDir }: ClusterMember, file = 'server.mjs'): Promise<number> {
    const env = { ...process.env, RINGLEAF_DATA_DIR: dataDir, PORT: '0', SECRET: 'secret', NODE_ENV: 'test' };
    const server = spawn(process.execPath, [file], { cwd: dir, env, stdio: ['ignore', 'pipe', 'inherit'] });
    const exited = once(server, 'exit');
    stops.push(() => {
      server.kill();
      return exited;
    });
    for await (const origin of createInterface({ input: server.stdout })) return Number(new URL(origin).port);
    return assert.fail('the server did not start');
  }

  async function openStore({ client }: ClusterMember, options?: object) {
    const url = pathToFileURL(join(dir, 'store.mjs')).href;
    const documented = await load<{ openStore(...args: unknown[]): Promise<Required<Store>> }>(url);
    const { get, set, touch } = await documented.openStore(client, options);
    return {
      get: promisify(get),
      set: promisify<string, SessionData>(set),
      touch: promisify<string, SessionData>(touch),
    };
  }

  const siblingsOf = async (id: string) => (await a.client.bucket('sessions').read(id)).siblings.length;

  async function arrive(port = atA): Promise<Visitor> {
    const visitor = new Visitor();
    await visitor.choose(port, 'first');
    return visitor;
  }

  const inParallel = (count: number, visit: (visitor: Visitor) => Promise<void>) =>
    Promise.all(Array.from({ length: count }, () => arrive().then(visit)));

  before(async () => {
    dir = await temporaryDir();
    await writeProject(dir);
    const testing = await load<{ startCluster: typeof startCluster }>('ringleaf/testing');
    cluster = await testing.startCluster({ members: 3, partitions: 8 });
    [a, b] = cluster.members;
    [atA, atB] = await Promise.all([startServer(a), startServer(b)]);
  });
  after(async () => {
    await Promise.all([...stops.map((stop) => stop()), cluster?.close()]);
    await removeDir(dir);
  });

  it('parallel requests through one member leave one version', async () => {
    const alsoAtA = await startServer(a);
    await inParallel(30, async (visitor) => {
      await Promise.all([visitor.choose(atA, 'dark'), visitor.choose(alsoAtA, 'light')]);
      assert.equal(await siblingsOf(visitor.id), 1);
    });
  });

  it('servers at different members agree after parallel requests', async () => {
    await inParallel(10, async (visitor) => {
      await Promise.all([visitor.choose(atA, 'dark'), visitor.choose(atB, 'light')]);
      assert.match((await visitor.themes(atA, atB)).join(), /^(dark|light),\1$/);
      await Promise.all([visitor.choose(atA, 'last'), visitor.themes(atB)]);
      assert.deepEqual(await visitor.themes(atA, atB), ['last', 'last']);
    });
  });

  it('a save after a logout does not restore the session', async () => {
    const [visitor, store] = [await arrive(), await openStore(b)];
    await visitor.send(atA, 'POST', '/logout');
    await store.set(visitor.id, sessionOf('late'));
    assert.deepEqual(await visitor.themes(atA, atB), ['default', 'default']);
  });

  it('a touch changes only the expiry', async () => {
    const store = await openStore(a);
    await store.set('touched', sessionOf('new'));
    await store.touch('touched', sessionOf('old', -1));
    assert.equal(await store.get('touched'), null);
    await Promise.all(['touched', 'touched', 'absent'].map((id) => store.touch(id, sessionOf('old'))));
    assert.deepEqual([await store.get('touched'), await siblingsOf('absent')], [sessionOf('new'), 0]);
  });

  it('saves and logouts survive a killed member', async () => {
    const [stays, leaves] = [await arrive(atB), await arrive(atB)];
    const saving = leaves.choose(atA, 'dark');
    process.kill(b.pid, 'SIGKILL');
    await saving;
    assert.deepEqual(await stays.themes(atA), ['first']);
    await stays.choose(atA, 'dark');
    await leaves.send(atA, 'POST', '/logout');
    await cluster.restart(b);
    assert.deepEqual([...(await stays.themes(atB)), ...(await leaves.themes(atB))], ['dark', 'default']);
  });

  it('after a partition, the last save and the logout win, and siblings expire', async () => {
    const available = await startServer(b, 'available.mjs');
    const [stays, leaves] = [await arrive(available), await arrive(available)];
    const stores = await Promise.all([a, b].map((member) => openStore(member, { fallback: true })));
    await cluster.partition([b]);
    await stays.choose(atA, 'dark');
    await leaves.send(atA, 'POST', '/logout');
    await assert.rejects(leaves.themes(atB), { actual: 503 });
    for (const visitor of [stays, leaves]) await visitor.choose(available, 'light');
    assert.deepEqual(await stays.themes(atA, available), ['dark', 'light']);
    assert.deepEqual(await (await arrive(available)).themes(available), ['first']);
    for (const store of stores) await store.set('idle', sessionOf('dark', -1));

    await cluster.heal();
    await cluster.settle();
    assert.equal(await siblingsOf(stays.id), 2);
    await soon(async () => {
      await a.client.bucket('sessions').expiry.run();
      assert.equal(await siblingsOf('idle'), 0);
    });
    assert.deepEqual([await stays.themes(atA), await siblingsOf(stays.id)], [['light'], 1]);
    assert.deepEqual(await leaves.themes(atA, atB, available), ['default', 'default', 'default']);
  });
});
