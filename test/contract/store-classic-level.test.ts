import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { openStore, type StoreOptions } from '../../storage/index.ts';
import { changeLogContract } from './change-log-contract.ts';
import { storeContract, type StoreUnderTest } from './store-contract.ts';
import { FORMATS } from './store-formats.ts';

for (const { name, key } of FORMATS) {
  storeContract(name, () => newStore(key));
  changeLogContract(name, () => newStore(key));
}

async function newStore(key: StoreOptions['key']): Promise<StoreUnderTest> {
  const root = await mkdtemp(join(tmpdir(), 'ringleaf-store-'));
  const dir = join(root, 'store');
  let store = await openStore({ dir, key });
  return {
    store,
    reopen: async () => {
      await store.close();
      store = await openStore({ dir, key });
      return store;
    },
    cleanup: async () => {
      await store.close();
      await rm(root, { recursive: true });
    },
  };
}
