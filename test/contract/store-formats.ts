/** The two formats of a store, for tests that run with both. */
import { DataKey, DATA_KEY_SECRET_BYTES } from '../../storage/cipher/data-key.ts';
import { rowCodec } from '../../storage/level/row-codec.ts';

export const TEST_KEY = await DataKey.from(Buffer.alloc(DATA_KEY_SECRET_BYTES, 7));

export const FORMATS = [undefined, TEST_KEY].map((key) => ({
  name: key === undefined ? 'classic-level' : 'encrypted classic-level',
  key,
  codec: rowCodec(key),
}));
