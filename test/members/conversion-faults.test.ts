// @tier ci
/** A crash and a full disk at each file operation of a conversion. The rows are in memory; all other files are real. */
import assert from 'node:assert/strict';
import { cpSync, existsSync, promises, readdirSync, rmSync } from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import { LocalCopyFolder } from '../../main/data/files/local/copy-folder.ts';
import { keyCheckOf } from '../../storage/key-check.ts';
import { PATIENCE_MS } from '../patience.ts';
import { findPlainText } from '../plain-text.ts';
import { inlineFiles } from '../sim/product/determinism.ts';
import { formTeam } from './virtual-team.ts';

const MARKER = 'Zanzibarite';
const bucket = 'stock';
const COPY = ['ab'.repeat(16), `${'cd'.repeat(32)}-${MARKER.length}`] as const;
const LONG = { timeout: 10 * PATIENCE_MS };
const OPERATIONS = ['writeFile', 'appendFile', 'mkdir', 'link', 'copyFile', 'open', 'rename', 'rm'] as const;
const STEPS_MAX = 500;

// The thread pool and the syncs would take most of the time.
inlineFiles();

/** Calls `before` ahead of each operation that may change `dir`, until `work` has ended. */
async function intercepting<T>(dir: string, before: (needsSpace: boolean) => void, work: () => Promise<T>): Promise<T> {
  const real = Object.fromEntries(OPERATIONS.map((name) => [name, promises[name]]));
  for (const name of OPERATIONS)
    Reflect.set(promises, name, async (path: unknown, ...rest: unknown[]) => {
      // A folder is opened only to sync it.
      const isRead = name === 'open' && (rest[0] ?? 'r') === 'r' && !existsSync(`${String(path)}/`);
      if (String(path).startsWith(dir) && !isRead) before(name !== 'rename' && name !== 'rm' && rest[0] !== 'r');
      return Reflect.apply(real[name]!, promises, [path, ...rest]);
    });
  syncBuiltinESMExports();
  return work().finally(() => {
    Object.assign(promises, real);
    syncBuiltinESMExports();
  });
}

function noSpace(): never {
  throw Object.assign(new Error('ENOSPC: no space left on device'), { code: 'ENOSPC' });
}

/** A member with a record, the journal of its import, a token and a local copy, which is about to switch to `enabled`. */
async function prepare(t: TestContext, enabled: boolean) {
  const { team, ada } = await formTeam(t, ['ada'], { partitions: 8 });
  const { id } = await ada.call('openSheetImport', { name: 'a.csv', bucket, dryRun: false });
  await ada.call('uploadSheet', { id, bytes: Buffer.from(`key,size\n${MARKER},1`).toString('base64'), isLast: true });
  await ada.call('awaitJob', { id });
  await ada.call('createToken', { name: MARKER, metrics: true });
  await ada.call('protectKey', { keychain: true });
  if (!enabled) await ada.setEncryption(true);
  const key = () => ada.member.backend.scope.files.key;
  const copies = () => new LocalCopyFolder(ada.dataDir, ada.member.backend.team()!.teamId, key());
  await copies().install(await copies().prepare(Buffer.from(MARKER)), ...COPY);
  const save = (name: string): string => {
    cpSync(ada.dataDir, join(team.dir, name), { recursive: true });
    return join(team.dir, name);
  };
  const load = async (saved: string): Promise<void> => {
    await ada.stop();
    rmSync(ada.dataDir, { recursive: true });
    cpSync(saved, ada.dataDir, { recursive: true });
  };
  const convert = async () => {
    const { words } = await ada.call('setDataEncryption', { enabled });
    if (words !== undefined) await ada.call('setDataEncryption', { enabled, words });
    return ada.conversionEnded();
  };
  /** Returns whether the folder is encrypted. */
  const assertWhole = async (): Promise<boolean> => {
    assert.equal(keyCheckOf(join(ada.dataDir, 'store')), key()?.check);
    assert.equal((await ada.call('rows', { bucket })).rows.length, 1);
    assert.equal((await ada.call('job', { id })).canUndo, true);
    assert.match(JSON.stringify(await ada.call('tokens', {})), new RegExp(MARKER));
    assert.match(String(await ada.member.backend.scope.files.read(join(ada.dataDir, 'team.charter'))), /^\{"team"/);
    assert.equal(String(await copies().read(...COPY)), MARKER);
    return (await ada.call('dataEncryption', {})).enabled;
  };
  const assertClean = async (): Promise<void> => {
    assert.deepEqual(
      readdirSync(ada.dataDir).filter((name) => /^store\.|unreadable/.test(name)),
      [],
    );
    if (key() === undefined) await ada.call('protectKey', { passphrase: null });
    else assert.deepEqual(findPlainText(ada.dataDir, [MARKER]), []);
  };
  const assertUndoes = async (): Promise<void> => {
    await ada.call('undoJob', { id });
    await ada.call('awaitJob', { id });
    assert.deepEqual((await ada.call('rows', { bucket })).rows, []);
  };
  return { ada, save, load, convert, assertWhole, assertClean, assertUndoes };
}

async function checkCrashes(t: TestContext, enabled: boolean, stride: number): Promise<void> {
  const { ada, save, load, convert, assertWhole, assertClean, assertUndoes } = await prepare(t, enabled);
  const crashes: string[] = [];
  let steps = 0;
  const crash = (): void => {
    if (steps % stride === 0) crashes.push(save(`crash-${steps}`));
    steps += 1;
  };
  await intercepting(ada.dataDir, crash, convert);
  let outcomes = '';
  for (const saved of crashes) {
    await load(saved);
    await ada.start();
    outcomes += ((await assertWhole()) === enabled ? 'N' : 'o').repeat(stride);
    await assertClean();
  }
  assert.match(outcomes, /^o{10,}N{10,}$/);
  t.diagnostic(`${steps} steps`);
  await assertUndoes();
}

async function checkFullDisk(t: TestContext, enabled: boolean, staysFull: boolean, stride: number): Promise<void> {
  const { ada, save, load, convert, assertWhole, assertClean } = await prepare(t, enabled);
  const saved = save('saved');
  for (let failing = 1; ; failing += stride) {
    assert.ok(failing < STEPS_MAX);
    await load(saved);
    await ada.start();
    let steps = 0;
    const fail = (needsSpace: boolean): void => {
      if (staysFull ? needsSpace && (steps += 1) >= failing : (steps += 1) === failing) noSpace();
    };
    const state = await intercepting(ada.dataDir, fail, convert);
    if (state.enabled !== enabled)
      assert.match(state.error?.message ?? '', /Your data is unchanged\. The disk is full/);
    assert.equal(await assertWhole(), state.enabled);
    await ada.stop();
    await ada.start();
    assert.equal(await assertWhole(), state.enabled);
    await assertClean();
    if (steps < failing) return assert.ok(steps > 10 && state.enabled === enabled);
  }
}

for (const enabled of [true, false]) {
  const doing = enabled ? 'encrypting' : 'decrypting';

  test(`${doing} survives a crash at one step in five`, LONG, (t) => checkCrashes(t, enabled, 5));

  // @tier full
  test(`${doing} survives a crash at every step, and has one commit point`, LONG, (t) => checkCrashes(t, enabled, 1));

  for (const staysFull of [false, true]) {
    const fault = staysFull ? 'stays full from' : 'fails once at';

    test(`${doing} survives a disk that ${fault} one step in 13`, LONG, (t) =>
      checkFullDisk(t, enabled, staysFull, 13),
    );

    // @tier full
    test(`${doing} survives a disk that ${fault} every step`, LONG, (t) => checkFullDisk(t, enabled, staysFull, 1));
  }
}
