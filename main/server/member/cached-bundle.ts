/**
 * Loads the CommonJS chunks of a bundle with V8's code cache. The cache is taken after the code has run, so it also
 * holds the functions that V8 compiles at their first call.
 */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { Script } from 'node:vm';
import { crc32 } from 'node:zlib';
import { readResourceSync } from '../../base/disk/app-resources.ts';
import { replaceFileSync } from '../../base/disk/durable.ts';

const CHECKSUM_BYTES = 4;

/** Compiled code by the checksum of its source. V8 itself compares only the source's length. */
type Cache = Map<string, Uint8Array>;

export class CachedBundle {
  readonly #folder: string;
  readonly #cacheFile: string | undefined;
  readonly #cache: Cache;
  readonly #modules = new Map<string, { exports: unknown }>();
  readonly #scripts = new Map<string, Script>();
  #hasMissed = false;

  /** @param cacheFile `undefined` disables the cache. */
  constructor(folder: string, cacheFile: string | undefined) {
    this.#folder = folder;
    this.#cacheFile = cacheFile;
    this.#cache = cacheFile === undefined ? new Map<string, Uint8Array>() : readCache(cacheFile);
  }

  /** Whether the cache lacks a loaded chunk. */
  get isStale(): boolean {
    return this.#hasMissed && this.#cacheFile !== undefined;
  }

  /** Runs a chunk once, and returns its exports. */
  load(name: string): unknown {
    const file = join(this.#folder, name);
    const loaded = this.#modules.get(file);
    if (loaded !== undefined) return loaded.exports;
    const run = this.#compile(file).runInThisContext() as (...scope: unknown[]) => void;
    const requireExternal = createRequire(file);
    const require = (id: string): unknown => (id.startsWith('./') ? this.load(id) : requireExternal(id));
    const module = { exports: {} };
    this.#modules.set(file, module);
    try {
      run(module.exports, require, module, file, this.#folder);
    } catch (error) {
      this.#modules.delete(file);
      throw error;
    }
    return module.exports;
  }

  /** Call this before changing a flag of V8, because V8 rejects a cache that was taken with other flags. */
  save(): void {
    if (this.#cacheFile === undefined) return;
    const cache: Cache = new Map([...this.#scripts].map(([key, script]) => [key, script.createCachedData()]));
    const body = serialize(cache);
    try {
      replaceFileSync(this.#cacheFile, Buffer.concat([checksumOf(body), body]));
    } catch {
      // Without the cache, startup is only slower.
    }
  }

  #compile(filename: string): Script {
    const source = readResourceSync(filename);
    // V8 does not tell builds of the same version apart.
    const key = `${process.versions['electron']} ${process.arch} ${checksumOf(source).toString('hex')}`;
    const code = `(function (exports, require, module, __filename, __dirname) {${source.toString('utf8')}\n})`;
    const script = new Script(code, { filename, cachedData: this.#cache.get(key) });
    this.#hasMissed ||= script.cachedDataRejected !== false;
    this.#cache.delete(key);
    this.#scripts.set(key, script);
    return script;
  }
}

/** A missing or damaged file gives an empty cache. V8 would run damaged code unchecked. */
function readCache(file: string): Cache {
  try {
    const bytes = readFileSync(file);
    const body = bytes.subarray(CHECKSUM_BYTES);
    if (checksumOf(body).equals(bytes.subarray(0, CHECKSUM_BYTES))) return deserialize(body) as Cache;
  } catch {
    // The next save replaces the file.
  }
  return new Map();
}

function checksumOf(bytes: Uint8Array): Buffer {
  return Buffer.from(Uint32Array.of(crc32(bytes)).buffer);
}
