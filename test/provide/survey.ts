/** Finds out which needs of the tests this machine meets. */
import { installPackages } from './apt.ts';
import { fasterPackages, provideHeadlessChromium } from './chromium.ts';
import { checkPrivateBus } from './dbus.ts';
import { provideElectron } from './electron.ts';
import { findLibreOffice } from './libreoffice.ts';
import { checkNamespaces } from './namespaces.ts';
import { checkPrograms, type Need, Unavailable } from './need.ts';
import { findNginx } from './nginx.ts';
import { isRoot } from './programs.ts';
import { checkHistory } from './release.ts';
import { checkDesktopSession } from './session.ts';
import { findXvfb } from './xvfb.ts';

export interface Survey {
  readonly unmet: ReadonlyMap<Need, Unavailable>;
  /** Names the Electron if it is not the official one. */
  readonly substitute: string | undefined;
  /** Missing Debian packages that only make the tests faster. */
  readonly recommended: readonly string[];
}

/** @param mayInstall Installs missing Debian packages. Otherwise the system is left unchanged. */
export function surveyNeeds(needs: Iterable<Need>, mayInstall: boolean): Promise<Survey> {
  const check = (): Promise<Survey> => checkNeeds(needs);
  return mayInstall ? installMissing(check, installPackages) : check();
}

/**
 * Installs until `check` names no further package. A check stops at the first thing that is missing, so each
 * installation can reveal another. No package is installed twice, which bounds the loop.
 */
export async function installMissing(
  check: () => Promise<Survey>,
  install: (packages: readonly string[]) => void,
): Promise<Survey> {
  const installed: string[] = [];
  for (;;) {
    const survey = await check();
    const required = [...survey.unmet.values()].flatMap((unavailable) => unavailable.packages);
    const packages = [...new Set([...required, ...survey.recommended])].filter((name) => !installed.includes(name));
    if (packages.length === 0) return survey;
    install(packages);
    installed.push(...packages);
  }
}

async function checkNeeds(needs: Iterable<Need>): Promise<Survey> {
  let substitute: string | undefined;
  let recommended: readonly string[] = [];
  const checks: Record<Need, () => unknown> = {
    browser: async () => {
      const { executablePath } = await provideHeadlessChromium();
      if (process.env['RINGLEAF_CHROMIUM'] === undefined) recommended = fasterPackages(executablePath);
    },
    electron: async () => {
      findXvfb();
      ({ substitute } = await provideElectron());
    },
    namespaces: checkNamespaces,
    history: checkHistory,
    curl: checkCurl,
    git: () => checkPrograms('git'),
    dpkg: () => checkPrograms('dpkg'),
    nginx: findNginx,
    libreoffice: findLibreOffice,
    sqlite: () => checkPrograms('sqlite3'),
    lsof: () => checkPrograms('lsof'),
    logind: checkPrivateBus,
    session: checkDesktopSession,
    shells: checkShells,
    root: checkRoot,
  };
  const unmet = new Map<Need, Unavailable>();
  for (const need of needs) {
    try {
      await checks[need]();
    } catch (error) {
      if (!(error instanceof Unavailable)) throw error;
      unmet.set(need, error);
    }
  }
  return { unmet, substitute, recommended };
}

function checkCurl(): void {
  if (process.platform === 'win32') throw new Unavailable('these tests run commands for a POSIX shell');
  checkPrograms('bash', 'curl');
}

function checkShells(): void {
  if (process.platform === 'win32') throw new Unavailable('these tests run bash, zsh and fish on a POSIX system');
  checkPrograms('bash', 'zsh', 'fish');
}

function checkRoot(): void {
  if (!isRoot()) throw new Unavailable('these tests switch to another user', 'run as root');
}
