import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { runFile, runGroup } from '../../runner/run-file.ts';

const dir = mkdtempSync(join(tmpdir(), 'ringleaf-fixtures-'));
after(() => rmSync(dir, { recursive: true }));

/** A test file that uses a fixture, and prints when that starts and closes. */
function sample(name: string, leavesIntact: boolean): string {
  const path = join(dir, `${name}.mjs`);
  writeFileSync(
    path,
    `import { after, test } from 'node:test';
    import { holdFixtures, shareFixture } from '${import.meta.resolve('../../runner/fixtures.ts')}';
    after(holdFixtures());
    test('${name}', async () => {
      const fixture = await shareFixture('sample', async () => {
        console.log('started by ${name}');
        return { close: async () => console.log('closed for ${name}') };
      });
      fixture.isIntact = () => ${leavesIntact};
    });`,
  );
  return path;
}

const stepsIn = ({ output }: { readonly output: string }) => output.match(/(?:started by|closed for) \w+/g);

test('the files of a group share a fixture until one damages it', async () => {
  const result = await runGroup([sample('first', true), sample('second', false), sample('third', true)]);
  assert.ok(result.ok, result.output);
  assert.deepEqual(stepsIn(result), ['started by first', 'closed for first', 'started by third', 'closed for third']);
});

test('a file that runs alone closes its fixture', async () => {
  assert.deepEqual(stepsIn(await runFile(sample('alone', true))), ['started by alone', 'closed for alone']);
});
