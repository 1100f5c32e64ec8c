// @tier ci
/** Replays the scripts in `test/replay` and compares the answers with those that the releases gave. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { after, describe, test } from 'node:test';
import { accepted, differenceLines, paragraphs, SEPARATOR } from '../../replay/accepted.ts';
import { play, Product } from '../../replay/player.ts';
import { readAnswers, readScripts } from '../../replay/script.ts';
import { LAUNCHER } from '../harness/member-harness.ts';

const scripts = readScripts();

test('each accepted difference has a reason and names a script', () => {
  assert.deepEqual(
    paragraphs.filter(([first = '']) => !first.startsWith('# ')),
    [],
  );
  assert.deepEqual(
    accepted.filter((line) => !scripts.some(({ name }) => line.startsWith(name + SEPARATOR))),
    [],
  );
});

describe('the answers of earlier releases', { concurrency: 3 }, () => {
  const product = new Product(join(import.meta.dirname, '../../..'), LAUNCHER);
  after(() => product.close());

  for (const script of scripts)
    test(`the script "${script.name}" gets the answers that the releases gave`, async () => {
      const today = await play(product, script);
      const found = new Set<string>();
      for (const release of script.releases) {
        const recorded = readAnswers(release, script.name);
        assert.deepEqual(Object.keys(today), Object.keys(recorded), `run "npm run record -- ${script.name}"`);
        for (const line of differenceLines(script.name, recorded, today)) found.add(line);
      }
      const own = new Set(accepted.filter((line) => line.startsWith(script.name + SEPARATOR)));
      const problems = [
        ...section('Undo these changes, or add them with their reason to', found, own),
        ...section('These no longer occur. Remove them from', own, found),
      ];
      assert.ok(problems.length === 0, problems.join('\n'));
    });
});

/** Lists the lines that `others` lacks, below the advice. */
function section(advice: string, lines: ReadonlySet<string>, others: ReadonlySet<string>): string[] {
  const extra = [...lines].filter((line) => !others.has(line));
  return extra.length === 0 ? [] : [`${advice} test/replay/differences.txt:`, ...extra];
}
