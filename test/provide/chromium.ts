import { existsSync } from 'node:fs';
import { provideProgram } from './apt.ts';

export interface Chromium {
  readonly executablePath: string;
  /** Flags that disable background network traffic and allow running as root. */
  readonly args: readonly string[];
}

/** Chromium reads only the last `--disable-features`, so ours repeats Playwright's list. A test compares the two. */
const DISABLED_BY_PLAYWRIGHT = [
  'AvoidUnnecessaryBeforeUnloadCheckSync',
  'DestroyProfileOnBrowserClose',
  'HttpsUpgrades',
  'HttpsFirstBalancedModeAutoEnable',
  'LensOverlay',
  'MediaRouter',
  'PaintHolding',
  'ThirdPartyStoragePartitioning',
  'AvoidCorsURLLoaderRestartOnRedirect',
  'TcpPortRandomizationWin',
  'OptimizationHints',
  'NetworkTimeServiceQuerying',
  'AimEnabled',
  'PreconnectToSearch',
  'msForceBrowserSignIn',
  'msEdgeUpdateLaunchServicesPreferredVersion',
];

/** The address bar's hidden pages and a spare renderer cost about 1.5 s of CPU time for each browser context. */
const UNUSED_FEATURES = ['WebUIOmniboxPopup', 'WebUIOmniboxAimPopup', 'SpareRendererForSitePerProcess'];

export const DISABLED_FEATURES: readonly string[] = [...DISABLED_BY_PLAYWRIGHT, ...UNUSED_FEATURES];

const ARGS: readonly string[] = [
  '--no-sandbox',
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  `--disable-features=${DISABLED_FEATURES.join()}`,
];

const BROWSERS = ['chromium', 'chromium-browser', 'google-chrome-stable', 'google-chrome'];

/** Set `RINGLEAF_CHROMIUM` to use a specific executable. */
export function provideChromium(): Promise<Chromium> {
  return provide(BROWSERS);
}

/**
 * Prefers Chromium's headless shell, which renders pages with the same engine but builds no browser window around them.
 * That saves about 2 s of CPU time for the first page and 0.7 s for each further one.
 */
export function provideHeadlessChromium(): Promise<Chromium> {
  return provide(['chromium-headless-shell', ...BROWSERS]);
}

async function provide(names: readonly string[]): Promise<Chromium> {
  const configured = process.env['RINGLEAF_CHROMIUM'];
  if (configured !== undefined && !existsSync(configured))
    throw new Error(`RINGLEAF_CHROMIUM names no file: ${configured}`);
  return { executablePath: configured ?? (await provideProgram(names)), args: ARGS };
}
