/** Keeps this feature out of the window's first script. */
import type { App } from '../../context/app.svelte.ts';
import type * as InLists from './in-lists.ts';

let loaded = $state.raw<typeof InLists>();

/** Returns `undefined` until `loadLocal` has finished, and always on phones, which have no copies. */
export function localParts(): typeof InLists | undefined {
  return loaded;
}

/** After a failure, the next call retries. */
export async function loadLocal(app: App): Promise<void> {
  const parts = await import('./in-lists.ts').catch(() => undefined);
  // Menus need the kept places before they open.
  parts?.localFilesOf(app);
  loaded = parts;
}
