/**
 * A private instance of SQLite that encrypts every file. node-sqlite3-wasm cannot register a VFS, but its own VFS calls
 * `require('node:fs')`. This module evaluates the package with another `require`, so other databases and the real
 * `node:fs` are unaffected. The instance gets no function that writes plain bytes: if a later version of the package
 * needs another function or module, it fails.
 */
// eslint-disable-next-line no-restricted-imports -- SQLite needs random access, which BlockFile encrypts.
import fs from 'node:fs';
import { createRequire } from 'node:module';
import { basename, dirname } from 'node:path';
import { compileFunction } from 'node:vm';
import type { Database } from 'node-sqlite3-wasm';
import type { Cipher } from '../../../storage/cipher/data-key.ts';
import { readResourceSync } from '../../base/disk/app-resources.ts';
import { BlockFile } from './block-file.ts';

const load = createRequire(import.meta.url);
const ALLOWED_MODULES: ReadonlySet<string> = new Set(['node:path', 'node:crypto']);

export class EncryptedSqlite {
  readonly #files = new Map<number, BlockFile>();
  readonly #Database: typeof Database;

  constructor(cipher: Cipher, script = load.resolve('node-sqlite3-wasm')) {
    const module = { exports: {} as { readonly Database: typeof Database } };
    const require = (id: string): unknown => {
      if (id === 'node:fs') return fileCalls(this.#files, cipher);
      if (ALLOWED_MODULES.has(id)) return load(id);
      throw new Error(`SQLite must not load ${id}, which could bypass encryption.`);
    };
    const globals = { module, exports: module.exports, require, __filename: script, __dirname: dirname(script) };
    const evaluate = compileFunction(readResourceSync(script, 'utf8'), Object.keys(globals), { filename: script });
    Reflect.apply(evaluate, module.exports, Object.values(globals));
    this.#Database = module.exports.Database;
  }

  /** Whether a block of an open file has failed authentication. */
  get isDamaged(): boolean {
    return this.#files.values().some((file) => file.isDamaged);
  }

  connect(file: string): Database {
    const filesBefore = this.#files.size;
    const database = new this.#Database(file);
    if (this.#files.size > filesBefore) return database;
    database.close();
    throw new Error('SQLite opened its file without encryption.');
  }

  /** Closes the files that are still open, without writing. */
  close(): void {
    const fds = [...this.#files.keys()];
    this.#files.clear();
    for (const fd of fds) fs.closeSync(fd);
  }
}

/** The subset of `node:fs` that the package calls. It reports an exception to SQLite as an I/O error. */
function fileCalls(files: Map<number, BlockFile>, cipher: Cipher): object {
  const { constants, accessSync, fsyncSync, mkdirSync, rmdirSync, unlinkSync } = fs;
  const unchanged = { constants, accessSync, fsyncSync, mkdirSync, rmdirSync, unlinkSync };
  const fileOf = (fd: number): BlockFile => {
    const file = files.get(fd);
    if (file === undefined) throw new Error('The file is closed.');
    return file;
  };
  return {
    ...unchanged,
    // The package reads only its WebAssembly this way.
    readFileSync: readResourceSync,
    openSync(path: string, flags: fs.OpenMode, mode?: fs.Mode): number {
      const fd = fs.openSync(path, flags, mode);
      files.set(fd, new BlockFile(fd, basename(path), cipher));
      return fd;
    },
    closeSync(fd: number): void {
      if (files.delete(fd)) fs.closeSync(fd);
    },
    fstatSync: (fd: number) => ({ size: fileOf(fd).size }),
    ftruncateSync: (fd: number, size: number) => fileOf(fd).truncate(size),
    readSync: (fd: number, buffer: Uint8Array, offset: number, length: number, position: bigint) =>
      fileOf(fd).read(buffer.subarray(offset, offset + length), Number(position)),
    writeSync(fd: number, buffer: Uint8Array, offset: number, length: number, position: number): number {
      fileOf(fd).write(buffer.subarray(offset, offset + length), position);
      return length;
    },
  };
}
