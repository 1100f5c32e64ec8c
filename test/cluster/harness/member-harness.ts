/**
 * Starts real member processes and stops each by its process id. A member either listens on 127.0.0.1 without mDNS, or
 * runs in a network namespace with discovery enabled and is controlled through `ringleaf.sock`.
 */
import { spawn, type ChildProcess } from 'node:child_process';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { request, type IncomingHttpHeaders } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { fileURLToPath } from 'node:url';
import { socketPath } from '../../../main/base/device/data-dir-name.ts';
import { stablePort } from '../../../main/base/device/listen-ports.ts';
import { PATIENCE_MS } from '../../patience.ts';

/** `npm test` uses the built CLI, which starts at half the cost. A test file run on its own uses the sources. */
export const LAUNCHER =
  process.env['TEST_LAUNCHER'] ?? fileURLToPath(new URL('../../../main/ringleaf.js', import.meta.url));
const LOG_CHARS_MAX = 65_536;
const POLL_MS_MAX = 400;
/** On Windows, `kill('SIGTERM')` ends a process at once. There a member gets the signal when its IPC channel closes. */
const HAS_SIGNALS = process.platform !== 'win32';
const SIGTERM_ON_DISCONNECT =
  "--import=data:text/javascript,process.on('disconnect', () => process.emit('SIGTERM')); process.channel && process.channel.unref();";

export interface Answer {
  readonly status: number;
  readonly headers: IncomingHttpHeaders;
  readonly bytes: Buffer;
  readonly text: string;
  /** Parses the body as JSON; throws if it is invalid. */
  // The caller asserts the shape.
  // eslint-disable-next-line @typescript-eslint/no-explicit-any
  json(): any;
}

/** A member that serves HTTP on a loopback port. */
export interface RunningMember extends SeatedMember {
  readonly url: string;
  readonly port: number;
  readonly token: string;
}

/** The interface that member processes and members in the test's own process share. */
export interface ServingMember extends Omit<RunningMember, 'child' | 'log' | 'stop'> {
  stop(): Promise<unknown>;
}

/** A member process on this machine, possibly in its own network namespace. */
export interface SeatedMember {
  readonly child: ChildProcess;
  readonly memberId: string;
  readonly teamId: string | null;
  readonly listen: readonly string[];
  readonly dataDir: string;
  /** The tail of the process's stderr. */
  log(): string;
  /** Sends a request, adding the token if needed. Headers set to `undefined` are omitted. */
  ask(method: string, path: string, options?: AskOptions): Promise<Answer>;
  stop(): Promise<number | null>;
  kill(): Promise<void>;
}

export interface AskOptions {
  readonly headers?: Readonly<Record<string, string | undefined>>;
  readonly body?: string | Uint8Array;
  readonly signal?: AbortSignal;
}

export function temporaryDir(): Promise<string> {
  return mkdtemp(join(tmpdir(), 'ringleaf-test-'));
}

export async function removeDir(dir: string): Promise<void> {
  await rm(dir, { recursive: true, force: true });
}

/** The socket file of a data folder, or its named pipe on Windows. */
export function socketOf(dataDir: string): string {
  const path = socketPath(dataDir);
  if (path === undefined) throw new Error(`${dataDir} is too long for a socket; set TMPDIR to a shorter path`);
  return path;
}

/**
 * Starts a member on 127.0.0.1.
 * @param node The command that runs Node.
 * @throws with the member's stderr if it does not become ready.
 */
export async function startMember(
  dataDir: string,
  machine: string,
  args: readonly string[] = [],
  launcher = LAUNCHER,
  node: readonly string[] = [process.execPath],
): Promise<RunningMember> {
  const started = start(node, dataDir, machine, loopbackArgs(args), launcher);
  const ready = await started.ready;
  return { ...handleOf(started, ready, dataDir), ...(await servedAt(ready.http, dataDir)) };
}

/** Adds the options that keep a member on 127.0.0.1, without discovery. */
export function loopbackArgs(args: readonly string[]): readonly string[] {
  const listen = args.includes('--listen') ? [] : ['--listen', '/ip4/127.0.0.1/tcp/0'];
  const http = args.includes('--http') ? [] : ['--http', '127.0.0.1:0'];
  return ['--no-mdns', '--no-dht', ...http, '--phones', '127.0.0.1:0', ...listen, ...args];
}

/** Adds the options that name a member and its data folder. */
export function nameArgs(dataDir: string, machine: string, args: readonly string[]): readonly string[] {
  const name = args.includes('--name') ? [] : ['--name', machine];
  return ['--data-dir', dataDir, '--machine', machine, ...name, ...args];
}

/** Reads the token of a member whose ready line has the address `http`. */
export async function servedAt(
  http: string | null,
  dataDir: string,
): Promise<Pick<RunningMember, 'url' | 'port' | 'token' | 'ask'>> {
  const token = (await readFile(join(dataDir, 'http-token'), 'utf8')).trim();
  const url = http ?? '';
  const port = Number(new URL(url).port);
  return {
    port,
    token,
    url,
    ask: (method, path, { headers = {}, ...options } = {}) =>
      ask(port, method, path, { headers: { authorization: `Bearer ${token}`, ...headers }, ...options }),
  };
}

/**
 * Starts a member in a network namespace, listening on all addresses. mDNS and the DHT are on unless `args` disable
 * them.
 * @param prefix The command prefix that enters the namespace (`NamespaceLab.prefix`).
 * @throws with the member's stderr if it does not become ready.
 */
export async function startMemberIn(
  prefix: readonly string[],
  dataDir: string,
  machine: string,
  args: readonly string[] = [],
  launcher = LAUNCHER,
): Promise<SeatedMember> {
  const started = start([...prefix, process.execPath], dataDir, machine, args, launcher);
  const ready = await started.ready;
  return {
    ...handleOf(started, ready, dataDir),
    ask: (method, path, options) => ask(socketOf(dataDir), method, path, options),
  };
}

function start(
  node: readonly string[],
  dataDir: string,
  machine: string,
  args: readonly string[],
  launcher = LAUNCHER,
): Started {
  const [command = '', ...rest] = [
    ...node,
    ...(HAS_SIGNALS ? [] : [SIGTERM_ON_DISCONNECT]),
    launcher,
    'start',
    ...nameArgs(dataDir, machine, args),
  ];
  const child = spawn(command, rest, { stdio: ['ignore', 'pipe', 'pipe', HAS_SIGNALS ? 'ignore' : 'ipc'] });
  const exited = new Promise<number | null>((resolve) => child.once('exit', resolve));
  let log = '';
  child.stderr?.on('data', (chunk: Buffer) => (log = (log + String(chunk)).slice(-LOG_CHARS_MAX)));
  return { child, exited, log: () => log, ready: readyLine(child, () => log) };
}

function handleOf({ child, exited, log }: Started, ready: Ready, dataDir: string): Omit<SeatedMember, 'ask'> {
  return {
    child,
    dataDir,
    log,
    memberId: ready.memberId,
    teamId: ready.teamId,
    listen: ready.listen,
    async stop() {
      if (child.connected) child.disconnect();
      else child.kill('SIGTERM');
      const killer = setTimeout(() => child.kill('SIGKILL'), PATIENCE_MS);
      const code = await exited;
      clearTimeout(killer);
      return code;
    },
    async kill() {
      child.kill('SIGKILL');
      await exited;
    },
  };
}

/** Sends a request to a port or socket file without normalizing its path or headers. */
export function ask(door: number | string, method: string, path: string, options: AskOptions = {}): Promise<Answer> {
  const headers = Object.fromEntries(Object.entries(options.headers ?? {}).filter(([, value]) => value !== undefined));
  const to = typeof door === 'string' ? { socketPath: door } : { host: '127.0.0.1', port: door };
  return new Promise((resolve, reject) => {
    const sent = request(
      { ...to, method, path, headers: headers as Record<string, string>, agent: false, signal: options.signal },
      (answer) => {
        buffer(answer).then((bytes) => {
          const text = bytes.toString('utf8');
          resolve({
            status: answer.statusCode ?? 0,
            headers: answer.headers,
            bytes,
            text,
            json: () => JSON.parse(text),
          });
        }, reject);
      },
    );
    sent.on('error', reject);
    sent.end(options.body);
  });
}

/** Starts a team of `count` members, founder first. If any member fails to start, all are stopped. */
export function startTeam(
  dir: string,
  count: number,
  team = 'Test',
  argsOf: (index: number) => readonly string[] = () => [],
  launcher = LAUNCHER,
): Promise<RunningMember[]> {
  const partitions = argsOf(0).includes('--partitions') ? [] : ['--partitions', '64'];
  return formTeamWith(
    (dataDir, machine, entry, index) => startMember(dataDir, machine, [...entry, ...argsOf(index)], launcher),
    dir,
    count,
    ['--create-team', team, ...partitions],
  );
}

/** Starts the members `m1`, `m2` and so on with `startOne`, and waits until each sees all. */
export async function formTeamWith<Member extends ServingMember>(
  startOne: (dataDir: string, machine: string, entry: readonly string[], index: number) => Promise<Member>,
  dir: string,
  count: number,
  founding: readonly string[],
): Promise<Member[]> {
  const founder = await startOne(join(dir, 'm1'), 'm1', founding, 0);
  const members = [founder];
  try {
    for (let number = 2; number <= count; number += 1) {
      const { invite } = (await founder.ask('POST', '/v1/invites')).json();
      members.push(await startOne(join(dir, `m${number}`), `m${number}`, ['--join', invite], number - 1));
    }
    await until('all members are up', async () => {
      for (const member of members) {
        const known: { status: string; liveness: string }[] = (await member.ask('GET', '/v1/members')).json();
        const up = known.filter(({ status, liveness }) => status === 'up' && liveness === 'alive');
        if (up.length !== count) return false;
      }
      return true;
    });
    return members;
  } catch (error) {
    await Promise.all(members.map((member) => member.kill()));
    throw error;
  }
}

export async function until(what: string, isSo: () => Promise<boolean>, pollMs?: number): Promise<void> {
  const beganMs = performance.now();
  while (performance.now() < beganMs + PATIENCE_MS) {
    if (await isSo()) return;
    await new Promise((resolve) => setTimeout(resolve, pollMs ?? backoffMs(beganMs, 100)));
  }
  throw new Error(`timed out waiting until ${what}`);
}

/**
 * Retries an assertion until it passes. Windows update asynchronously, so a single check would fail whenever the
 * member, network or machine is slow.
 * @throws the assertion's last error on timeout.
 */
export async function soon(holds: () => Promise<void>): Promise<void> {
  const beganMs = performance.now();
  for (;;) {
    try {
      await holds();
      return;
    } catch (error) {
      if (performance.now() >= beganMs + PATIENCE_MS) throw error;
    }
    await new Promise((resolve) => setTimeout(resolve, backoffMs(beganMs, 50)));
  }
}

/** A long wait polls less often, because on a busy machine the polls would cost more than the awaited work. */
function backoffMs(beganMs: number, leastMs: number): number {
  return Math.min(POLL_MS_MAX, Math.max(leastMs, (performance.now() - beganMs) / 5));
}

/** Arguments that restart a member at its previous address, where its peers will find it. */
export function samePlace({ listen }: Pick<SeatedMember, 'listen'>): readonly string[] {
  return ['--listen', (listen[0] ?? '').split('/p2p/')[0] ?? ''];
}

/** Arguments that start a member at an address unknown to its peers. */
export async function otherPlace(): Promise<readonly string[]> {
  return ['--listen', `/ip4/127.0.0.1/tcp/${await freePort()}`];
}

/** An unused port that no other test's outgoing connection will take. */
export async function freePort(): Promise<number> {
  return stablePort('127.0.0.1', undefined);
}

interface Ready {
  readonly http: string | null;
  readonly memberId: string;
  readonly teamId: string | null;
  readonly listen: readonly string[];
}

interface Started {
  readonly child: ChildProcess;
  readonly exited: Promise<number | null>;
  readonly ready: Promise<Ready>;
  log(): string;
}

function readyLine(child: ChildProcess, log: () => string): Promise<Ready> {
  return new Promise((resolve, reject) => {
    let out = '';
    const timer = setTimeout(() => {
      child.kill('SIGKILL');
      reject(new Error(`the member was not ready in time\n${log()}`));
    }, PATIENCE_MS);
    child.stdout?.on('data', (chunk: Buffer) => {
      out += String(chunk);
      if (!out.includes('\n')) return;
      clearTimeout(timer);
      resolve(JSON.parse(out.slice(0, out.indexOf('\n'))));
    });
    child.once('exit', (code) => {
      clearTimeout(timer);
      reject(new Error(`the member exited with ${code} before it was ready\n${log()}`));
    });
  });
}
