/**
 * Makes a copied store pass as the original (`storage/marker-file.ts`). A member that detects a copy sweeps the store
 * and rebuilds its indexes in the background, which would distort every figure.
 */
import assert from 'node:assert/strict';
import { unseal } from '../../../storage/base/envelope.ts';
import { IDENTITY_KEY, identityOperation, type SavedIdentity } from '../../../storage/identity.ts';
import { createLevel } from '../../../storage/level/level.ts';
import { readMarker } from '../../../storage/marker-file.ts';

export async function adoptStore(dir: string): Promise<void> {
  const level = createLevel(dir);
  try {
    const row = await level.get(IDENTITY_KEY);
    const payload = (row && unseal(IDENTITY_KEY, row)) ?? assert.fail(`${dir} has no identity`);
    const saved = JSON.parse(payload.toString()) as SavedIdentity;
    const { key, value } = identityOperation({ ...saved, marker: readMarker(dir) });
    await level.put(key, value ?? assert.fail());
  } finally {
    await level.close();
  }
}
