/** Compiles the programs in `test/fixtures/programs` against the client's declarations. */
import { execFile } from 'node:child_process';
import { copyFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { writeDeclarations } from '../../main/scripts/declarations.ts';
import { PATIENCE_MS } from '../patience.ts';
import type { Json } from './normalize.ts';

const PROGRAMS = join(import.meta.dirname, '../fixtures/programs');
const COMPILER = join(import.meta.dirname, '../../node_modules/@typescript/native/bin/tsc');
const OPTIONS = {
  module: 'nodenext',
  target: 'es2022',
  types: [],
  paths: { ringleaf: ['./types/client/index.d.ts'] },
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
  await writeDeclarations(join(root, 'main'), 'client/index.ts', join(project, 'types'));
  await copyFile(join(PROGRAMS, `${file}.txt`), join(project, file));
  await writeFile(join(project, 'tsconfig.json'), JSON.stringify({ compilerOptions: OPTIONS, files: [file] }));
  return new Promise((resolve, reject) => {
    execFile(process.execPath, [COMPILER], { cwd: project, timeout: PATIENCE_MS }, (cause, stdout) => {
      if (cause !== null && stdout === '') reject(new Error('the compiler did not run', { cause }));
      else resolve({ errors: stdout.replaceAll(/'\{.*?\}'/g, "'{…}'").match(/.+/g) ?? [] });
    });
  });
}
