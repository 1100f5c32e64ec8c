import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Indexed, Params, ReadResult } from '../../../../../main/contract/index.ts';
import { NOTHING_READ } from '../../../../../main/shared/reads.ts';
import { CallError } from '../../../../../renderer/client/client.ts';
import { findLinkTarget } from '../../../../../renderer/content/files/find-target.ts';
import { sizedWords } from '../../../../../renderer/content/files/picture-size.ts';

const NOTE = { bucket: 'shed', key: 'note' };

/** The index knows only the deleted key `a/Old.md`, which has moved. `Far` is on devices that are offline. */
function find(target: string, marks: Indexed = { complete: true }): ReturnType<typeof findLinkTarget> {
  const old = { bucket: 'shed', key: 'a/Old.md', fragment: 'Costs' };
  const client = {
    resolveLinks: ({ deleted }: Params<'resolveLinks'>) =>
      Promise.resolve({ resolved: [deleted === true && target === 'Old#Costs' ? old : null], ...marks }),
    get: ({ key }: Params<'get'>): Promise<ReadResult> =>
      key === 'Far'
        ? Promise.reject(new CallError('QUORUM_UNREACHABLE', 'offline'))
        : Promise.resolve({ ...NOTHING_READ, ...(key === old.key && { movedTo: { bucket: 'desk', key: 'New' } }) }),
  };
  return findLinkTarget(client, { kind: 'name', target }, NOTE);
}

test('a link is called missing only if its note has not moved, is not offline and is not being indexed', async () => {
  assert.deepEqual(await find('Old#Costs'), { bucket: 'desk', key: 'New', fragment: 'Costs' });
  assert.deepEqual(await find('Far'), { bucket: 'shed', key: 'Far', fragment: '' });
  assert.equal(await find('Budget', { complete: false }), 'indexing');
  assert.equal(await find('Budget', { complete: true, partial: true }), 'unreachable');
  assert.equal(await find('Budget'), 'missing');
});

test('a number after a bar is a size, and a picture named by a number keeps its description', () => {
  assert.deepEqual(sizedWords('name', '100x145'), { words: '', width: 100, height: 145 });
  assert.deepEqual(sizedWords('address', 'a|b\\|300'), { words: 'a|b', width: 300 });
  assert.deepEqual(sizedWords('address', '2026'), { words: '2026' });
});
