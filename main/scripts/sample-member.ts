/** One member of the sample team: a `ringleaf start` process that listens on loopback only. */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { stablePort } from '../base/device/listen-ports.ts';
import { withoutPeer } from '../base/formats/multiaddr.ts';

export type Power = 'off' | 'starting' | 'on' | 'stopping';

export interface SampleMemberInit {
  readonly name: string;
  readonly person: string;
  readonly dir: string;
  /** A distinct id makes each member count as a separate machine for replica placement. */
  readonly machine: string;
  readonly listen: string;
  /** Prints the member's errors to stderr. */
  readonly showErrors: boolean;
}

const LAUNCHER = fileURLToPath(new URL('../ringleaf.js', import.meta.url));
const FIREWALL = new URL('sample-firewall.ts', import.meta.url).href;
const REQUEST_TIMEOUT_MS = 60_000;
const START_TIMEOUT_MS = 120_000;
const STOP_TIMEOUT_MS = 12_000;

export class SampleMember {
  readonly name: string;
  readonly person: string;
  readonly dir: string;
  /** Empty before the first start. */
  id = '';
  /** Reused after a restart, so that the other members can reconnect. */
  listen: string;
  /** The window's URL, with the token. It survives a restart, unless another program has taken the port. */
  url = new URL('http://127.0.0.1:0');
  readonly #init: SampleMemberInit;
  #child: ChildProcess | undefined;
  #power: Power = 'off';
  #isCut = false;

  constructor(init: SampleMemberInit) {
    this.#init = init;
    this.name = init.name;
    this.person = init.person;
    this.dir = init.dir;
    this.listen = init.listen;
  }

  get power(): Power {
    return this.#power;
  }

  get isCut(): boolean {
    return this.#isCut;
  }

  /** Resolves once the member is ready. */
  async start(args: readonly string[] = []): Promise<void> {
    const { dir, machine, showErrors } = this.#init;
    this.#power = 'starting';
    const port = await stablePort('127.0.0.1', Number(this.url.port) || undefined);
    if (this.power !== 'starting') throw new Error(`${this.name} was stopped while starting`);
    const identity = ['--data-dir', dir, '--name', this.name, '--person', this.person, '--machine', machine];
    const loopback = ['--no-mdns', '--no-dht', '--http', `127.0.0.1:${port}`, '--phones', '127.0.0.1:0'];
    const child = spawn(
      process.execPath,
      ['--import', FIREWALL, LAUNCHER, 'start', ...identity, ...loopback, '--listen', this.listen, ...args],
      {
        env: {
          RINGLEAF_LOG_LEVEL: 'error',
          ...process.env,
          FIREWALL_OPEN_PORT: String(port),
          FIREWALL_IS_CUT: String(this.#isCut),
        },
        stdio: ['ignore', 'pipe', showErrors ? 'inherit' : 'ignore', 'ipc'],
        // Ctrl-C then reaches only the parent, which stops its members cleanly.
        detached: process.platform !== 'win32',
      },
    );
    this.#child = child;
    child.once('exit', () => (this.#power = 'off'));
    const timer = setTimeout(() => child.kill('SIGKILL'), START_TIMEOUT_MS);
    const line = await new Promise<string | undefined>((resolve) => {
      if (child.stdout !== null) createInterface({ input: child.stdout }).once('line', resolve);
      child.once('exit', () => resolve(undefined));
    });
    clearTimeout(timer);
    if (line === undefined) throw new Error(`${this.name} did not start (${child.exitCode ?? child.signalCode})`);
    const ready = JSON.parse(line) as { memberId: string; ui: string; listen: readonly string[] };
    this.id = ready.memberId;
    this.url = new URL(ready.ui);
    this.listen = withoutPeer(ready.listen[0] ?? this.listen);
    this.#power = 'on';
  }

  /** Blocks or allows all traffic with other members. The setting survives a restart. Do not call it during a start. */
  async setCut(isCut: boolean): Promise<void> {
    this.#isCut = isCut;
    if (this.#child?.connected !== true) return;
    this.#child.send(isCut);
    await once(this.#child, 'message', { signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS) });
  }

  async stop(): Promise<void> {
    const child = this.#child;
    if (child === undefined || child.exitCode !== null || child.signalCode !== null) {
      this.#power = 'off';
      return;
    }
    const timer = setTimeout(() => child.kill('SIGKILL'), STOP_TIMEOUT_MS);
    this.#power = 'stopping';
    child.kill('SIGTERM');
    await once(child, 'exit');
    clearTimeout(timer);
  }

  request(
    method: string,
    path: string,
    init: { headers?: Record<string, string>; body?: string } = {},
  ): Promise<Response> {
    const authorization = `Bearer ${this.url.searchParams.get('token')}`;
    return fetch(new URL(path, this.url), {
      ...init,
      method,
      signal: AbortSignal.timeout(REQUEST_TIMEOUT_MS),
      headers: { ...init.headers, authorization },
    });
  }

  /** @throws If the member refuses the request. */
  async json<T>(method: string, path: string, body?: object): Promise<T> {
    const init = body && { headers: { 'content-type': 'application/json' }, body: JSON.stringify(body) };
    const response = await this.request(method, path, init);
    if (!response.ok) throw new Error(`${this.name} refused ${method} ${path}: ${await response.text()}`);
    return (await response.json()) as T;
  }
}
