/** Writes the `.d.ts` files of an entry point. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const RELATIVE_IMPORT = /(?<=from ')(\.[^']+)\.ts(?=')/g;

/**
 * Declares `entry` and the modules that its declarations import. Each file is transpiled alone, so its exports need
 * explicit types.
 * @param entry Relative to `folder`.
 */
export async function writeDeclarations(folder: string, entry: string, outDir: string): Promise<void> {
  // The compiler takes a second to load, and most builds skip this step.
  const { default: ts } = await import('typescript');
  const files = new Set([entry]);
  for (const file of files) {
    const source = readFileSync(join(folder, file), 'utf8');
    const { outputText, diagnostics = [] } = ts.transpileDeclaration(source, {
      fileName: file,
      compilerOptions: { strict: true, stripInternal: true },
      reportDiagnostics: true,
    });
    const [problem] = diagnostics;
    if (problem !== undefined) throw new Error(`${file}: ${ts.flattenDiagnosticMessageText(problem.messageText, ' ')}`);
    for (const [path] of outputText.matchAll(RELATIVE_IMPORT)) files.add(join(dirname(file), path));
    const target = join(outDir, file.replace(/\.ts$/, '.d.ts'));
    mkdirSync(dirname(target), { recursive: true });
    writeFileSync(target, outputText.replaceAll(RELATIVE_IMPORT, '$1.js'));
  }
}
