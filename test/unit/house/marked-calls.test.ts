import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { CALLS } from '../../../main/server/api/calls.ts';
import { UNMARKED_CALLS } from '../../cluster/encryption/marked-features.ts';

test('the search for plain text in an encrypted folder accounts for every call that may write', () => {
  const source = ['../../cluster/encryption/marked-features.ts', '../../send-parts.ts']
    .map((path) => readFileSync(new URL(path, import.meta.url), 'utf8'))
    .join();
  const made = new Set(source.match(/(?<=\bcall\(\s*')\w+/g));
  assert.deepEqual(
    Object.entries(CALLS)
      .flatMap(([name, { http }]) => (http?.method === 'GET' || made.has(name) ? [] : [name]))
      .toSorted(),
    Object.values(UNMARKED_CALLS)
      .flatMap((names) => names.split(/\s+/))
      .toSorted(),
  );
});
