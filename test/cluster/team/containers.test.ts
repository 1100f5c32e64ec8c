// @tier full: installs the package
// @needs namespaces, curl, root
/** Follows the operator's page with the installed package. `compose-host.ts` replaces the container engine. */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { copyFileSync, globSync, mkdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { after, before, test, type TestContext } from 'node:test';
import { promisify } from 'node:util';
import { connect } from '../../../main/client/index.ts';
import type { InviteInfo, MemberInfo, Status } from '../../../main/contract/index.ts';
import { PATIENCE_MS } from '../../patience.ts';
import { provideNamespaces } from '../../provide/namespaces.ts';
import { blocksOf, pageAt, ROOT } from '../../unit/house/documents.ts';
import { removeDir, soon, temporaryDir, until } from '../harness/member-harness.ts';
import { NamespaceLab } from '../harness/namespace-lab.ts';

const run = promisify(execFile);
const SERVICES = ['ringleaf-1', 'ringleaf-2', 'ringleaf-3'];
const PAGE = pageAt('docs/reference/service.md');
const ENGINE = join(ROOT, 'test/cluster/harness/compose-host.ts');
const WRITES_MAX = 20_000;
let dir: string;
let lab: NamespaceLab;

before(async () => {
  await provideNamespaces();
  dir = await temporaryDir();
  lab = new NamespaceLab([...SERVICES, 'other'].map((name) => ({ name, subnet: 0 })));
  const prefix = join(dir, 'opt/ringleaf');
  await run('npm', ['pack', '--ignore-scripts', '--pack-destination', dir], { cwd: ROOT });
  const tarballs = globSync(join(dir, '*.tgz'));
  await run('npm', ['install', '--global', '--prefix', prefix, '--prefer-offline', '--no-audit', ...tarballs]);
  copyNode(prefix);
  copyFileSync(join(ROOT, 'main/scripts/container-entry.ts'), join(prefix, 'entry.mts'));
  writeFileSync(join(dir, 'nsswitch.conf'), 'hosts: files\n');
  changeAddresses();
});
after(async () => {
  lab.destroy();
  await removeDir(dir);
});

/** The Node of conda-forge loads its libraries from `../lib`. */
function copyNode(prefix: string): void {
  copyFileSync(process.execPath, join(prefix, 'bin/node'));
  const { sharedObjects } = process.report.getReport() as { sharedObjects: readonly string[] };
  for (const library of sharedObjects)
    if (join(library, '..') === join(process.execPath, '../../lib'))
      copyFileSync(library, join(prefix, 'lib', basename(library)));
}

function changeAddresses(): void {
  writeFileSync(join(dir, 'hosts'), SERVICES.map((name) => `${lab.readdress(name)} ${name}\n`).join(''));
}

class Host {
  readonly dir: string;
  readonly followed: string[] = [];
  readonly #env: NodeJS.ProcessEnv;

  constructor(t: TestContext, name: string, env: NodeJS.ProcessEnv = {}, seats = SERVICES) {
    this.dir = join(dir, name);
    this.#env = { PATH: process.env['PATH'], TEST_PATIENCE_MS: String(PATIENCE_MS), ...env };
    mkdirSync(this.dir);
    const prefixes = Object.fromEntries(seats.map((seat, index) => [`ringleaf-${index + 1}`, lab.prefix(seat)]));
    writeFileSync(join(this.dir, 'prefixes.json'), JSON.stringify(prefixes));
    t.after(() => this.sh('docker compose kill'));
  }

  async sh(script: string): Promise<string> {
    const docker = `docker() { "${process.execPath}" "${ENGINE}" "${this.dir}" "$@"; }`;
    const showLogs = `trap 'tail -n 8 *.log >&2' ERR`;
    const args = ['-Eeuo', 'pipefail', '-c', [docker, showLogs, script].join('\n')];
    return (await run('bash', args, { cwd: this.dir, env: this.#env, timeout: 4 * PATIENCE_MS })).stdout;
  }

  /** Runs the `sh` blocks under a heading of the page. */
  async follow(heading: string): Promise<string> {
    const text = PAGE.text.split(/^##+ /m).find((section) => section.startsWith(`${heading}\n`));
    assert.ok(text !== undefined, heading);
    this.followed.push(...scriptsIn(text));
    return await this.sh(scriptsIn(text).join(''));
  }

  async get<T>(member: number, path: string): Promise<T> {
    const socket = join(this.volume(member), 'ringleaf.sock');
    return JSON.parse((await run('curl', ['-fsS', '--unix-socket', socket, `http://localhost${path}`])).stdout) as T;
  }

  volume(member: number): string {
    return join(this.dir, `ringleaf_data-${member}`);
  }

  log(member: number): string {
    return readFileSync(join(this.dir, `ringleaf-${member}.log`), 'utf8');
  }

  /** Waits until the first member sees exactly this many members, all alive, and returns them. */
  async team(size: number): Promise<MemberInfo[]> {
    let members: MemberInfo[] = [];
    await soon(async () => {
      const all = await this.get<MemberInfo[]>(1, '/v1/members');
      members = all.filter(({ status }) => status !== 'left' && status !== 'removed');
      assert.deepEqual(
        members.map(({ status, liveness }) => `${status} ${liveness}`),
        Array(size).fill('up alive'),
      );
    });
    return members;
  }

  /** Writes through the third member during `work`, and returns the acknowledged keys. */
  async writeDuring(work: () => Promise<unknown>): Promise<string[]> {
    const client = await connect({ dataDir: this.volume(3) });
    const bucket = client.bucket<string>('orders', { retryForMs: PATIENCE_MS });
    const keys: string[] = [];
    const done = new AbortController();
    const write = async (): Promise<void> => {
      while (!done.signal.aborted && keys.length < WRITES_MAX) {
        const key = `order-${keys.length}`;
        await bucket.put(key, key);
        keys.push(key);
        await new Promise((resolve) => setTimeout(resolve, 50));
      }
    };
    const results = await Promise.allSettled([write(), work().finally(() => done.abort())]);
    client.close();
    for (const result of results) if (result.status === 'rejected') assert.fail(String(result.reason));
    return keys;
  }

  async assertStored(keys: readonly string[]): Promise<void> {
    const client = await connect({ dataDir: this.volume(1) });
    for (const key of keys) await soon(async () => assert.equal(await client.bucket('orders').get(key), key));
    client.close();
  }
}

function scriptsIn(text: string): string[] {
  return blocksOf({ ...PAGE, text }).flatMap((block) => (block.language === 'sh' ? [block.text] : []));
}

const machinesOf = (members: readonly MemberInfo[]): number => new Set(members.map(({ machine }) => machine)).size;

test('the operator’s page leads from nothing to a replaced member, and loses no write', async (t) => {
  const host = new Host(t, 'page');
  await host.follow('Start three members');
  assert.equal(machinesOf(await host.team(3)), 1);
  assert.notEqual(statSync(join(host.volume(1), 'identity.key')).uid, 0);
  assert.ok(!host.log(1).includes(readFileSync(join(host.volume(1), 'http-token'), 'utf8').trim()));
  const invites = await Promise.all([1, 2, 3].map((member) => host.get<InviteInfo[]>(member, '/v1/invites')));
  assert.equal(invites.flat().filter(({ used }) => used !== null).length, 2);

  await host.follow('Monitor');
  const scrape = `${lab.prefix('ringleaf-1').join(' ')} curl -fsS --oauth2-bearer "$(cat ringleaf-1.token)"`;
  for (const name of ['127.0.0.1:9401', 'ringleaf-1:9400'])
    assert.match(await host.sh(`${scrape} -H 'Host: ${name}' http://127.0.0.1:9400/metrics`), /^ringleaf_keys /m);

  const first = await host.get<Status>(1, '/v1/status');
  const keys = await host.writeDuring(async () => {
    await host.follow('Upgrade');
    await host.follow('Replace a member');
    await host.team(3);
  });
  const second = await host.get<Status>(1, '/v1/status');
  assert.notEqual(second.memberId, first.memberId);
  assert.deepEqual(second.team, first.team);
  await host.assertStored(keys);
  t.diagnostic(`${keys.length} writes survived the replacement`);

  await host.follow('Back up');
  await host.follow('Replace a lost member');
  await host.follow('Restore');
  await host.assertStored(keys);

  const other = new Host(t, 'other', { INVITE: (await host.follow('Add a member')).trim() }, ['other']);
  await other.sh('docker compose up --wait ringleaf-1');
  assert.equal(machinesOf(await host.team(4)), 2);
  assert.deepEqual(host.followed.toSorted(), scriptsIn(PAGE.text).toSorted());
});

test('containers stay one team through any start order, new addresses and lost volumes', async (t) => {
  const host = new Host(t, 'faults', { SIMULATE_MACHINES: '1' });
  const startAlone = async (member: number): Promise<void> => {
    await host.sh(`docker compose up --detach ringleaf-${member}`);
    await until('the member waits', async () => host.log(member).includes('ringleaf: waiting for'));
    assert.equal((await host.get<Status>(member, '/v1/status')).team, null);
  };
  await startAlone(3);
  await startAlone(1);
  await host.sh('docker compose up --wait');
  assert.equal(machinesOf(await host.team(3)), 3);
  const { team } = await host.get<Status>(1, '/v1/status');

  const keys = await host.writeDuring(async () => {
    await host.sh('docker compose kill ringleaf-1');
    await host.follow('Replace a lost member');
    await host.team(3);
  });
  await host.assertStored(keys);
  t.diagnostic(`${keys.length} writes survived the lost volume`);

  const { memberId } = await host.get<Status>(1, '/v1/status');
  await host.sh('docker compose down; docker volume rm ringleaf_data-1 ringleaf_shared');
  changeAddresses();
  await startAlone(1);
  await host.sh('docker compose up --wait ringleaf-2 ringleaf-3');
  await host.sh(`docker compose exec ringleaf-2 ringleaf remove ${memberId}`);
  await host.team(3);
  assert.deepEqual((await host.get<Status>(1, '/v1/status')).team, team);
  await host.assertStored(keys);
});
