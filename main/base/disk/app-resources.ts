/**
 * Reads the files that ship with Ringleaf, which may be inside `app.asar`. Only this module keeps Electron's `fs` in
 * the bundle (see `main/scripts/original-fs.ts`). Never pass it a user's path.
 */
export { readFileSync as readResourceSync } from 'node:fs';
export { readdir as listResources, readFile as readResource } from 'node:fs/promises';
