/** Checks that every `*.scenario` produces its recorded output. UPDATE=1 rewrites the outputs; review the diff. */
import assert from 'node:assert/strict';
import { globSync, readFileSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { test } from 'node:test';
import { playScenario, traceScenario } from './scenario.ts';

function check(file: string): void {
  const text = readFileSync(file, 'utf8');
  const played = playScenario(text);
  if (process.env['UPDATE'] === '1') writeFileSync(file, played);
  else assert.equal(played, text);
}

for (const file of globSync(join(import.meta.dirname, '*.scenario')).sort()) {
  const name = basename(file, '.scenario').replaceAll('-', ' ');
  if (name.startsWith('dynamo')) test(name, () => check(file));
  else {
    // @tier ci, portable
    test(`scenario: ${name}`, () => check(file));
  }
}

test('a trace shows each event once, between its command and the output', () => {
  const trace = [...traceScenario('team 2\nput ada cart milk\n----\noutdated\n\nget ada cart')].join('\n');
  assert.match(trace, /^team 2\nput ada cart milk\n[^]*ben +< ada replicate [^]*\n----\nwritten, 2 of 2/);
  assert.equal(trace.match(/\? put/g)?.length, 1);
  assert.doesNotMatch(trace, /outdated|starts as/);
});
