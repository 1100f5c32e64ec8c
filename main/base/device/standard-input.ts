import { createReadStream } from 'node:fs';
import { Socket } from 'node:net';
import type { Readable } from 'node:stream';
import { isatty, ReadStream } from 'node:tty';
import { codeOf } from '../disk/local-file.ts';

let reopened: NodeJS.ReadStream | undefined;

/**
 * Use this instead of `process.stdin`. On Windows, Electron replaces that property with an empty stream that has no
 * descriptor, and makes it unchangeable. As in Node, the terminal methods exist only if `isTTY` is true.
 */
export function standardInput(): NodeJS.ReadStream {
  return Reflect.has(process.stdin, 'fd') ? process.stdin : (reopened ??= openDescriptor(0) as NodeJS.ReadStream);
}

function openDescriptor(fd: number): Readable {
  if (isatty(fd)) return new ReadStream(fd);
  try {
    // Reading a pipe as a file would block a thread, and with it the exit.
    return new Socket({ fd, readable: true, writable: false });
  } catch (error) {
    if (codeOf(error) !== 'ERR_INVALID_FD_TYPE') throw error;
    return createReadStream('', { fd });
  }
}
