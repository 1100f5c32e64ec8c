// @tier ci
/** Replays the scripts in `test/replay` and compares the answers with those that the latest release gave. */
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { after, describe, test } from 'node:test';
import { scriptDifferences } from '../../replay/compare.ts';
import { compileProgram } from '../../replay/compile.ts';
import { startLocalMember } from '../../replay/local-start.ts';
import { play, Product } from '../../replay/player.ts';
import { readAnswers, readScripts } from '../../replay/script.ts';
import { LAUNCHER } from '../harness/member-harness.ts';

const ROOT = join(import.meta.dirname, '../../..');

test('a program with the documented types of the latest release compiles', async () => {
  assert.equal(await compileProgram(ROOT), '');
});

describe('the answers of the latest release', { concurrency: 3 }, () => {
  const product = new Product(ROOT, LAUNCHER);
  after(() => product.close());

  for (const script of readScripts())
    test(`the script "${script.name}" gets its recorded answers`, async () => {
      const found = scriptDifferences(readAnswers(script.name), await play(product, startLocalMember, script));
      assert.ok(found.length === 0, ['Undo these changes, or see test/replay/README.md:', ...found].join('\n'));
    });
});
