/**
 * Installs `node_modules/.bin/node` if the installed Node cannot run the sources, and removes it otherwise. It comes
 * from conda-forge if micromamba can provide it, or else from the npm packages in `build/node`. This is plain
 * JavaScript, so that an old Node can parse it.
 *
 * It runs as `preprepare`, not as a first command of `prepare`, whose shell would remember where it had found `node`.
 */
import { spawnSync } from 'node:child_process';
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { delimiter, dirname, join, relative } from 'node:path';
import { fileURLToPath } from 'node:url';
import { CONDA_SPEC, FALLBACK_NODE, REQUIREMENT, runsSources } from '../base/device/checkout-node.js';

const IS_WINDOWS = process.platform === 'win32';
const BIN = dirname(FALLBACK_NODE);
const MANIFESTS = fileURLToPath(new URL('../../build/node', import.meta.url));
/** `npm install` leaves folders alone whose name starts with a dot. */
const FOLDER = join(BIN, '../.node');
const LOCK = 'package-lock.json';
const MICROMAMBA_TIMEOUT_MS = 300_000;

/** The outer npm exports its options. Those for registry, proxy and cache must apply, and these must not. */
const NPM_CI = [
  'npm ci --loglevel=error --no-audit --no-fund --ignore-scripts --include=optional --package-lock',
  `--no-global --location=project --no-dry-run --no-force --os=${process.platform} --cpu=${process.arch}`,
].join(' ');

mkdirSync(BIN, { recursive: true });
if (isUsable('node')) remove();
else if (!isCurrent()) install();

/** Starts a Node as a script would if there were no fallback, and tests whether it can run the sources. */
function isUsable(node) {
  const isOther = (folder) => !existsSync(folder) || realpathSync(folder) !== realpathSync(BIN);
  const PATH = (process.env.PATH ?? '').split(delimiter).filter(isOther).join(delimiter);
  const facts = 'JSON.stringify({ versions: process.versions, features: process.features })';
  const { status, stdout } = spawnSync(node, ['-p', facts], { env: { ...process.env, PATH }, encoding: 'utf8' });
  return status === 0 && runsSources(JSON.parse(stdout));
}

function isCurrent() {
  if (!existsSync(FALLBACK_NODE) || !existsSync(join(FOLDER, LOCK))) return false;
  return readFileSync(join(FOLDER, LOCK)).equals(readFileSync(join(MANIFESTS, LOCK)));
}

function remove() {
  // The fallback may be running this script. Windows can rename a running program, but not delete it.
  if (IS_WINDOWS && existsSync(FALLBACK_NODE)) renameSync(FALLBACK_NODE, join(BIN, '../.node.old'));
  rmSync(join(BIN, 'node'), { force: true });
  rmSync(FOLDER, { recursive: true, force: true });
}

function install() {
  console.error(`The scripts need ${REQUIREMENT}. Installing a copy into node_modules.`);
  for (const download of [downloadFromCondaForge, downloadFromNpm]) {
    remove();
    mkdirSync(FOLDER);
    for (const file of ['package.json', LOCK]) copyFileSync(join(MANIFESTS, file), join(FOLDER, file));
    const node = download();
    if (node === undefined) continue;
    link(node);
    // On Windows the program has moved, perhaps away from its libraries.
    if (isUsable(FALLBACK_NODE)) return;
  }
  remove();
  console.error(`npm has no Node build that runs on this system. Install ${REQUIREMENT} from https://nodejs.org.`);
  process.exit(1);
}

function downloadFromCondaForge() {
  const prefix = join(FOLDER, 'conda');
  const channel = ['--override-channels', '--channel', 'conda-forge'];
  const { status, error } = spawnSync(
    'micromamba',
    ['create', '--prefix', prefix, '--yes', '--quiet', ...channel, CONDA_SPEC],
    { stdio: ['ignore', 'ignore', 'inherit'], timeout: MICROMAMBA_TIMEOUT_MS, killSignal: 'SIGKILL' },
  );
  const node = join(prefix, IS_WINDOWS ? 'node.exe' : 'bin/node');
  if (status === 0 && isUsable(node)) return node;
  if (error?.code !== 'ENOENT') console.error('micromamba could not install Node from conda-forge. Trying npm.');
  return undefined;
}

function downloadFromNpm() {
  spawnSync(NPM_CI, { cwd: FOLDER, shell: true, stdio: ['ignore', 'ignore', 'inherit'] });
  // npm skips an optional package that it cannot download, and still succeeds.
  const { optionalDependencies } = JSON.parse(readFileSync(join(FOLDER, 'package.json'), 'utf8'));
  return Object.keys(optionalDependencies)
    .map((name) => join(FOLDER, 'node_modules', name, IS_WINDOWS ? 'bin/node.exe' : 'bin/node'))
    .find(isUsable);
}

function link(node) {
  if (IS_WINDOWS) {
    // Symbolic links need a privilege. `npx node` looks for a file without an extension.
    writeFileSync(join(BIN, 'node'), '#!/bin/sh\nexec "$0.exe" "$@"\n');
    renameSync(node, FALLBACK_NODE);
  } else symlinkSync(relative(BIN, node), FALLBACK_NODE);
}
