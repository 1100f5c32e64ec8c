import assert from 'node:assert/strict';
import { test } from 'node:test';
import { pick } from '../../../../../main/api/http/query.ts';

test('CL-181 a misspelt dryRun is rejected, other unknown names are ignored', () => {
  const kinds = { dryRun: 'boolean', limit: 'number' } as const;
  for (const name of ['dryrun', 'DryRun', 'dry_run', 'dry-run']) {
    assert.throws(() => pick(new URLSearchParams(`${name}=true`), kinds), {
      code: 'BAD_REQUEST',
      message: /dryRun; nothing was done/,
    });
  }
  assert.deepEqual(pick(new URLSearchParams('dryRun=true&limt=3'), kinds), { dryRun: true });
});

test('CL-178 an empty cursor returns the first page', () => {
  assert.deepEqual(pick(new URLSearchParams('after=&prefix='), { after: 'text', prefix: 'text' }), { prefix: '' });
});
