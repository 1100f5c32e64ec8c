/**
 * Runs the tests that need only Node and the build: the quick and portable tests without `e2e`, in groups, and every
 * tier of the folders that depend most on the operating system. It works on Linux, macOS and Windows, and under Wine.
 * Arguments limit the run to folders or files; a named file runs whole. `--journal FILE` saves each result, so that an
 * interrupted run can continue.
 *
 *     npm run test:portable
 */
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { surveyNeeds } from '../provide/survey.ts';
import { leaveOutUnmet, needsOf } from '../runner/needs.ts';
import { type Entry, Report } from '../runner/report.ts';
import { runSelection } from '../runner/schedule.ts';
import { declarationsOf, findTests } from '../runner/selection.ts';
import { type Part, partOf, WHOLE, withPortableAsQuick } from '../runner/tiers.ts';

const EVERY_TIER = [
  'contract',
  'unit/storage',
  'unit/main/base/disk',
  'test/unit/main/base/runtime/data-files.test.ts',
  'unit/main/cli',
  'unit/main/exchange/backup',
  'unit/main/exchange/mirror',
];

/** An interruption loses the results of the running groups, so a run with a journal has smaller groups. */
const JOURNAL_GROUP_FILES_MAX = 16;

const { values, positionals } = parseArgs({ allowPositionals: true, options: { journal: { type: 'string' } } });
const { journal } = values;

class JournalledReport extends Report {
  /** Reports the entries of an interrupted run again, and returns their files. */
  resume(): readonly string[] {
    const lines = journal !== undefined && existsSync(journal) ? readFileSync(journal, 'utf8').split('\n') : [];
    const entries = lines.filter(Boolean).map((line) => JSON.parse(line) as Entry);
    for (const entry of entries) super.add(entry);
    return entries.flatMap(({ files }) => files);
  }

  override add(entry: Entry): void {
    super.add(entry);
    if (journal !== undefined) appendFileSync(journal, `${JSON.stringify(entry)}\n`);
  }
}

const tests = findTests(positionals).filter((file) => !file.startsWith('test/e2e/'));
const whole = [...positionals, ...findTests(EVERY_TIER)];
const selection = { parts: new Map<string, Part>(), omissions: [] };
for (const file of tests) {
  const part = whole.includes(file) ? WHOLE : partOf(withPortableAsQuick(declarationsOf(file)), ['quick']);
  if (part !== undefined) selection.parts.set(file, part);
}
const { unmet } = await surveyNeeds(
  new Set([...selection.parts].flatMap(([file, part]) => needsOf(file, part))),
  false,
);
const { parts, omissions } = leaveOutUnmet(selection.parts, unmet);

const report = new JournalledReport(parts.size, false);
const finished = report.resume();
const remaining = new Map([...parts].filter(([file]) => !finished.includes(file)));
await runSelection(
  { ...selection, parts: remaining },
  report,
  journal === undefined ? {} : { groupFilesMax: JOURNAL_GROUP_FILES_MAX },
);
process.exitCode = report.summarize({ unmet: omissions, unselected: [], substitute: undefined, isStrict: false })
  ? 0
  : 1;
