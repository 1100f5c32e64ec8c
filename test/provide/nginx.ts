/** Finds nginx, for the tests behind a proxy. */
import { assertDeclared, lacksPackages, Unavailable } from './need.ts';
import { findProgram } from './programs.ts';

/** @throws {Unavailable} */
export function findNginx(): string {
  if (process.platform === 'win32') throw new Unavailable('these tests run nginx on a POSIX system');
  // Debian leaves this folder out of a user's PATH.
  const found = findProgram('nginx') ?? findProgram('nginx', '/usr/sbin');
  if (found === undefined) throw lacksPackages('nginx cannot be found', ['nginx']);
  return found;
}

export function nginxProgram(): string {
  assertDeclared('nginx');
  return findNginx();
}
