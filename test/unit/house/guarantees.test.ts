/** Checks the page that names the tests of the README's guarantees. */
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { parseDeclarations } from '../../runner/tiers.ts';
import { pageAt, ROOT } from './documents.ts';

const rows = pageAt('docs/guarantees.md')
  .text.split(/^## /m)
  .flatMap((section) =>
    [...section.matchAll(/^- \[(.+)\]\((.+\.test\.ts)\)$/gm)].map(([, title = '', file = '']) => ({
      guarantee: section.slice(0, section.indexOf('\n')),
      title,
      file,
    })),
  );

test('every guarantee of the README has a test', () => {
  const sections = pageAt('README.md').text.split(/^## /m);
  const section = sections.find((text) => text.startsWith('Guarantees')) ?? assert.fail('the section is missing');
  const guarantees = [...section.matchAll(/^- (?:\*\*(.+?)\.?\*\*|.*)/gm)].map(([line, bold]) => bold ?? line);
  assert.deepEqual(new Set(rows.map(({ guarantee }) => guarantee)), new Set(guarantees));
});

test('every test of a guarantee exists and runs in CI', () => {
  for (const { title, file } of rows) {
    const source = readFileSync(join(ROOT, 'docs', file), 'utf8');
    assert.ok(source.includes(`'${title}',`), `${file} has no test "${title}"`);
    const declared = parseDeclarations(file, source);
    const { tier } = declared.tests.find((one) => one.title === title) ?? declared;
    assert.notEqual(tier, 'full', `CI does not run "${title}"`);
  }
});
