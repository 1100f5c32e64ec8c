/** Names what a test can need besides Node. A test declares it in a `@needs` comment: see CONTRIBUTING.md. */
import { findProgram, installAdvice } from './programs.ts';

export const NEEDS = [
  'browser',
  'electron',
  'namespaces',
  'history',
  'curl',
  'git',
  'dpkg',
  'nginx',
  'libreoffice',
  'sqlite',
  'lsof',
  'logind',
  'session',
  'shells',
  'root',
] as const;
export type Need = (typeof NEEDS)[number];

/** The runner sets this variable to the declared needs of the tests in a process. */
export const DECLARED_NEEDS = 'TEST_NEEDS';

/** Explains why this machine does not meet a need. */
export class Unavailable extends Error {
  readonly reason: string;
  /** The command or step that meets the need; `undefined` if there is none on this system. */
  readonly remedy: string | undefined;
  /** The Debian packages that `--provide` installs. */
  readonly packages: readonly string[];

  constructor(reason: string, remedy?: string, packages: readonly string[] = []) {
    super(remedy === undefined ? reason : `${reason}. To provide it: ${remedy}`);
    this.reason = reason;
    this.remedy = remedy;
    this.packages = packages;
  }
}

export function lacksPackages(reason: string, packages: readonly string[]): Unavailable {
  return new Unavailable(reason, installAdvice(packages), packages);
}

/** @throws {Unavailable} if one of these programs is missing. Their Debian packages have the same names. */
export function checkPrograms(...names: readonly string[]): void {
  const missing = names.filter((name) => findProgram(name) === undefined);
  if (missing.length > 0) throw lacksPackages(`${missing.join(' and ')} cannot be found`, missing);
}

/** Fails a test that uses an undeclared need, because the runner could not leave it out on another machine. */
export function assertDeclared(need: Need): void {
  if (process.env[DECLARED_NEEDS]?.split(',').includes(need) === false)
    throw new Error(`This test lacks the comment "// @needs ${need}".`);
}
