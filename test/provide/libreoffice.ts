import { spawnSync } from 'node:child_process';
import { lacksPackages } from './need.ts';
import { requireProgram } from './programs.ts';

/** Debian installs the UNO module for this Python only. */
const PYTHON = '/usr/bin/python3';

/** The path of LibreOffice. */
export function provideLibreOffice(): string {
  return requireProgram('soffice', ['libreoffice-calc', 'python3-uno']);
}

/** The path of a Python that can drive LibreOffice. */
export function provideUno(): string {
  if (spawnSync(PYTHON, ['-c', 'import uno']).status !== 0)
    throw lacksPackages('The Python module uno is missing', ['python3-uno']);
  return PYTHON;
}
