/**
 * Packs the desktop app for this system with electron-builder.
 *
 *     npm run dist:dir          the app as a folder; works offline once Electron is downloaded
 *     npm run dist              the folder and a Debian package (`--deb`)
 *     npm run dist:installers   .deb and AppImage, NSIS .exe, or .dmg (`--installers`); downloads packaging tools
 *
 * Further options: `--electron-dist DIR`, `--electron-version V`, `--out DIR`.
 */
import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { build as runBuilder, DIR_TARGET, Platform } from 'electron-builder';
import { build, PROJECT_ROOT } from './build.ts';
import { makeDeb } from './deb.ts';
import { findElectron } from './electron-binary.ts';
import { completeMacApp, completeWindowsApp } from './platform-files.ts';
import { messageOf } from '../shared/message-of.ts';

export interface PackOptions {
  /** The folder of an unpacked Electron to use instead of the one in `node_modules`. */
  readonly electronDist?: string | undefined;
  /** Defaults to the `version` file in the Electron folder. */
  readonly electronVersion?: string | undefined;
  /** The output folder. Defaults to `release`. */
  readonly outDir?: string | undefined;
  /** Also builds the targets in electron-builder.yml. */
  readonly installers?: boolean;
}

/** @returns the folder of the packed app. @throws if there is no Electron to pack. */
export async function packApp(options: PackOptions = {}): Promise<string> {
  const electron = await resolveElectronFolder(options);
  await build();
  let packed = '';
  await runBuilder({
    projectDir: PROJECT_ROOT,
    targets: Platform.current().createTarget(options.installers ? null : DIR_TARGET),
    publish: 'never',
    // Overrides electron-builder.yml.
    config: {
      electronDist: electron.dist,
      electronVersion: electron.version,
      ...(options.outDir === undefined ? {} : { directories: { output: resolve(options.outDir) } }),
      afterPack: ({ appOutDir, packager }) => {
        packed = appOutDir;
        if (process.platform === 'win32') completeWindowsApp(appOutDir);
        if (process.platform === 'darwin')
          completeMacApp(join(appOutDir, 'Ringleaf.app'), electron.dist, packager.appInfo.id);
      },
    },
  });
  return packed;
}

interface ElectronFolder {
  readonly dist: string;
  readonly version: string;
}

async function resolveElectronFolder(options: PackOptions): Promise<ElectronFolder> {
  const requested = options.electronDist ?? process.env['ELECTRON_DIST'];
  const dist = resolve(requested ?? (await officialDist()));
  const versionFile = join(dist, 'version');
  const version = options.electronVersion ?? (existsSync(versionFile) ? readFileSync(versionFile, 'utf8').trim() : '');
  if (version === '') throw new Error(`${dist} does not tell its version: say --electron-version`);
  return { dist, version: version.replace(/^v/, '') };
}

async function officialDist(): Promise<string> {
  const found = await findElectron(PROJECT_ROOT);
  if (!found.found) throw new Error(`${found.why}; or name the folder of an unpacked Electron: --electron-dist DIR`);
  return process.env['ELECTRON_OVERRIDE_DIST_PATH'] ?? join(PROJECT_ROOT, 'node_modules/electron/dist');
}

async function main(): Promise<void> {
  const { values } = parseArgs({
    options: {
      'electron-dist': { type: 'string' },
      'electron-version': { type: 'string' },
      out: { type: 'string' },
      deb: { type: 'boolean', default: false },
      installers: { type: 'boolean', default: false },
    },
  });
  // CI passes a missing secret as an empty string, which electron-builder would treat as the path of a certificate.
  for (const name of ['CSC_LINK', 'WIN_CSC_LINK']) if (process.env[name] === '') delete process.env[name];
  const packed = await packApp({
    electronDist: values['electron-dist'],
    electronVersion: values['electron-version'],
    outDir: values.out,
    installers: values.installers,
  });
  console.log(packed);
  if (values.deb || (values.installers && process.platform === 'linux'))
    console.log(await makeDeb({ appDir: packed, outDir: dirname(packed), compressed: true }));
}

if (import.meta.main) {
  await main().catch((error: unknown) => {
    console.error(messageOf(error));
    process.exitCode = 1;
  });
}
