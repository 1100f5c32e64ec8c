/**
 * Runs the tests that depend on the operating system and need only Node and the build. It works on Linux, macOS and
 * Windows, and under Wine. Arguments name other folders or files. `--journal FILE` saves each result, so that an
 * interrupted run can continue.
 *
 *     npm run test:portable
 */
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { CONCURRENCY } from '../runner/plan.ts';
import { runPool } from '../runner/pool.ts';
import { type FileResult, runFile } from '../runner/run-file.ts';
import { findTests } from '../runner/selection.ts';

const PORTABLE = [
  'contract',
  'unit/storage',
  'unit/main/base/disk',
  'test/unit/main/base/runtime/data-files.test.ts',
  'unit/main/cli',
  'unit/main/exchange/backup',
  'unit/main/exchange/mirror',
];

type Result = Omit<FileResult, 'output'> & { readonly file: string };

const { values, positionals } = parseArgs({ allowPositionals: true, options: { journal: { type: 'string' } } });
const { journal } = values;
const saved = journal !== undefined && existsSync(journal) ? readFileSync(journal, 'utf8') : '';
const results = saved
  .split('\n')
  .filter(Boolean)
  .map((line) => JSON.parse(line) as Result);
const finished = new Set(results.map(({ file }) => file));
const files = findTests(positionals.length > 0 ? positionals : PORTABLE).filter((file) => !finished.has(file));

await runPool(files, CONCURRENCY.waiting, async (file) => {
  const { output, ...result } = { ...(await runFile(file)), file };
  console.log(`${output}\n${result.ok ? '' : '✖ '}${file}: ${result.wallSeconds} s`);
  results.push(result);
  if (journal !== undefined) appendFileSync(journal, `${JSON.stringify(result)}\n`);
});

const broken = results.filter(({ ok }) => !ok);
const total = (kind: 'passed' | 'failed' | 'skipped'): number => results.reduce((sum, result) => sum + result[kind], 0);
for (const { file } of broken) console.log(`✖ ${file}`);
console.log(`\n${process.platform}: ${total('passed')} passed, ${total('failed')} failed, ${total('skipped')} skipped`);
process.exitCode = broken.length === 0 && total('passed') > 0 ? 0 : 1;
