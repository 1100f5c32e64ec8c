/**
 * Lets Node load `*.svelte.ts` modules. Import this file before them. Compiled modules are cached by content, because
 * loading the Svelte compiler takes longer than most test files.
 */
import { createHash, randomUUID } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createRequire, registerHooks, stripTypeScriptTypes } from 'node:module';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import type * as Compiler from 'svelte/compiler';

const CACHE = join(import.meta.dirname, '../../../.cache/svelte-modules');
const require = createRequire(import.meta.url);
const TOOLCHAIN = [
  process.version,
  readFileSync(require.resolve('svelte/package.json')),
  readFileSync(import.meta.filename),
].join();

registerHooks({
  load(url, context, next) {
    if (!url.endsWith('.svelte.ts')) return next(url, context);
    return { format: 'module', shortCircuit: true, source: compile(fileURLToPath(url)) };
  },
});

function compile(filename: string): string {
  const source = readFileSync(filename, 'utf8');
  const cached = join(CACHE, createHash('sha256').update([TOOLCHAIN, filename, source].join('\0')).digest('hex'));
  if (existsSync(cached)) return readFileSync(cached, 'utf8');
  const { compileModule } = require('svelte/compiler') as typeof Compiler;
  const { code } = compileModule(stripTypeScriptTypes(source), { filename, generate: 'client' }).js;
  // Test files run in parallel, and the rename keeps them from reading a partial file.
  const partial = join(CACHE, randomUUID());
  mkdirSync(CACHE, { recursive: true });
  writeFileSync(partial, code);
  renameSync(partial, cached);
  return code;
}
