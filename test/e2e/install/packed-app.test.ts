// @tier full: installing, packaging or developer commands
// @needs electron
/** Tests the app as packaged by electron-builder: its contents, fuses and first run. */
import assert from 'node:assert/strict';
import { execFile, spawn } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import {
  copyFileSync,
  existsSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
} from 'node:fs';
import { readFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { after, before, describe, test } from 'node:test';
import { promisify } from 'node:util';
import { listPackage } from '@electron/asar';
import { FuseV1Options, getCurrentFuseWire } from '@electron/fuses';
import { PROJECT_ROOT } from '../../../main/scripts/build.ts';
import { makeDeb } from '../../../main/scripts/deb.ts';
import { ask, startMember } from '../../cluster/harness/member-harness.ts';
import { packDesktop, prepareForTests } from '../../provide/index.ts';
import { PATIENCE_MS } from '../../patience.ts';
import { teamMenu } from '../harness/browser.ts';
import { type DesktopUnderTest, withDesktop } from '../desktop/electron-harness.ts';
import { checkJoinAndShutdown } from '../desktop/shutdown-steps.ts';
import { zipWith } from '../../unit/main/exchange/file-text/documents.ts';
import { hostilePdf } from '../harness/hostile-pdf.ts';
import { soon } from '../harness/polling.ts';
import { screenshot, writeNote } from '../harness/story.ts';

const run = promisify(execFile);
const FILE_BYTES = 24 * 1024 * 1024;
const WAIT_MS = PATIENCE_MS;
/** Each fuse is stored as one ASCII digit in the executable. */
const DISABLE = 0x30;
const ENABLE = 0x31;

/** classic-level with its runtime dependencies, SQLite and libsodium. Everything else is bundled into `dist/main`. */
const PACKAGES = [
  'abstract-level',
  'classic-level',
  'level-supports',
  'level-transcoder',
  'maybe-combine-errors',
  'module-error',
  'node-gyp-build',
  'node-sqlite3-wasm',
  'sodium-native',
];
const PREBUILD = '/node_modules/classic-level/prebuilds/linux-x64/classic-level.node';
const CIPHER = '/node_modules/sodium-native/prebuilds/linux-x64/sodium-native.node';

describe('the packed app', { concurrency: false }, () => {
  let outDir: string;
  let appDir: string;
  /** As users get them. */
  let files: readonly string[];
  let fuses: Awaited<ReturnType<typeof getCurrentFuseWire>>;

  before(async () => {
    outDir = mkdtempSync(join(tmpdir(), 'ringleaf-packed-'));
    appDir = await packDesktop(outDir);
    files = listPackage(join(appDir, 'resources/app.asar'), { isPack: false });
    fuses = await getCurrentFuseWire(join(appDir, 'ringleaf'));
    await prepareForTests(appDir);
    await makeDeb({ appDir, outDir, compressed: false });
  });
  after(() => rmSync(outDir, { recursive: true, force: true }));

  test('contains only the runtime files for this platform', () => {
    const outside = files.filter((file) => !file.startsWith('/node_modules'));
    const known =
      /^\/dist(\/(main|renderer))?$|^\/dist\/main\/tray(\/\w+(@2x)?\.png)?$|^\/dist\/renderer\/(assets|index\.html)$|^\/dist\/renderer\/assets\/[\w.-]+\.\w+$|^\/dist\/renderer\/help(\/[\w-]+\.json)?$|^\/dist\/renderer\/pdf(\/(cmaps|fonts))?(\/[\w-]+(\.(js|bcmap|pfb))?)?$|^\/dist\/main\/[\w-]+\.c?js$|^\/package\.json$/;
    assert.deepEqual(
      outside.filter((file) => !known.test(file)),
      [],
    );
    for (const file of [
      'index.js',
      'member.js',
      'preload.cjs',
      'cli.js',
      'search-worker.js',
      'tray/fine.png',
      'tray/problem@2x.png',
    ])
      assert.ok(files.includes(`/dist/main/${file}`), file);

    assert.deepEqual(
      files
        .filter((file) => /^\/node_modules\/[^/]+$/.test(file))
        .map((file) => file.slice(14))
        .sort(),
      PACKAGES,
    );
    assert.deepEqual(
      files.filter((file) => file.endsWith('.node')),
      [PREBUILD, CIPHER],
    );
    assert.deepEqual(
      files.filter((file) => /\.(ts|map|cc|h|gyp|md|svelte)$|\/test\//.test(file) && !file.endsWith('/LICENSE.md')),
      [],
    );
    assert.ok(existsSync(join(appDir, 'resources/app.asar.unpacked', PREBUILD)));
    assert.equal(files.includes('/dist/main/polyfill.cjs'), false);
  });

  test('ships the licences of everything in it', () => {
    for (const file of ['LICENSE.electron.txt', 'LICENSES.chromium.html', 'LICENSE.ringleaf.txt'])
      assert.ok(existsSync(join(appDir, file)), file);
    const main = readFileSync(join(appDir, 'THIRD-PARTY.txt'), 'utf8');
    for (const name of ['libp2p', '@libp2p/noise', 'pino', 'ws', 'valibot', 'prom-client'])
      assert.match(main, new RegExp(`^${name} \\d`, 'm'), name);
    const window = readFileSync(join(appDir, 'THIRD-PARTY-window.txt'), 'utf8');
    for (const name of ['svelte', 'bits-ui', '@codemirror/view', '@lucide/svelte', 'virtua'])
      assert.match(window, new RegExp(`^${name} \\d`, 'm'), name);
    for (const name of ['classic-level', 'abstract-level', 'node-sqlite3-wasm', 'sodium-native']) {
      assert.ok(
        files.some((file) => file.startsWith(`/node_modules/${name}/LICENSE`)),
        name,
      );
    }
  });

  test('has hardened fuses', () => {
    const wanted = {
      [FuseV1Options.RunAsNode]: DISABLE,
      [FuseV1Options.EnableNodeOptionsEnvironmentVariable]: DISABLE,
      [FuseV1Options.EnableNodeCliInspectArguments]: DISABLE,
      [FuseV1Options.EnableEmbeddedAsarIntegrityValidation]: ENABLE,
      [FuseV1Options.OnlyLoadAppFromAsar]: ENABLE,
      [FuseV1Options.LoadBrowserProcessSpecificV8Snapshot]: DISABLE,
      [FuseV1Options.GrantFileProtocolExtraPrivileges]: DISABLE,
    };
    for (const [fuse, state] of Object.entries(wanted)) {
      assert.equal(Number(fuses[Number(fuse) as FuseV1Options]), state, FuseV1Options[Number(fuse)]);
    }
  });

  test('creates a team, copies an invite and quits without leftover processes', async () => {
    await withDesktop({ executablePath: join(appDir, 'ringleaf') }, async (desktop) => {
      await refuseLink(desktop);
      await makeTeam(desktop);
      await findNote(desktop);
      await copyInvite(desktop);
      await switchNames(desktop);
    });
  });

  test('imports a zip, and finds the words of its PDF', async (t) => {
    await withDesktop({ executablePath: join(appDir, 'ringleaf') }, async (desktop) => {
      await makeTeam(desktop);
      const socket = join(desktop.dataDir, 'ringleaf.sock');
      const body = zipWith({ 'Japan.pdf': await hostilePdf(t), 'Note.md': 'Text' });
      assert.equal((await ask(socket, 'POST', '/v1/buckets/manuals/import', { body })).json().written, 2);
      const search = `/v1/search?q=${encodeURIComponent('日本')}`;
      await soon(async () => assert.equal((await ask(socket, 'GET', search)).json().hits[0]?.key, 'Japan.pdf'));
    });
  });

  test('loads the native cipher, and exchanges files with a member on Node', async () => {
    await withDesktop({ executablePath: join(appDir, 'ringleaf') }, async (desktop) => {
      await makeTeam(desktop);
      await exchangeFiles(desktop, join(outDir, 'teammate'));
      const mapped = desktop.processes().map(({ pid }) => readFileSync(`/proc/${pid}/maps`, 'utf8'));
      assert.ok(mapped.some((files) => files.includes(CIPHER)));
    });
  });

  // @needs logind
  test('joins by --join in the tray, and delays a shutdown until it has signed off', (t) =>
    checkJoinAndShutdown(t, { executablePath: join(appDir, 'ringleaf') }));

  test('the icon of About is a file that the system can read', async () => {
    await withDesktop({ executablePath: join(appDir, 'ringleaf') }, async (desktop) => {
      const about = await desktop.app.evaluateHandle(({ app }) => {
        const options = { iconPath: '' };
        app.setAboutPanelOptions = (given) => void Object.assign(options, given);
        return options;
      });
      // The menu is rebuilt for the team's screens.
      await makeTeam(desktop);
      await soon(async () => assert.match(readFileSync((await about.jsonValue()).iconPath, 'latin1'), /^.PNG/));
    });
  });

  test('after an upgrade, the app offers to restart', async () => {
    const program = join(appDir, 'ringleaf');
    await withDesktop({ executablePath: program }, async ({ app, page, dataDir }) => {
      await page.getByTestId('welcome').waitFor();
      await app.evaluate(({ dialog }) => {
        dialog.showMessageBox = () => Promise.resolve({ response: 0, checkboxChecked: false });
      });
      copyFileSync(program, `${program}.dpkg-new`);
      renameSync(`${program}.dpkg-new`, program);
      let pid = 0;
      await soon(async () => {
        const log = await readFile(join(dataDir, 'logs/ringleaf.log'), 'utf8');
        const [, restart] = log.matchAll(/"pid":(\d+).*The app started/g);
        pid = Number(restart?.[1] ?? assert.fail('no restart'));
        assert.equal((await ask(join(dataDir, 'ringleaf.sock'), 'GET', '/v1/status')).status, 200);
      });
      const [restarted, own] = [pid, process.pid].map(
        (id) => /NoNewPrivs.*/.exec(readFileSync(`/proc/${id}/status`, 'utf8'))?.[0],
      );
      process.kill(pid, 'SIGTERM');
      assert.equal(restarted, own, 'the setuid sandbox must stay usable');
    });
  });

  test('the Debian package installs only into its own paths', async () => {
    const deb = debIn(outDir);
    const field = async (name: string): Promise<string> =>
      (await run('dpkg-deb', ['--field', deb, name])).stdout.trim();
    assert.deepEqual(
      [await field('Package'), await field('Architecture')],
      ['ringleaf', process.arch === 'arm64' ? 'arm64' : 'amd64'],
    );
    assert.equal(
      await field('Version'),
      (JSON.parse(readFileSync(join(PROJECT_ROOT, 'package.json'), 'utf8')) as { version: string }).version,
    );
    assert.match(await field('Depends'), /\blibc6 \(>= 2\.\d+\).*libstdc\+\+6/);
    assert.ok(Number(await field('Installed-Size')) > 100_000);
    const listing = (await run('dpkg-deb', ['--contents', deb], { maxBuffer: 1 << 24 })).stdout
      .trim()
      .split('\n')
      .map((line) => line.split(/\s+/));
    const modes = new Map(
      listing.map(([mode = '', owner = '', , , , path = '']) => [path.replace(/^\./, ''), `${mode} ${owner}`]),
    );
    for (const [path, mode] of modes) {
      assert.match(
        path,
        /^\/(opt\/(Ringleaf\/.*)?|usr\/(bin\/(ringleaf)?|share\/((applications|doc|icons)\/.*)?)?)?$/,
        path,
      );
      assert.match(mode, /^(drwxr-xr-x|-rw-r--r--|-rwxr-xr-x|-rwsr-xr-x) root\/root$/, path);
    }
    const setuid = [...modes].filter(([, mode]) => mode.startsWith('-rws')).map(([path]) => path);
    assert.deepEqual(setuid, ['/opt/Ringleaf/chrome-sandbox']);
    for (const path of [
      '/usr/bin/ringleaf',
      '/usr/share/applications/ringleaf.desktop',
      '/usr/share/doc/ringleaf/copyright',
      '/usr/share/icons/hicolor/256x256/apps/ringleaf.png',
    ]) {
      assert.ok(modes.has(path), path);
    }
  });

  test('the unpacked app opens; its command line needs no display', async () => {
    const root = join(outDir, 'installed');
    await run('dpkg-deb', ['--raw-extract', debIn(outDir), root]);
    const sums = (await run('md5sum', ['--check', '--quiet', 'DEBIAN/md5sums'], { cwd: root })).stdout;
    assert.equal(sums, '');
    for (const script of ['postinst', 'postrm']) await run('sh', ['-n', join(root, 'DEBIAN', script)]);
    assert.equal(statSync(join(root, 'opt/Ringleaf/chrome-sandbox')).mode & 0o7777, 0o4755);
    const entry = readFileSync(join(root, 'usr/share/applications/ringleaf.desktop'), 'utf8');
    assert.match(entry, /^Exec=\/usr\/bin\/ringleaf %u$/m);
    assert.match(entry, /^MimeType=x-scheme-handler\/ringleaf;$/m);
    await commandLineWorks(join(root, 'usr/bin/ringleaf'));
    await withDesktop({ executablePath: join(root, 'opt/Ringleaf/ringleaf') }, async ({ page }) => {
      await page.getByTestId('welcome').waitFor();
    });
  });
});

async function makeTeam({ app, page }: DesktopUnderTest): Promise<void> {
  assert.equal(await app.evaluate((electron) => electron.app.isPackaged), true);
  await page.getByTestId('welcome').waitFor();
  await screenshot(page, 'packed-welcome');
  await page.getByTestId('team-name').fill('Orchard');
  await page.getByTestId('welcome-submit').click();
  await page.getByTestId('sidebar').waitFor();
  await page.getByTestId('members-alive').filter({ hasText: '1 of 1 device' }).waitFor();
  await screenshot(page, 'packed-team');
}

async function copyInvite({ app, page }: DesktopUnderTest): Promise<void> {
  await teamMenu(page, 'nav-team');
  await page.getByTestId('invite').click();
  await page.getByTestId('create-invite').click();
  const link = await page.getByTestId('invite-link').inputValue({ timeout: WAIT_MS });
  assert.match(link, /^ringleaf:\/\/join\//);
  await page.getByTestId('copy-invite').click();
  await page.getByTestId('copy-invite').filter({ hasText: 'Copied' }).waitFor();
  await screenshot(page, 'packed-invite');
  assert.equal(await app.evaluate(({ clipboard }) => clipboard.readText()), link);
}

/** Checks that the search index's worker thread starts from the asar archive. */
async function findNote({ page, dataDir }: DesktopUnderTest): Promise<void> {
  await page.getByTestId('nav-keys').click();
  await writeNote(page);
  await soon(async () =>
    assert.match((await ask(join(dataDir, 'ringleaf.sock'), 'GET', '/v1/search?q=written')).text, /welcome\.md/),
  );
  await page.keyboard.press('Control+k');
  await page.getByTestId('palette-input').fill('written');
  await page.getByTestId('palette-line').filter({ hasText: 'Written in the window' }).waitFor();
  await page.getByTestId('palette-input').fill('exit codes');
  await page.getByRole('option', { name: 'Command line › Exit codes' }).click();
  await page.getByRole('heading', { name: 'Exit codes' }).waitFor();
  await page.keyboard.press('Escape');
  await page.getByTestId('guide').waitFor({ state: 'hidden' });
}

/** Sends a file in each direction. A team of two acknowledges it only when both members have it. */
async function exchangeFiles({ dataDir }: DesktopUnderTest, teammateDir: string): Promise<void> {
  const sockets = [dataDir, teammateDir].map((folder) => join(folder, 'ringleaf.sock'));
  const { invite } = (await ask(join(dataDir, 'ringleaf.sock'), 'POST', '/v1/invites')).json();
  const teammate = await startMember(teammateDir, 'teammate', ['--join', invite]);
  try {
    for (const [index, socket] of sockets.entries()) {
      const [path, body] = [`/v1/buckets/files/keys/film-${index}`, randomBytes(FILE_BYTES)];
      const headers = { 'idempotency-key': `film-${index}` };
      await soon(async () => assert.equal((await ask(socket, 'PUT', `${path}?w=2`, { body, headers })).status, 200));
      for (const reader of sockets) assert.ok((await ask(reader, 'GET', path)).bytes.equals(body));
    }
  } finally {
    await teammate.stop();
  }
}

function debIn(folder: string): string {
  return join(folder, readdirSync(folder).find((name) => name.endsWith('.deb')) ?? 'no .deb');
}

/** Starts a headless member, writes and reads a value, and checks the exit codes. */
async function commandLineWorks(program: string): Promise<void> {
  const env: NodeJS.ProcessEnv = { ...process.env };
  for (const name of ['DISPLAY', 'WAYLAND_DISPLAY', 'ELECTRON_RUN_AS_NODE']) delete env[name];
  const dataDir = mkdtempSync(join(tmpdir(), 'ringleaf-installed-'));
  const said = (...args: string[]): Promise<{ stdout: string }> =>
    run(program, [...args, '--data-dir', dataDir], { env, timeout: WAIT_MS });
  assert.match((await run(program, ['--help'], { env, timeout: WAIT_MS })).stdout, /^ {2}start +Run a member/m);
  const options = [
    '--create-team',
    'Lab',
    '--no-mdns',
    '--no-dht',
    '--listen',
    '/ip4/127.0.0.1/tcp/0',
    '--data-dir',
    dataDir,
  ];
  const member = spawn(program, ['start', ...options], { env, stdio: ['ignore', 'pipe', 'ignore'] });
  try {
    const [line] = (await once(createInterface({ input: member.stdout }), 'line')) as [string];
    assert.equal((JSON.parse(line) as { event: string }).event, 'ready');
    await said('put', 'notes', 'hello', 'hi there', '--type', 'text/plain');
    assert.equal((await said('get', 'notes', 'hello')).stdout.trim(), 'hi there');
    await assert.rejects(said('get', 'notes', 'nothing'), { code: 2 });
    await soon(async () => assert.match((await said('search', 'there')).stdout, /hello/));
  } finally {
    const ended = once(member, 'exit');
    member.kill('SIGTERM');
    const [code] = (await ended) as [number | null];
    rmSync(dataDir, { recursive: true, force: true });
    assert.equal(code, 0);
  }
}

/** Checks that an invite link asks for confirmation, and declines it. */
async function refuseLink({ page }: DesktopUnderTest): Promise<void> {
  await page.getByTestId('welcome').waitFor();
  await page.evaluate(() => (window.location.hash = '#/welcome?invite=abc_DEF-123'));
  await page.getByTestId('join-link-dialog').filter({ hasText: 'abc_DEF-123' }).waitFor();
  await page.waitForURL((url) => !url.hash.includes('invite'));
  await screenshot(page, 'packed-join-link');
  await page.getByTestId('join-link-cancel').click();
  await page.getByTestId('join-link-dialog').waitFor({ state: 'hidden' });
}

/** Checks that desktop preferences appear in Settings and are saved. */
async function switchNames({ page, dataDir }: DesktopUnderTest): Promise<void> {
  await page.keyboard.press('Escape');
  await page.getByTestId('invite-link').waitFor({ state: 'hidden' });
  await page.evaluate(() => (window.location.hash = '#/welcome?invite=abc'));
  await page.getByTestId('join-link-dialog').filter({ hasText: 'Join another team?' }).waitFor();
  await page.getByTestId('join-link-cancel').click();
  await page.evaluate(() => (window.location.hash = '#/settings'));
  await page.getByTestId('desktop-keyNames').uncheck({ timeout: WAIT_MS });
  await screenshot(page, 'packed-settings');
  await soon(async () => assert.match(await readFile(join(dataDir, 'desktop.json'), 'utf8'), /"keyNames": false/));
}
