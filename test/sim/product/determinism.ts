/**
 * Makes whole members deterministic, by replacing parts of Node for the rest of the process: file operations and
 * worker threads run on the main thread.
 */
import fs from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { inlineReaders } from '../../members/inline-threads.ts';

type Call = (...args: unknown[]) => unknown;

const EXCHANGE = new URL('../../../main/exchange/', import.meta.url);
/** Members load these on first use, which would delay only the first run of a process. */
const LAZY_MODULES = [
  'backup/daily/restore.ts',
  'backup/daily/run.ts',
  'backup/daily/set-up.ts',
  'exports/index.ts',
  'imports/plan-writer.ts',
  'mirror/runner.ts',
  'mirror/stalled-folder.ts',
  'sheets/index.ts',
];
const PATH_CALLS =
  'access appendFile chmod copyFile link lstat mkdir mkdtemp readFile readdir realpath rename rmdir stat statfs truncate unlink utimes rm';
const STREAM_CALLS = ['open', 'read', 'close'];

export async function makeDeterministic(): Promise<void> {
  for (const path of LAZY_MODULES) await import(new URL(path, EXCHANGE).href);
  await inlineReaders();
  inlineFiles();
  // Long loops yield according to this clock.
  performance.now = () => 0;
}

/** Runs file operations on the main thread, and skips syncs. */
export function inlineFiles(): void {
  for (const name of PATH_CALLS.split(' '))
    Object.assign(fs.promises, { [name]: (...args: unknown[]) => inTurn(name, ...args) });
  for (const name of STREAM_CALLS) {
    const withCallback: Call = (...args) => {
      const done = args.pop() as Call;
      inTurn(name, ...args).then((result) => done(null, result, args[1]), done);
    };
    Object.assign(fs, { [name]: withCallback });
  }
  Object.assign(fs.promises, { open, writeFile });
  Object.assign(fs, { fsyncSync: () => undefined });
  syncBuiltinESMExports();
}

/** Calls the synchronous form of a function of `fs` in the next turn. */
async function inTurn(name: string, ...args: unknown[]): Promise<unknown> {
  await nextTurn();
  return (fs as unknown as Record<string, Call>)[`${name}Sync`]!(...args);
}

async function open(path: string, flags: string | number = 'r', mode?: number) {
  let fd = (await inTurn('open', path, flags, mode)) as number;
  const call =
    (name: string) =>
    (...args: unknown[]) =>
      inTurn(name, fd, ...args);
  const close = async (): Promise<void> => {
    const closing = fd;
    fd = -1;
    if (closing >= 0) await inTurn('close', closing);
  };
  return {
    read: async (...args: unknown[]) => ({ bytesRead: await call('read')(...args), buffer: args[0] }),
    write: async (...args: unknown[]) => ({ bytesWritten: await call('write')(...args) }),
    appendFile: call('writeFile'),
    writeFile: call('writeFile'),
    stat: call('fstat'),
    chmod: call('fchmod'),
    chown: call('fchown'),
    utimes: call('futimes'),
    truncate: call('ftruncate'),
    sync: () => nextTurn(),
    close,
    [Symbol.asyncDispose]: close,
  };
}

async function writeFile(
  target: string | Awaited<ReturnType<typeof open>>,
  content: string | Uint8Array | AsyncIterable<Uint8Array>,
  { flag = 'w', mode }: { readonly flag?: string; readonly mode?: number } = {},
): Promise<void> {
  const file = typeof target === 'string' ? await open(target, flag, mode) : target;
  try {
    if (typeof content === 'string' || content instanceof Uint8Array) await file.appendFile(content);
    else for await (const chunk of content) await file.appendFile(chunk);
  } finally {
    if (file !== target) await file.close();
  }
}
