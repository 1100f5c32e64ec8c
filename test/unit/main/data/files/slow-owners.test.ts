import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Parts, sha256, type PartsEngine } from '../../../../../main/data/files/parts.ts';
import type { Manifest } from '../../../../../main/base/formats/manifest.ts';

test('a part that this device lacks is read from owners that answer late', async () => {
  const value = Buffer.from('part');
  const execute = async ({ r }: { r: string }) =>
    r === 'one' ? { kind: 'read', siblings: [], away: ['ada', 'ben'] } : { kind: 'read', siblings: [{ value }] };
  const manifest = { id: 'file', parts: [{ key: 'part', size: 4, hash: sha256(value) }] } as unknown as Manifest;
  assert.deepEqual(await new Parts({ execute } as unknown as PartsEngine).read(manifest, 0, true), value);
});
