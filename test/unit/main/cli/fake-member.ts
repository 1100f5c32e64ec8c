/** Runs the command line as a process against a fake member. */
import { spawn } from 'node:child_process';
import { mkdtemp, rm } from 'node:fs/promises';
import { createServer, type RequestListener } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { LAUNCHER, socketOf } from '../../../cluster/harness/member-harness.ts';

export const CLI = LAUNCHER;
/** The quotes of a suggested command, around a word with a blank and around a plain word. */
export const [QUOTE, PLAIN_QUOTE] = process.platform === 'win32' ? ['"', '"'] : ["'", ''];

export async function run(dir: string, ...args: string[]): Promise<{ code: number; out: string; err: string }> {
  const child = spawn(process.execPath, [CLI, ...args], {
    env: { ...process.env, RINGLEAF_DATA_DIR: dir },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  const code = new Promise<number>((resolve) => child.once('close', (ended) => resolve(ended ?? -1)));
  const [out, err] = await Promise.all([text(child.stdout), text(child.stderr)]);
  return { code: await code, out, err };
}

/** @param answer Gets all requests except those for the status and the folders' titles, which many commands send. */
export async function withMember(
  answer: RequestListener,
  use: (dir: string) => Promise<void>,
  status: object = {},
): Promise<void> {
  const dir = await mkdtemp(join(tmpdir(), 'ringleaf-cli-'));
  const server = createServer((request, response) => {
    if (request.url === '/v1/status') response.end(JSON.stringify({ version: '0.11.0', ...status }));
    else if (request.url === '/v1/folder-titles') response.end('{"folders":[]}');
    else answer(request, response);
  });
  await new Promise<void>((resolve) => server.listen(socketOf(dir), resolve));
  try {
    await use(dir);
  } finally {
    server.close();
    await rm(dir, { recursive: true, force: true });
  }
}
