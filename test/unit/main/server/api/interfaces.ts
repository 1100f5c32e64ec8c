/** A real member in the test's process, and each interface through which programs reach it. */
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { after } from 'node:test';
import WebSocket from 'ws';
import { parseStartOptions } from '../../../../../main/base/device/options.ts';
import { commandNamed } from '../../../../../main/cli/commands.ts';
import { invocationOf } from '../../../../../main/cli/input/arguments.ts';
import type { Invocation } from '../../../../../main/cli/invocation.ts';
import { sessionOpener } from '../../../../../main/cli/mcp/session.ts';
import { bucketSchema, readingTools, writingTools } from '../../../../../main/cli/mcp/tools.ts';
import type { Address } from '../../../../../main/client/index.ts';
import type { CallName } from '../../../../../main/contract/index.ts';
import { startMember } from '../../../../../main/server/member/member.ts';
import { type Answer, ask, removeDir, temporaryDir } from '../../../../cluster/harness/member-harness.ts';

export interface Interfaces {
  readonly dataDir: string;
  readonly address: Address;
  http(method: string, path: string, body?: string, headers?: Readonly<Record<string, string>>): Promise<Answer>;
  openSocket(path: string): Promise<WebSocket>;
  /** Makes a call over a window's socket. Rejects with the error's `code` and `message`. */
  socket(call: CallName, params: object): Promise<unknown>;
  /** Runs a command without its output, and resolves with its exit code. */
  command(name: string, ...argv: readonly string[]): Promise<number>;
  /** Runs a tool of `ringleaf mcp --write`, whose only folder is `bucket`. */
  tool(bucket: string, name: string, input: object): Promise<unknown>;
}

const LOCAL = [
  '--listen',
  '/ip4/127.0.0.1/tcp/0',
  '--no-mdns',
  '--no-dht',
  '--http',
  '127.0.0.1:0',
  '--phones',
  '127.0.0.1:0',
];
const NO_SECRETS = { passphrase: () => Promise.reject(new Error('no passphrase')), keychain: undefined };

/** The member stops after the file's last test. */
export async function startInterfaces(): Promise<Interfaces> {
  const dataDir = await temporaryDir();
  const options = parseStartOptions(
    ['--data-dir', dataDir, ...LOCAL, '--create-team', 'Test', '--partitions', '8'],
    {},
  );
  const member = await startMember(options, () => undefined, NO_SECRETS);
  after(async () => {
    await member.stop();
    await removeDir(dataDir);
  });
  const port = Number(new URL(member.ready.http ?? '').port);
  const token = (await readFile(join(dataDir, 'http-token'), 'utf8')).trim();
  const authorization = `Bearer ${token}`;
  const openSocket = async (path: string): Promise<WebSocket> => {
    const socket = new WebSocket(`ws://127.0.0.1:${port}${path}`, { headers: { authorization } });
    await once(socket, 'open');
    return socket;
  };
  const invoke = (name: string, argv: readonly string[]) => {
    const command = commandNamed(name) ?? assert.fail(name);
    const given = invocationOf(command, ['--data-dir', dataDir, ...argv], {});
    const call: Invocation = { ...given, out: () => undefined, print: () => 0, warn: () => undefined };
    return { command, call };
  };
  let window: WebSocket | undefined;
  let lastId = 0;
  return {
    dataDir,
    address: { url: member.ready.http ?? '', token },
    openSocket,
    http: (method, path, body = '', headers = {}) =>
      ask(port, method, path, {
        body,
        headers: { authorization, 'content-length': String(Buffer.byteLength(body)), ...headers },
      }),
    async socket(call, params) {
      if (window?.readyState !== WebSocket.OPEN) window = await openSocket(`/v1/socket?token=${token}`);
      lastId += 1;
      return callOver(window, { id: lastId, call, params });
    },
    async command(name, ...argv) {
      const { command, call } = invoke(name, argv);
      return (await command.load())(call);
    },
    async tool(bucket, name, input) {
      const session = await sessionOpener(invoke('mcp', ['--write']).call, [bucket])();
      const schema = bucketSchema(session);
      const tool =
        [...readingTools(schema), ...writingTools(schema)].find((one) => one.name === name) ?? assert.fail(name);
      const checked = await tool.inputSchema['~standard'].validate(input);
      if (checked.issues) throw new Error(checked.issues.map(({ message }) => message).join('\n'));
      return tool.run(checked.value, session, new AbortController().signal);
    },
  };
}

function callOver(socket: WebSocket, frame: { id: number; call: CallName; params: object }): Promise<unknown> {
  return new Promise((resolve, reject) => {
    const closed = (code: number): void => reject(new Error(`The socket closed with ${code}.`));
    const receive = (data: Buffer): void => {
      const { id, result, error } = JSON.parse(String(data));
      if (id !== frame.id) return;
      socket.off('message', receive).off('close', closed);
      if (error === undefined) resolve(result);
      else reject(Object.assign(new Error(error.message), { code: error.code }));
    };
    socket.on('message', receive).on('close', closed).send(JSON.stringify(frame));
  });
}
