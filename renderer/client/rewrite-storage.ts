/** The page's side of `main/desktop/storage-eraser.ts`. */
import type { DesktopRequest } from '../../main/contract/device/desktop.ts';
import { COMPLETE_ITEM } from '../../main/shared/storage-complete.ts';
import { askDesktop } from '../ui/platform/ask-desktop.ts';
import { namesIn, type ItemStorage } from './storage-items.ts';

/**
 * Has the desktop app erase the storage's files, and writes the items back. Returns false if nothing was erased, as in a
 * browser.
 * @param redirect Receives the storage to use: a copy in memory, and afterwards `raw`.
 */
export async function rewriteStorage(raw: ItemStorage, redirect: (storage: ItemStorage) => void): Promise<boolean> {
  if (globalThis.window?.ringleaf?.desktop !== true) return false;
  try {
    raw.setItem(COMPLETE_ITEM, '');
  } catch {
    return false;
  }
  const items = new Map(namesIn(raw).map((name) => [name, raw.getItem(name) ?? '']));
  items.delete(COMPLETE_ITEM);
  redirect({
    get length() {
      return items.size;
    },
    key: (index) => [...items.keys()][index] ?? null,
    getItem: (name) => items.get(name) ?? null,
    setItem(name, value) {
      raw.setItem(name, value);
      items.set(name, value);
      askDesktop({ type: 'storage-change', name, value });
    },
    removeItem(name) {
      raw.removeItem(name);
      items.delete(name);
      askDesktop({ type: 'storage-change', name, value: null });
    },
  });
  const isErased = await erase({ type: 'erase-storage', items: [...items] });
  redirect(raw);
  if (!isErased) return false;
  for (const [name, value] of items.set(COMPLETE_ITEM, '')) {
    // Chromium skips a write that equals the page's cache, and the cache may not have been cleared yet.
    raw.removeItem(name);
    raw.setItem(name, value);
  }
  return true;
}

function erase(request: DesktopRequest): Promise<boolean> {
  return new Promise((resolve) => {
    const onMessage = ({ source, data }: MessageEvent<{ type?: unknown; detail?: unknown } | null>): void => {
      if (source !== window || data?.type !== 'ringleaf-desktop-erased') return;
      window.removeEventListener('message', onMessage);
      resolve(data.detail === true);
    };
    window.addEventListener('message', onMessage);
    askDesktop(request);
  });
}
