/** Detects open files on Windows, which renames a file under a program that shares it for deletion, as Node does. */
import { closeSync, constants, openSync } from 'node:fs';
import { codeOf } from '../../../base/disk/local-file.ts';

/** The flag of libuv that shares a file with nobody. Node has no constant for it. */
const UV_FS_O_EXLOCK = 0x10000000;

/**
 * Whether any process has the file open, even for reading. The probe is synchronous, because no other program can open
 * the file meanwhile. Any error but a sharing violation is left to the change that follows.
 */
export function isOpenOnWindows(path: string): boolean {
  try {
    closeSync(openSync(path, constants.O_RDONLY | UV_FS_O_EXLOCK));
    return false;
  } catch (error) {
    return codeOf(error) === 'EBUSY';
  }
}
