import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { posix, win32 } from 'node:path';
import { assertDeclared, lacksPackages, Unavailable } from './need.ts';
import { findProgram, isExecutable } from './programs.ts';

export interface Chromium {
  readonly executablePath: string;
  /** Flags that disable background network traffic. Playwright adds `--no-sandbox` itself. */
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
  'SuppressFullscreenFromUnfocusedView',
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

/** Chromium also reads only the last `--enable-features`. A test compares this list with Playwright's. */
const ENABLED_BY_PLAYWRIGHT = ['CDPScreenshotNewSurface', 'SkipListAccountsWithoutGaiaCookies'];

/**
 * Stops Chromium from painting outside the viewport. It does that on a low-priority thread, and if a resize or a scroll
 * reveals that area while the thread pool is full, the thread yields without waking the others. The page then gets no
 * more animation frames, and every click waits for one. Benchmarks of time or resident memory omit this flag.
 */
export const NO_PREPAINT = `--enable-features=${ENABLED_BY_PLAYWRIGHT.join()},SmallerInterestArea:size_in_pixels/0`;

const ARGS: readonly string[] = [
  '--disable-gpu',
  '--disable-quic',
  '--no-first-run',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
  `--disable-features=${DISABLED_FEATURES.join()}`,
];

/** Chromium comes last, because on Ubuntu it is a snap, which cannot see the tests' temporary files. */
const BROWSERS = [
  'google-chrome-stable',
  'google-chrome',
  'microsoft-edge-stable',
  'microsoft-edge',
  'chromium',
  'chromium-browser',
];
/** The name of both the program and its Debian package. */
const HEADLESS_SHELL = 'chromium-headless-shell';
const DEBIAN_PACKAGES = ['chromium', HEADLESS_SHELL, 'fonts-dejavu-core'];
const OS_RELEASE = '/etc/os-release';

/**
 * Finds Chrome, Chromium or Edge. Set `RINGLEAF_CHROMIUM` to use a specific executable.
 * @throws {Unavailable} if none is installed.
 */
export function provideChromium(): Promise<Chromium> {
  return provide(BROWSERS);
}

/**
 * Prefers Chromium's headless shell, which renders pages with the same engine but builds no browser window around them.
 * That saves about 2 s of CPU time for the first page and 0.7 s for each further one. The flags include `NO_PREPAINT`.
 */
export async function provideHeadlessChromium(): Promise<Chromium> {
  const { executablePath, args } = await provide([HEADLESS_SHELL, ...BROWSERS]);
  return { executablePath, args: [...args, NO_PREPAINT] };
}

/** The packages that would make the tests faster than with this browser, although they run without them. */
export function fasterPackages(executablePath: string, osRelease = readOsRelease()): readonly string[] {
  return executablePath === '/usr/bin/chromium' && isDebian(osRelease) ? [HEADLESS_SHELL] : [];
}

async function provide(names: readonly string[]): Promise<Chromium> {
  assertDeclared('browser');
  const configured = process.env['RINGLEAF_CHROMIUM'];
  if (configured !== undefined && !existsSync(configured))
    throw new Error(`RINGLEAF_CHROMIUM is set to a file that does not exist: ${configured}`);
  const candidates = [
    ...names.flatMap((name) => findProgram(name) ?? []),
    ...installLocations(process.platform, process.env).filter(isExecutable),
  ];
  const executablePath = configured ?? candidates.find(isBrowser);
  if (executablePath === undefined) throw missingBrowser(readOsRelease());
  return { executablePath, args: ARGS };
}

/**
 * Ubuntu's `chromium-browser` may be a stub that only tells you to install the snap. On Windows, `--version` opens a
 * window.
 */
function isBrowser(path: string): boolean {
  return process.platform !== 'linux' || spawnSync(path, ['--version']).status === 0;
}

/** The paths at which the browsers' own installers put them. */
export function installLocations(platform: NodeJS.Platform, env: NodeJS.ProcessEnv): readonly string[] {
  if (platform === 'win32') {
    const roots = ['LOCALAPPDATA', 'PROGRAMFILES', 'PROGRAMFILES(X86)'].flatMap((name) => env[name] ?? []);
    return [
      'Google/Chrome/Application/chrome.exe',
      'Chromium/Application/chrome.exe',
      'Microsoft/Edge/Application/msedge.exe',
    ].flatMap((path) => roots.map((root) => win32.join(root, path)));
  }
  if (platform === 'darwin')
    return ['Google Chrome', 'Chromium', 'Microsoft Edge'].flatMap((name) =>
      ['/', env['HOME'] ?? '/'].map((root) => posix.join(root, `Applications/${name}.app/Contents/MacOS/${name}`)),
    );
  return ['/opt/google/chrome/chrome', '/opt/microsoft/msedge/msedge'];
}

/** Only Debian's packages can be named. Ubuntu and its derivatives have Chromium only as a snap. */
export function missingBrowser(osRelease: string): Unavailable {
  const reason = 'no Chrome, Chromium or Edge was found';
  if (isDebian(osRelease)) return lacksPackages(reason, DEBIAN_PACKAGES);
  return new Unavailable(reason, 'install one of them, or set RINGLEAF_CHROMIUM to its path');
}

function isDebian(osRelease: string): boolean {
  const isLike = (name: string): boolean => new RegExp(`^ID(_LIKE)?=.*\\b${name}\\b`, 'm').test(osRelease);
  return isLike('debian') && !isLike('ubuntu');
}

function readOsRelease(): string {
  return existsSync(OS_RELEASE) ? readFileSync(OS_RELEASE, 'utf8') : '';
}
