/** Finds Debian's LibreOffice Calc and Writer, the Python that drives them, and the program that draws printouts. */
import { spawnSync } from 'node:child_process';
import { existsSync, realpathSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { assertDeclared, lacksPackages, Unavailable } from './need.ts';
import { findProgram } from './programs.ts';

type Programs = Readonly<Record<'soffice' | 'python' | 'pdftoppm' | 'pdftotext', string>>;

/** Debian installs the UNO module for this Python only. */
const PYTHON = '/usr/bin/python3';
const PACKAGES = ['libreoffice-calc', 'libreoffice-writer', 'python3-uno', 'poppler-utils'];

/** @throws {Unavailable} */
export function findLibreOffice(): Programs {
  if (process.platform !== 'linux') throw new Unavailable('these tests run LibreOffice on Linux');
  const missing = (name: string): never => {
    throw lacksPackages(`${name} cannot be found`, PACKAGES);
  };
  const find = (name: string): string => findProgram(name) ?? missing(name);
  const soffice = find('soffice');
  if (!existsSync(join(dirname(realpathSync(soffice)), 'scalc'))) missing('LibreOffice Calc');
  if (!existsSync(join(dirname(realpathSync(soffice)), 'swriter'))) missing('LibreOffice Writer');
  if (spawnSync(PYTHON, ['-c', 'import uno']).status !== 0) missing('the Python module uno');
  return { soffice, python: PYTHON, pdftoppm: find('pdftoppm'), pdftotext: find('pdftotext') };
}

export function provideLibreOffice(): Programs {
  assertDeclared('libreoffice');
  return findLibreOffice();
}
