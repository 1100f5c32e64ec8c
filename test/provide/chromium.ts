import { existsSync } from 'node:fs';
import { provideProgram } from './apt.ts';

export interface Chromium {
  readonly executablePath: string;
  /** Flags that disable background network traffic and allow running as root. */
  readonly args: readonly string[];
}

const ARGS: readonly string[] = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];

/** Set `RINGLEAF_CHROMIUM` to use a specific executable. */
export async function provideChromium(): Promise<Chromium> {
  const configured = process.env['RINGLEAF_CHROMIUM'];
  if (configured !== undefined && !existsSync(configured))
    throw new Error(`RINGLEAF_CHROMIUM names no file: ${configured}`);
  const names = ['chromium', 'chromium-browser', 'google-chrome-stable', 'google-chrome'];
  return { executablePath: configured ?? (await provideProgram(names)), args: ARGS };
}
