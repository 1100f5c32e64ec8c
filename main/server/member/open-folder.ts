/**
 * Opens the store and the key file. Opening a store repairs and sweeps it, so an encrypted folder is unlocked and its
 * key verified first. In any other folder the store comes first, because its lock guards the creation of the key file.
 */
import { join } from 'node:path';
import type { Store } from '../../../p2p/index.ts';
import { STORE_DIR } from '../../base/device/data-dir.ts';
import { needsKeyFirst } from '../../base/device/folder-keys.ts';
import { type KeySources, openersOf } from '../../base/device/key-secrets.ts';
import { takeNewIdentity } from '../../base/device/new-identity.ts';
import type { StartOptions } from '../../base/device/options.ts';
import { codeOf } from '../../base/disk/local-file.ts';
import type { DeviceKey, Parts } from '../../base/engine/engine.ts';
import { StartError } from '../../base/engine/start-error.ts';
import type { Scope } from '../../base/runtime/scope.ts';
import { type Interrupted, interruptedConversion, settleConversion } from '../encryption/settle.ts';
import { explainFolderError } from '../status/folder.ts';
import { onUnlocked } from './compile-cache.ts';

type StoreOwner = Pick<Store, 'close'>;

interface OpenFolder {
  readonly store: Store;
  readonly key: DeviceKey;
  readonly interrupted: Interrupted | undefined;
  /** Makes the scope close this owner, which may replace the store. */
  readonly setStoreOwner: (owner: StoreOwner) => void;
}

export async function openFolder(
  scope: Scope,
  { dataDir, newIdentity }: StartOptions,
  asking: KeySources,
  parts: Parts,
): Promise<OpenFolder> {
  const cannotOpen = async (error: unknown): Promise<never> => {
    if (codeOf(error) === 'STORE_LOCKED') throw inUse(dataDir);
    throw new StartError(5, `The store in ${dataDir} cannot be opened: ${await explainFolderError(dataDir, error)}`);
  };
  const isKeyFirst = asking.recovery !== undefined || (await needsKeyFirst(dataDir, newIdentity).catch(cannotOpen));
  const openKey = (): Promise<DeviceKey> =>
    parts.openKey(dataDir, openersOf(asking, dataDir, isKeyFirst), asking.recovery).catch((error: unknown) => {
      throw codeOf(error) === 'STORE_LOCKED' ? inUse(dataDir) : error;
    });

  const unlocked = isKeyFirst ? await openKey() : undefined;
  let key = unlocked;
  scope.onStop(async () => key?.close());
  onUnlocked(dataDir);
  const interrupted = await interruptedConversion(dataDir, unlocked?.dataKey).catch(cannotOpen);
  const dataKey = unlocked && (await settleConversion(dataDir, unlocked).catch(cannotOpen));
  scope.files.use(dataKey);

  const store = await parts.openStore(join(dataDir, STORE_DIR), dataKey).catch(cannotOpen);
  let storeOwner: StoreOwner = store;
  scope.onStop(() => storeOwner.close());
  const replaceKey = unlocked && (async () => unlocked.replace(await parts.newIdentity(), 'former'));
  if (newIdentity) await takeNewIdentity(dataDir, store, replaceKey);
  key ??= await openKey();
  return { store, key, interrupted, setStoreOwner: (owner) => void (storeOwner = owner) };
}

export function inUse(dataDir: string): StartError {
  return new StartError(5, `Ringleaf is already running on ${dataDir}. Stop it first, or use another --data-dir.`);
}
