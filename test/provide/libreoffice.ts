import { provideProgram } from './apt.ts';

/** The path of LibreOffice. It takes 300 MB, so `provideAll` does not install it. */
export function provideLibreOffice(): Promise<string> {
  return provideProgram(['soffice'], ['libreoffice-calc']);
}
