import { execFile, spawnSync } from 'node:child_process';
import { dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { flipFuses, FuseV1Options, FuseVersion } from '@electron/fuses';
import { build, PROJECT_ROOT } from '../../main/scripts/build.ts';
import { DEPENDS } from '../../main/scripts/deb-files.ts';
import { findElectron } from '../../main/scripts/electron-binary.ts';
import { assertDeclared, Unavailable } from './need.ts';
import { adaptPackedApp, buildForSubstitute } from './substitute/app.ts';
import { provideSubstitute, SUBSTITUTE } from './substitute/download.ts';

const PACK_TIMEOUT_MS = 600_000;

export interface ElectronBinary {
  readonly executablePath: string;
  /** The unpacked Electron, for `ELECTRON_OVERRIDE_DIST_PATH` or electron-builder's `electronDist`. */
  readonly dist: string;
  readonly version: string;
  /** Describes the substitute; `undefined` for the official Electron. */
  readonly substitute: string | undefined;
}

/**
 * The official Electron, which is downloaded on first use. If that fails and the substitute is allowed, the substitute
 * is downloaded once into `.cache`.
 *
 * @throws {Unavailable} if there is no Electron, or if it cannot start.
 */
export async function provideElectron(): Promise<ElectronBinary> {
  assertDeclared('electron');
  const official = await findElectron(PROJECT_ROOT);
  const executablePath = official.found ? official.path : await provideSubstitute();
  return {
    executablePath,
    dist: dirname(executablePath),
    version: readVersion(executablePath),
    substitute: official.found ? undefined : `Electron ${SUBSTITUTE.version} from the npm package ${SUBSTITUTE.spec}`,
  };
}

/**
 * Builds the desktop app for the Electron of `provideElectron`.
 *
 * @returns the folder that contains `dist/main`, `dist/renderer` and `package.json`.
 */
export async function provideDesktopBuild(): Promise<string> {
  const { substitute } = await provideElectron();
  await build({ only: ['main', 'renderer'] });
  return substitute === undefined ? PROJECT_ROOT : await buildForSubstitute();
}

/**
 * Runs `npm run dist:dir` with the Electron of `provideElectron`.
 *
 * @returns the folder of the app, which is as users get it until `prepareForTests`.
 */
export async function packDesktop(outDir: string): Promise<string> {
  const { dist, version } = await provideElectron();
  const args = ['--electron-dist', dist, '--electron-version', version, '--out', outDir];
  await promisify(execFile)(process.execPath, [join(PROJECT_ROOT, 'main/scripts/pack.ts'), ...args], {
    timeout: PACK_TIMEOUT_MS,
  });
  return join(outDir, 'linux-unpacked');
}

/** Lets the tests run a packed app. Playwright needs `--inspect`. */
export async function prepareForTests(appDir: string): Promise<void> {
  await flipFuses(join(appDir, 'ringleaf'), {
    version: FuseVersion.V1,
    [FuseV1Options.EnableNodeCliInspectArguments]: true,
  });
  if ((await provideElectron()).substitute !== undefined) await adaptPackedApp(appDir);
}

/** Asks the program itself, which also shows whether the system has its libraries. */
function readVersion(executablePath: string): string {
  const { status, stdout, stderr, error } = spawnSync(executablePath, ['--print', 'process.versions.electron'], {
    env: { ...process.env, ELECTRON_RUN_AS_NODE: '1' },
    encoding: 'utf8',
  });
  if (status === 0) return stdout.trim();
  throw new Unavailable(`Electron cannot start (${error?.message ?? stderr.trim()})`, 'npm test -- --provide', DEPENDS);
}
