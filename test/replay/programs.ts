/** The programs that a script runs beside its requests: code that uses the client, and commands that keep running. */
import { spawn, type ChildProcessWithoutNullStreams } from 'node:child_process';
import { once } from 'node:events';
import { compileFunction } from 'node:vm';
import type * as ClientModule from '../../main/client/index.ts';
import { PATIENCE_MS } from '../patience.ts';
import type { CommandRequest } from './command-host.ts';
import { decode, type Json } from './normalize.ts';

export type ClientExports = typeof ClientModule;

/** Evaluates the expressions of one script with the client of one release. */
export class ClientProgram {
  readonly #exports: ClientExports;
  readonly #clients: ClientModule.Client[] = [];
  readonly #scope: Record<string, unknown>;

  constructor(exports: ClientExports) {
    this.#exports = exports;
    const connect = async (options: ClientModule.ConnectOptions): Promise<ClientModule.Client> => {
      const client = await exports.connect(options);
      this.#clients.push(client);
      return client;
    };
    this.#scope = { ...exports, connect };
  }

  async define(name: string, expression: string): Promise<void> {
    this.#scope[name] = await this.#evaluate(expression);
  }

  /** Returns `{value}` or `{error}` as JSON. A bare `undefined` becomes text, because a new field is no difference. */
  async observe(expression: string): Promise<string> {
    const outcome = await this.#evaluate(expression).then(
      (value = '<undefined>') => ({ value }),
      (error: unknown) => ({ error }),
    );
    return JSON.stringify(outcome, (_, value: unknown) => {
      if (!(value instanceof Error)) return value;
      const { name, message } = value;
      return Object.assign({ name, message, isRingleafError: value instanceof this.#exports.RingleafError }, value);
    });
  }

  close(): void {
    for (const client of this.#clients) client.close();
  }

  #evaluate(expression: string): Promise<unknown> {
    const run = compileFunction(`return (async () => (${expression}))()`, Object.keys(this.#scope));
    // Closing the clients ends a call that would wait forever, such as that for a missing event.
    const timer = setTimeout(() => this.close(), PATIENCE_MS);
    const result = Reflect.apply(run, undefined, Object.values(this.#scope)) as Promise<unknown>;
    return result.finally(() => clearTimeout(timer));
  }
}

interface RpcResponse {
  readonly id?: number;
}

/** A command in its own process, such as `watch` or `mcp`. */
export class RunningCommand {
  /** The standard output so far. A last line with the exit code follows when the command ends. */
  text = '';
  readonly #child: ChildProcessWithoutNullStreams;
  #requests = 0;

  constructor(launcher: string, { argv, cwd, dataDir }: Omit<CommandRequest, 'stdin'>) {
    const env = { ...process.env, RINGLEAF_DATA_DIR: dataDir };
    this.#child = spawn(process.execPath, [launcher, ...argv], { cwd, env });
    this.#child.stdout.setEncoding('utf8').on('data', (chunk: string) => (this.text += chunk));
    this.#child.stderr.resume();
    this.#child.on('close', (code) => (this.text += `exit ${code}`));
  }

  /** Sends a JSON-RPC request. JSON in the text of a tool's result is parsed, so that its new fields are additions. */
  async request(method: string, params: string): Promise<string> {
    const id = (this.#requests += 1);
    this.#child.stdin.write(`{"jsonrpc":"2.0","id":${id},"method":"${method}","params":${params}}\n`);
    const response = (): RpcResponse | undefined =>
      this.text
        .split('\n')
        .slice(0, -1)
        .map((line) => JSON.parse(line, parseText) as RpcResponse)
        .find((one) => one.id === id);
    const signal = AbortSignal.timeout(PATIENCE_MS);
    while (response() === undefined) await once(this.#child.stdout, 'data', { signal });
    return JSON.stringify({ ...response(), id: undefined });
  }

  async close(): Promise<void> {
    if (this.#child.kill('SIGKILL')) await once(this.#child, 'exit');
  }
}

function parseText(name: string, value: Json): Json {
  return name === 'text' && typeof value === 'string' ? decode(Buffer.from(value), true) : value;
}
