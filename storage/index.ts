/** The public API of `storage/`. */
export { openStore, type StoreOptions } from './classic-level-store.ts';
export { PARTS_DIR } from './parts/part-files.ts';
export { NOTE_FILE } from './recovery/archive.ts';
export { readIntoBuffer, readTableFile, type ReadAt } from './tables/read-table.ts';
export { isPlainStore, keyCheckOf, mayNeedKey } from './key-check.ts';
export { takeLock } from './base/folder-lock.ts';
export { bytesToConvert, convertStore } from './convert-store.ts';
