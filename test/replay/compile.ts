/** Compiles the typed program in `test/fixtures/programs` against the package's declarations. */
import { execFile } from 'node:child_process';
import { copyFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { writeDeclarations } from '../../main/scripts/declarations.ts';
import { removeDir, temporaryDir } from '../cluster/harness/member-harness.ts';
import { PATIENCE_MS } from '../patience.ts';

const PROGRAM = join(import.meta.dirname, '../fixtures/programs/use-0.11.mts.txt');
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
 * @returns the compiler's errors.
 */
export async function compileProgram(root: string): Promise<string> {
  const project = await temporaryDir();
  try {
    for (const [, entry] of ENTRIES) await writeDeclarations(join(root, 'main'), `${entry}.ts`, join(project, 'types'));
    await copyFile(PROGRAM, join(project, 'program.mts'));
    await writeFile(
      join(project, 'tsconfig.json'),
      JSON.stringify({ compilerOptions: OPTIONS, files: ['program.mts'] }),
    );
    return await new Promise((resolve, reject) => {
      execFile(process.execPath, [COMPILER], { cwd: project, timeout: PATIENCE_MS }, (cause, stdout) => {
        if (cause !== null && stdout === '') reject(new Error('the compiler did not run', { cause }));
        else resolve(stdout);
      });
    });
  } finally {
    await removeDir(project);
  }
}
