/** The names in `localStorage` that encryption treats specially. */

export type ItemStorage = Pick<Storage, 'length' | 'key' | 'getItem' | 'setItem' | 'removeItem'>;

export const ENCRYPTED_PREFIX = 'ringleaf.encrypted:';
/** These items stay plain. They hold no content, and are shared by all teams or read before the key arrives. */
export const PREFERENCES =
  /^ringleaf\.(?:wide|side-panel|notes-as|list-order|label-format|newcomer|first-sync-skipped)(?:@|$)/;
/** The plain item lists the pages of all unencrypted teams. */
export const RECENT_ITEM = 'ringleaf.recent';
export const UPLOADS_ITEM = 'ringleaf.uploads';

export function namesIn(storage: ItemStorage): readonly string[] {
  return Array.from({ length: storage.length }, (_, index) => storage.key(index) ?? '');
}
