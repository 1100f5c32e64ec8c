import { spawnSync } from 'node:child_process';
import { provideProgram } from './apt.ts';

/** Debian installs the UNO module for this Python only. */
const PYTHON = '/usr/bin/python3';

/** The path of LibreOffice. It takes 300 MB, so `provideAll` does not install it. */
export function provideLibreOffice(): Promise<string> {
  return provideProgram(['soffice'], ['libreoffice-calc', 'python3-uno']);
}

/** The path of a Python that can drive LibreOffice. */
export function provideUno(): string {
  if (spawnSync(PYTHON, ['-c', 'import uno']).status !== 0)
    throw new Error('The Python module uno is missing; install it: apt-get install -y python3-uno');
  return PYTHON;
}
