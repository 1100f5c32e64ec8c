/** Runs the `sqlite3` program on databases that have one table of entries. */
import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { copyFile } from 'node:fs/promises';
import { devNull } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { text } from 'node:stream/consumers';
import type { TestContext } from 'node:test';
import { promisify } from 'node:util';
import { assertDeclared } from '../../provide/need.ts';
import { removeDir, temporaryDir } from './member-harness.ts';

interface Connection {
  /** Commits one row. */
  add(entry: string): Promise<void>;
  close(): Promise<void>;
  /** Leaves the `-wal` and `-shm` files behind. */
  kill(): Promise<void>;
}

/** `-init` replaces the user's `.sqliterc`, which could change the output. */
const OPTIONS = ['-batch', '-bail', '-init', devNull];
const SELECT = 'select entry from entries order by rowid';

/** @param mode `delete` is SQLite's default. */
export async function createDatabase(path: string, mode: 'wal' | 'delete' = 'wal'): Promise<void> {
  assert.deepEqual(await execute(path, `pragma journal_mode = ${mode}; create table entries (entry text)`), [mode]);
}

/** Reads a database in place, and leaves an empty `-wal` and a `-shm` behind. */
export function selectReadOnly(path: string): Promise<string[]> {
  return execute(path, SELECT, '-readonly');
}

/** Commits one row with a persistent WAL, which stays on the disk with its checkpointed frames. */
export async function addWithPersistentLog(path: string, entry: string): Promise<void> {
  await execute(path, `insert into entries values ('${entry}')`, '-cmd', '.filectrl persist_wal 1');
}

/** Reads a database in place. If no other connection is open, SQLite then checkpoints and deletes the WAL. */
export function selectEntries(path: string): Promise<string[]> {
  return execute(path, SELECT);
}

/** Checks and reads a copy of the main file, so that a mirror sees no connection. */
export async function inspectDatabase(path: string): Promise<string[]> {
  const dir = await temporaryDir();
  try {
    await copyFile(path, join(dir, 'copy'));
    const [integrity, ...entries] = await execute(join(dir, 'copy'), `pragma integrity_check; ${SELECT}`);
    assert.equal(integrity, 'ok', path);
    return entries;
  } finally {
    await removeDir(dir);
  }
}

/** Holds a connection open, at most until the test ends. */
export async function openDatabase(t: TestContext, path: string): Promise<Connection> {
  assertDeclared('sqlite');
  const child = spawn('sqlite3', [...OPTIONS, path]);
  const exited = once(child, 'exit');
  const errors = text(child.stderr);
  const lines = createInterface(child.stdout)[Symbol.asyncIterator]();
  const queryOneRow = async (sql: string): Promise<void> => {
    child.stdin.write(`${sql};\n`);
    if ((await lines.next()).done === true) assert.fail(`sqlite3 has exited: ${await errors}`);
  };
  const kill = async (): Promise<void> => {
    child.kill('SIGKILL');
    await exited;
  };
  t.after(kill);
  // SQLite opens the WAL at the first read.
  await queryOneRow('select count(*) from entries');
  return {
    kill,
    add: (entry) => queryOneRow(`insert into entries values ('${entry}'); select changes()`),
    async close() {
      child.stdin.end();
      assert.equal((await exited)[0], 0, await errors);
    },
  };
}

async function execute(path: string, sql: string, ...options: readonly string[]): Promise<string[]> {
  assertDeclared('sqlite');
  const { stdout } = await promisify(execFile)('sqlite3', [...OPTIONS, ...options, path, sql]);
  return stdout.split(/\r?\n/).filter(Boolean);
}
