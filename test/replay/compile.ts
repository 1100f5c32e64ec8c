/** Compiles the programs in `test/fixtures/programs` against the package's declarations. */
import { execFile } from 'node:child_process';
import { readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { writeDeclarations } from '../../main/scripts/declarations.ts';
import { PATIENCE_MS } from '../patience.ts';
import type { Json } from './normalize.ts';

const PROGRAMS = join(import.meta.dirname, '../fixtures/programs');
const COMPILER = join(import.meta.dirname, '../../node_modules/@typescript/native/bin/tsc');
const ENTRIES = Object.entries({
  ringleaf: 'client/index',
  'ringleaf/member': 'embed/member',
  'ringleaf/testing': 'embed/testing',
});
const OPTIONS = {
  module: 'nodenext',
  target: 'es2022',
  types: [],
  paths: Object.fromEntries(ENTRIES.map(([specifier, entry]) => [specifier, [`./types/${entry}.d.ts`]])),
  strict: true,
  exactOptionalPropertyTypes: true,
  skipDefaultLibCheck: true,
  noEmit: true,
};

/**
 * @param root The folder that contains `main`.
 * @param project A temporary folder.
 * @returns the errors, without the object types that the compiler spells out, because additions change those.
 */
export async function compileProgram(root: string, project: string, name: string): Promise<Json> {
  const file = `${name}.mts`;
  const source = await readFile(join(PROGRAMS, `${file}.txt`), 'utf8');
  for (const [specifier, entry] of ENTRIES)
    if (source.includes(`from '${specifier}'`))
      await writeDeclarations(join(root, 'main'), `${entry}.ts`, join(project, 'types'));
  await writeFile(join(project, file), source);
  await writeFile(join(project, 'tsconfig.json'), JSON.stringify({ compilerOptions: OPTIONS, files: [file] }));
  return new Promise((resolve, reject) => {
    execFile(process.execPath, [COMPILER], { cwd: project, timeout: PATIENCE_MS }, (cause, stdout) => {
      if (cause !== null && stdout === '') reject(new Error('the compiler did not run', { cause }));
      else resolve({ errors: stdout.replaceAll(/'\{.*?\}'/g, "'{…}'").match(/.+/g) ?? [] });
    });
  });
}
