/**
 * The test runner. It runs the tests that this machine can run, and its summary lists the others.
 *
 *     npm test                 the quick tier
 *     npm run test:ci          the ci tier, which CI runs after the quick tier
 *     npm run test:full        everything
 *     npm run test:changed     the tests affected by the changes since `main`, or since `--base REF`
 *
 *     --provide                installs missing programs with apt-get, and fails if a test still cannot run
 *     --substitute-electron    allows a third party's Electron if the official one cannot be downloaded
 *     --verbose                prints every test, and every name in the summary
 *
 * Further arguments limit the run to folders or files: `npm test -- unit test/e2e/tables/table.test.ts`.
 */
import { parseArgs } from 'node:util';
import { ALLOW_SUBSTITUTE } from './provide/electron.ts';
import { surveyNeeds } from './provide/survey.ts';
import { leaveOutUnmet, needsOf } from './runner/needs.ts';
import { ROOT } from './runner/project.ts';
import { Report } from './runner/report.ts';
import { runSelection, usesProcesses } from './runner/schedule.ts';
import { findTests, selectChanged, selectFull, selectTier } from './runner/selection.ts';

async function main(): Promise<boolean> {
  process.chdir(ROOT);
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      ci: { type: 'boolean' },
      full: { type: 'boolean' },
      changed: { type: 'boolean' },
      base: { type: 'string', default: 'refs/heads/main' },
      provide: { type: 'boolean', default: false },
      'substitute-electron': { type: 'boolean' },
      verbose: { type: 'boolean', default: false },
    },
  });
  const tests = findTests(positionals);
  const selection = values.changed
    ? selectChanged(tests, values.base)
    : values.full
      ? selectFull(tests)
      : selectTier(tests, values.ci ? 'ci' : 'quick', positionals);

  if (values['substitute-electron']) process.env[ALLOW_SUBSTITUTE] = '1';
  const needs = new Set([...selection.parts].flatMap(([file, part]) => needsOf(file, part)));
  const { unmet, substitute } = await surveyNeeds(needs, values.provide);
  const { parts, omissions } = leaveOutUnmet(selection.parts, unmet);
  if (parts.size > 0) {
    // The bundler is a native module, which the runner's own tests cannot load under Wine.
    const { build } = await import('../main/scripts/build.ts');
    await build([...parts.keys()].some(usesProcesses) ? {} : { only: ['main'] });
  }

  console.log(`Running ${parts.size} test ${parts.size === 1 ? 'file' : 'files'}…`);
  const report = new Report(parts.size, values.verbose);
  await runSelection({ ...selection, parts }, report);
  return report.summarize({ unmet: omissions, unselected: selection.omissions, substitute, isStrict: values.provide });
}

try {
  process.exitCode = (await main()) ? 0 : 1;
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
