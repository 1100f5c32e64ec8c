// @tier ci
/** Release 0.10 has indexed these stores, and 0.5 has written to them since. Never regenerate the fixtures. */
import assert from 'node:assert/strict';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { DATA_KEY_SECRET_BYTES, DataKey } from '../../../../storage/cipher/data-key.ts';
import { openStore } from '../../../../storage/index.ts';
import { markAsOriginal } from '../../../original-store.ts';
import { untar } from '../../../untar.ts';
import { indexedStore } from './indexed-store.ts';

const SECRET = Buffer.alloc(DATA_KEY_SECRET_BYTES, 7);

for (const fixture of ['indexes-b5f3b76e', 'indexes-b5f3b76e-encrypted'])
  test(`CQ-161 an index that 0.5 has outdated is rebuilt (${fixture})`, async (t) => {
    // The indexes have the file a, the note b and the deleted x. Then 0.5 deleted a, made b a file, and wrote c, x and y.
    const { list, assertNarrows } = await indexedStore(t, async (dir) => {
      const key = fixture.endsWith('encrypted') ? await DataKey.from(SECRET) : undefined;
      await untar(join(import.meta.dirname, `../../../fixtures/${fixture}.tar.gz`), dirname(dir));
      await markAsOriginal(dirname(dir), key);
      return openStore({ dir, key });
    });
    assert.deepEqual(await list({ liveOnly: true }), ['b', 'c', 'x']);
    await assertNarrows('live', ['b', 'c', 'x']);
    await assertNarrows('trash', ['a', 'c', 'y']);
    await assertNarrows('files', ['b']);
  });
