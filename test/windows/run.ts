/**
 * Runs a team of a Windows and a Linux member, and the tests of `portable.ts` with Node for Windows under Wine.
 * Arguments limit the run to folders or files.
 *
 *     npm run test:windows [-- test/unit/storage]
 */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { globSync, mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { withLock } from '../../main/scripts/build-lock.ts';
import { build } from '../../main/scripts/build.ts';
import { removeDir, temporaryDir } from '../cluster/harness/member-harness.ts';
import { requireProgram } from '../provide/programs.ts';
import { provideNamespaces } from '../provide/namespaces.ts';
import { provideWine, WINE } from '../provide/wine.ts';
import { CACHE, ROOT } from '../runner/project.ts';
import { WINDOWS_NODE } from './wine.ts';

const TEAM_TEST = 'test/windows/team.test.ts';
const PREFIX = join(CACHE, 'wine-prefix');
const SERVERS_MAX = 10;
/** Wine's server opens the sockets, so it runs in the network namespace too. It ends with the process namespace. */
const NAMESPACES = ['--net', '--pid', '--mount-proc', '--kill-child'];
/** The first process of the namespace must reap orphans, which a waiting shell does. */
const INIT = ['sh', '-c', '"$@"; exit $?', 'sh'];

const { values, positionals } = parseArgs({ allowPositionals: true, options: { inside: { type: 'boolean' } } });

async function enterNamespaces(): Promise<boolean> {
  await provideWine();
  await provideNamespaces();
  const unshare = requireProgram('unshare', ['util-linux']);
  const scratch = await temporaryDir();
  // The environment is copied before the build sets `NODE_ENV`.
  const env = {
    ...process.env,
    // Debian's build of the server crashes if this is set.
    TMPDIR: undefined,
    TEST_OUTPUT_DIR: scratch,
    LC_ALL: 'C.UTF-8',
    WINEPREFIX: PREFIX,
    WINESERVER: WINE.server,
    WINEDEBUG: '-all',
    // Without these, Wine offers to download Mono and Gecko, and adds entries to the desktop's menu.
    WINEDLLOVERRIDES: 'mscoree,mshtml,winemenubuilder.exe=',
  };
  try {
    await build();
    mkdirSync(env.WINEPREFIX, { recursive: true });
    const self = [process.execPath, import.meta.filename, '--inside', ...positionals];
    return await withLock(`${env.WINEPREFIX}.lock`, () => succeeds([unshare, ...NAMESPACES, ...INIT, ...self], env));
  } finally {
    await removeDir(scratch);
  }
}

async function runInside(): Promise<boolean> {
  execFileSync('ip', ['link', 'set', 'lo', 'up']);
  await withServer(mountTemporaryFolder);
  const isWhole = positionals.length === 0;
  const portable = positionals.filter((name) => name !== TEAM_TEST);
  const isTeamOk = isWhole || positionals.includes(TEAM_TEST) ? (await withServer(runTeam)) === true : true;
  const isPortableOk = isWhole || portable.length > 0 ? await runPortable(portable) : true;
  if (!isTeamOk) console.log(`✖ ${TEAM_TEST}`);
  return isTeamOk && isPortableOk;
}

/**
 * Wine reports inode numbers as file ids. NTFS does not give a deleted file's id to the next file, and neither does
 * tmpfs, but ext4 does. The mount ends with the namespace.
 */
async function mountTemporaryFolder(): Promise<boolean> {
  const folders = globSync(join(PREFIX, 'drive_c/users/*/{,AppData/Local/}Temp'));
  if (folders.length === 0) throw new Error(`Wine made no temporary folder in ${PREFIX}`);
  for (const folder of folders) execFileSync('mount', ['-t', 'tmpfs', 'tmpfs', folder]);
  return true;
}

/** Wine's server can crash on a busy machine. A new server continues with the files that have no result. */
async function runPortable(names: readonly string[]): Promise<boolean> {
  const journal = join(process.env['TEST_OUTPUT_DIR'] ?? '', 'results.jsonl');
  const command = [...WINDOWS_NODE, 'test/windows/portable.ts', '--journal', journal, ...names];
  for (let servers = 0; servers < SERVERS_MAX; servers += 1) {
    const outcome = await withServer(() => succeeds(command));
    if (outcome !== 'crashed') return outcome;
  }
  throw new Error(`Wine's server crashed ${SERVERS_MAX} times`);
}

async function withServer(work: () => Promise<boolean>): Promise<boolean | 'crashed'> {
  execFileSync(WINE.server, ['--persistent'], { stdio: 'inherit' });
  execFileSync(WINE.loader, ['wineboot'], { stdio: 'ignore' });
  // `--wait` and `--kill` concern only the server of `WINEPREFIX`. `--kill` fails if that server is gone.
  const ended = succeeds([WINE.server, '--wait']);
  const isOk = await Promise.race([work(), ended.then(() => false)]);
  const wasRunning = await succeeds([WINE.server, '--kill']);
  await ended;
  if (!wasRunning) console.log("Wine's server crashed");
  return wasRunning ? isOk : 'crashed';
}

function runTeam(): Promise<boolean> {
  const env = { ...process.env, TEST_LAUNCHER: join(ROOT, 'dist/main/cli.js') };
  return succeeds([process.execPath, '--test-reporter=spec', '--test-force-exit', TEAM_TEST], env);
}

async function succeeds([program = '', ...args]: readonly string[], env = process.env): Promise<boolean> {
  const child = spawn(program, args, { env, stdio: ['ignore', 'pipe', 'inherit'] });
  child.stdout.pipe(process.stdout);
  await once(child, 'close');
  return child.exitCode === 0;
}

try {
  process.chdir(ROOT);
  process.exitCode = (await (values.inside ? runInside() : enterNamespaces())) ? 0 : 1;
} catch (error) {
  console.error(error instanceof Error ? error.message : error);
  process.exitCode = 1;
}
// The clients of a crashed server hang, and would keep this process alive. They end with the namespace.
process.stdout.write('', () => process.exit());
