/**
 * A small file of settings in the data folder. The member starts without a file that is damaged or comes from a later
 * release. That file stays in place until the settings change, and is then archived as `NAME.unreadable-N`.
 */
import { existsSync } from 'node:fs';
import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { type Format, savedFile, savedValueOrUndefined } from '../runtime/saved.ts';
import { archivePath } from './data-dir.ts';
import type { DataFiles } from '../runtime/data-files.ts';

export interface SettingsFile<T> {
  /** The content at startup. `undefined` if the file was missing or unreadable. */
  readonly value: T | undefined;
  /** The paths of this file and its archived predecessors, as far as they are unreadable. */
  unreadable(): readonly string[];
  /** Calls must not overlap. */
  write(value: T): Promise<void>;
}

export async function openSettings<T>(
  files: DataFiles,
  name: string,
  schema: Format<T>['schema'],
  latestVersion = 1,
): Promise<SettingsFile<T>> {
  const path = join(files.dir, name);
  const file = savedFile(files, path, { schema, version: ['version', latestVersion] }, { mode: 0o600 });
  const read = await file.read();
  const archived = (await readdir(files.dir))
    .filter((one) => one.startsWith(`${name}.unreadable-`))
    .map((one) => join(files.dir, one));
  let isUnreadable = 'problem' in read && read.problem !== 'missing';
  return {
    value: savedValueOrUndefined(read),
    unreadable: () => (isUnreadable ? [...archived, path] : archived),
    async write(value) {
      if (isUnreadable && existsSync(path))
        archived.push(await files.inTurn(path, () => archivePath(path, 'unreadable')));
      isUnreadable = false;
      await file.write(value);
    },
  };
}
