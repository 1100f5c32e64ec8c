/** Opens plain stores, or encrypted ones if `TEST_ENCRYPTED` is set (`test/unit/storage/encrypted-damage.test.ts`). */
import { openStore as open, type StoreOptions } from '../../storage/index.ts';
import { rowCodec } from '../../storage/level/row-codec.ts';
import { TEST_KEY } from './store-formats.ts';

const key = process.env['TEST_ENCRYPTED'] === undefined ? undefined : TEST_KEY;

export const SCHEMA_VERSION = key === undefined ? '5' : '6';
export const codec = rowCodec(key);
export const openStore = (options: StoreOptions) => open({ ...options, key });
export const stored = (plain: Buffer): Buffer => codec.storedKey(plain);
