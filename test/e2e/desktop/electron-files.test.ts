// @tier ci
// @needs electron
/**
 * Tests the features that use a user's files in Electron, whose `fs` treats `*.asar` as a folder. The app runs from an
 * archive, as an installed app does.
 */
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { cp, mkdir, readFile, rename, rm, symlink, writeFile } from 'node:fs/promises';
import { dirname, join, relative } from 'node:path';
import { after, before, test } from 'node:test';
import { promisify } from 'node:util';
import { createPackage } from '@electron/asar';
import manifest from '../../../package.json' with { type: 'json' };
import { CLI_SWITCH, HEADLESS_SWITCHES } from '../../../main/desktop/cli-mode.ts';
import { filesBelow, PROJECT_ROOT } from '../../../main/scripts/build.ts';
import { ask, freePort, removeDir, socketOf, soon, temporaryDir } from '../../cluster/harness/member-harness.ts';
import { TIMEOUT } from '../../patience.ts';
import { provideDesktopBuild, provideElectron } from '../../provide/index.ts';
import { type DesktopUnderTest, launchDesktop } from './electron-harness.ts';
import { captureFailedTests } from '../harness/failures.ts';

type Files = Readonly<Record<string, Buffer>>;

let dir: string;
let electron: string;
let appDir: string;
let port: number;
let desktop: DesktopUnderTest;
let archive: Buffer;
let files: Files;

captureFailedTests();

before(async () => {
  electron = (await provideElectron()).executablePath;
  dir = await temporaryDir();
  await writeFolder(join(dir, 'sample'), { 'inner.txt': Buffer.from('inner') });
  await createPackage(join(dir, 'sample'), join(dir, 'sample.asar'));
  archive = await readFile(join(dir, 'sample.asar'));
  files = {
    'plain.txt': Buffer.from('plain'),
    'app.asar': archive,
    'invalid.asar': Buffer.from('not an archive'),
    'folder.asar/app.asar': archive,
    'folder.asar/plain.txt': Buffer.from('nested'),
  };
  appDir = await packApp();
  port = await freePort();
  desktop = await launchDesktop({
    appDir,
    dataDir: join(dir, 'data.asar'),
    args: ['--http', `127.0.0.1:${port}`],
    env: { RINGLEAF_NO_DHT: '1' },
  });
  await desktop.page.getByTestId('team-name').fill('Lab');
  await desktop.page.getByTestId('welcome-submit').click();
  await desktop.page.getByTestId('team-switcher').waitFor();
}, TIMEOUT);
after(async () => {
  await desktop?.stop();
  await removeDir(dir);
});

test('a mirror downloads the team’s archives, and does not delete them', TIMEOUT, async () => {
  const root = join(dir, 'down');
  await writeBucket('down', files);
  await call('PUT', '/v1/buckets/down/mirror', { dir: root });
  await soon(async () => assert.deepEqual(await readFolder(root), files));
  // Once this deletion has synced, the mirror has also judged the other files.
  await rm(join(root, 'plain.txt'));
  await soon(async () => assert.ok(!('plain.txt' in (await readBucket('down')))));
  assert.deepEqual(await readBucket('down'), await readFolder(root));
});

test('a mirror uploads archives, and syncs their edits and renames', TIMEOUT, async () => {
  const root = join(dir, 'up.asar');
  await writeFolder(root, files);
  await call('PUT', '/v1/buckets/up/mirror', { dir: root });
  await soon(async () => assert.deepEqual(await readBucket('up'), files));
  await writeFile(join(root, 'invalid.asar'), 'edited');
  await rename(join(root, 'app.asar'), join(root, 'renamed.asar'));
  const changed = await readFolder(root);
  await soon(async () => assert.deepEqual(await readBucket('up'), changed));
});

test('a folder import includes archives', TIMEOUT, async () => {
  const root = join(dir, 'import.asar');
  await writeFolder(root, files);
  await ringleaf('import', root, '--bucket', 'imported');
  assert.deepEqual(await readBucket('imported'), files);
});

test('an export writes archives into a new folder', TIMEOUT, async () => {
  const root = join(dir, 'export.asar');
  await writeBucket('exported', files);
  await ringleaf('export', 'exported', '--format', 'files', '--dir', root);
  assert.deepEqual(await readFolder(root), files);
});

test('the command line reads an archive as a file', TIMEOUT, async () => {
  await ringleaf('put', 'single', 'app.asar', '--file', join(dir, 'sample.asar'));
  assert.deepEqual(await readBucket('single'), { 'app.asar': archive });
});

test('a backup in a folder named like an archive restores a key', TIMEOUT, async () => {
  await writeBucket('saved', files);
  await call('PUT', '/v1/backups', { dir: join(dir, 'backups.asar') });
  const { last, error } = await call('POST', '/v1/backups/run');
  assert.equal(error, undefined);
  const path = keyPath('saved', 'app.asar');
  const context = (await ask(socketOf(desktop.dataDir), 'GET', path)).headers['x-causal-context'];
  await ask(socketOf(desktop.dataDir), 'DELETE', path, { headers: { 'x-causal-context': String(context) } });
  assert.ok(!('app.asar' in (await readBucket('saved'))));
  await call('POST', '/v1/backups/restore', { file: last.file, bringBack: true });
  assert.deepEqual(await readBucket('saved'), files);
});

test('the working copy of an archive is measured and saved', TIMEOUT, async () => {
  await writeBucket('edited', { 'app.asar': archive });
  const edit = `${keyPath('edited', 'app.asar')}/edit`;
  const { path } = await call('POST', edit);
  assert.deepEqual(await readFile(path), archive);
  assert.ok((await call('GET', '/v1/space')).device.localCopies >= archive.length);
  await writeFile(path, 'edited');
  await call('DELETE', edit);
  await soon(async () => assert.deepEqual(await readBucket('edited'), { 'app.asar': Buffer.from('edited') }));
});

test('a downloaded copy of an archive is shown in its folder', TIMEOUT, async () => {
  await desktop.app.evaluate(({ shell }) => {
    shell.showItemInFolder = (path) => void (process.env['SHOWN_FILE'] = path);
  });
  await desktop.page.evaluate(
    async (bytes) => {
      const url = URL.createObjectURL(new Blob([new Uint8Array(bytes)]));
      await new Promise<void>((resolve) => {
        window.addEventListener('message', ({ data }) => data.type === 'ringleaf-desktop-state' && resolve());
        window.postMessage({ type: 'ringleaf-desktop-ask', request: { type: 'open-file', url } }, '/');
      });
      Object.assign(document.createElement('a'), { href: url, download: 'app.asar' }).click();
    },
    [...archive],
  );
  await soon(async () => {
    const path = await desktop.app.evaluate(() => process.env['SHOWN_FILE']);
    assert.deepEqual(await readFile(path ?? assert.fail('no file was shown')), archive);
  });
});

test('the app reads its version, pages and SQLite from its own archive', TIMEOUT, async () => {
  assert.equal((await ringleaf('--version')).trim(), manifest.version);
  assert.equal((await ask(port, 'GET', '/')).status, 200);
  const find = async (word: string): Promise<void> => {
    await call('PUT', keyPath('found', word), { word });
    await soon(async () => assert.equal((await call('GET', `/v1/search?q=${word}`)).hits[0]?.key, word));
  };
  await find('quokka');
  await call('PUT', '/v1/key-protection', { passphrase: 'correct horse battery' });
  const { words } = await call('PUT', '/v1/data-encryption', { enabled: true });
  await call('PUT', '/v1/data-encryption', { enabled: true, words });
  await soon(async () => assert.equal((await call('GET', '/v1/data-encryption')).enabled, true));
  await find('wombat');
});

/** Returns the folder to pass to Electron. Packages with native binaries stay outside the archive. */
async function packApp(): Promise<string> {
  const built = await provideDesktopBuild();
  for (const part of ['package.json', 'dist/main', 'dist/renderer'])
    await cp(join(built, part), join(dir, 'app', part), { recursive: true });
  const sqlite = 'node_modules/node-sqlite3-wasm';
  await cp(join(PROJECT_ROOT, sqlite), join(dir, 'app', sqlite), { recursive: true });
  await createPackage(join(dir, 'app'), join(dir, 'app.asar'));
  await mkdir(join(dir, 'node_modules'));
  for (const [root, name] of [
    [PROJECT_ROOT, 'classic-level'],
    [built, 'sodium-native'],
  ] as const)
    await symlink(join(root, 'node_modules', name), join(dir, 'node_modules', name));
  return join(dir, 'app.asar/dist/main');
}

async function ringleaf(...command: string[]): Promise<string> {
  const env = { ...process.env, ELECTRON_RUN_AS_NODE: undefined, RINGLEAF_DATA_DIR: desktop.dataDir };
  const args = [...HEADLESS_SWITCHES, appDir, CLI_SWITCH, '--', ...command];
  return (await promisify(execFile)(electron, args, { env, ...TIMEOUT })).stdout;
}

async function call(method: string, path: string, body?: object) {
  const options = body && { body: JSON.stringify(body), headers: { 'content-type': 'application/json' } };
  const answer = await ask(socketOf(desktop.dataDir), method, path, options);
  assert.ok(answer.status < 300, answer.text);
  return answer.json();
}

function keyPath(bucket: string, key: string): string {
  return `/v1/buckets/${bucket}/keys/${encodeURIComponent(key)}`;
}

async function writeBucket(bucket: string, contents: Files): Promise<void> {
  for (const [key, body] of Object.entries(contents))
    assert.equal((await ask(socketOf(desktop.dataDir), 'PUT', keyPath(bucket, key), { body })).status, 200);
}

async function readBucket(bucket: string): Promise<Files> {
  const found: Record<string, Buffer> = {};
  for (const { key } of (await call('GET', `/v1/buckets/${bucket}/keys`)).keys)
    found[key] = (await ask(socketOf(desktop.dataDir), 'GET', keyPath(bucket, key))).bytes;
  return found;
}

async function writeFolder(root: string, contents: Files): Promise<void> {
  for (const [path, bytes] of Object.entries(contents)) {
    await mkdir(dirname(join(root, path)), { recursive: true });
    await writeFile(join(root, path), bytes);
  }
}

/** Omits hidden files, such as a mirror's marker. */
async function readFolder(root: string): Promise<Files> {
  const found: Record<string, Buffer> = {};
  for (const path of filesBelow(root).map((file) => relative(root, file)))
    if (!path.startsWith('.')) found[path] = await readFile(join(root, path));
  return found;
}
