/** A store that LevelDB cannot open is rebuilt from its own files, because it may hold the only copy of its records. */
import assert from 'node:assert/strict';
import fs, {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { syncBuiltinESMExports } from 'node:module';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import type { Store } from '../../../../p2p/ports.ts';
import { openStore } from '../../../contract/tested-store.ts';
import { createLevel } from '../../../../storage/level/level.ts';
import { bytesOf, hint, keyRef, objectMutation, version } from '../../../contract/store-samples.ts';
import { copyStore } from '../copy-store.ts';

const root = mkdtempSync(join(tmpdir(), 'ringleaf-mending-'));
after(() => rmSync(root, { recursive: true, force: true }));

const KEYS = 40;
const REFS = Array.from({ length: KEYS }, (_, index) => keyRef('notes', `k${index}`, { first: index }));
const [FIRST = assert.fail()] = REFS;

/** Creates a store in which each record has an older state in a table and its latest state in the log. */
async function filled(name: string): Promise<string> {
  const dir = join(root, name, 'store');
  mkdirSync(join(root, name));
  const write = async (text: string, keysDelta: number): Promise<void> => {
    const store = await openStore({ dir });
    await Promise.all(REFS.map((ref) => store.commit([objectMutation(ref, `${text} ${ref.key}`, {}, { keysDelta })])));
    if (keysDelta === 0)
      await store.commit([
        version(FIRST, 1),
        hint('away', FIRST, 'owed'),
        { kind: 'meta', name: 'settings', bytes: bytesOf('own') },
      ]);
    else await store.purge();
    await store.close();
  };
  await write('old', 1);
  await write('new', 0);
  return dir;
}

const manifestsOf = (dir: string): readonly string[] =>
  readdirSync(dir)
    .filter((name) => name.startsWith('MANIFEST'))
    .map((name) => join(dir, name));
const zeros = (path: string): void => writeFileSync(path, Buffer.alloc(statSync(path).size));

async function hasAll(store: Store): Promise<void> {
  for (const ref of REFS) assert.equal(Buffer.from((await store.read(ref)) ?? []).toString(), `new ${ref.key}`);
  assert.equal(
    (await store.list({ bucket: 'notes', prefix: '', after: undefined, limit: 999, conflictsOnly: false })).length,
    KEYS,
  );
  assert.equal(store.counts().keys, KEYS);
  assert.equal((await store.history(FIRST, 999)).versions.length, 1);
  assert.deepEqual(
    (await store.hints({ target: 'away', afterId: undefined, limit: 9, bytesMax: 999 })).map(({ object }) =>
      Buffer.from(object).toString(),
    ),
    ['owed'],
  );
  assert.deepEqual(
    (await store.meta('settings')).map(({ bytes }) => Buffer.from(bytes).toString()),
    ['own'],
  );
}

const DAMAGES: Readonly<Record<string, (dir: string) => void>> = {
  'without its CURRENT': (dir) => rmSync(join(dir, 'CURRENT')),
  'with a CURRENT of zeros': (dir) => zeros(join(dir, 'CURRENT')),
  'whose CURRENT names nothing': (dir) => writeFileSync(join(dir, 'CURRENT'), 'MANIFEST-999999\n'),
  'with a manifest of zeros': (dir) => manifestsOf(dir).forEach(zeros),
  'without its manifest': (dir) => manifestsOf(dir).forEach((path) => rmSync(path)),
  'with an empty table besides': (dir) => {
    rmSync(join(dir, 'CURRENT'));
    writeFileSync(join(dir, '000900.ldb'), '');
    writeFileSync(join(dir, '000901.ldb'), Buffer.alloc(9_000));
  },
};

for (const [index, [what, damage]] of Object.entries(DAMAGES).entries()) {
  // @tier ci, portable
  test(`ST-133 a store ${what} keeps its records`, async () => {
    const dir = await filled(`damage-${index}`);
    const before = await openStore({ dir });
    await before.close();
    damage(dir);
    const store = await openStore({ dir });
    await hasAll(store);
    assert.match(
      store.identity.warnings.join('\n'),
      new RegExp(`^made a damaged store anew .* with ${KEYS} records; .*store\\.damaged-1`),
    );
    assert.ok(store.identity.hasLost, 'the store must report a possible loss');
    assert.equal(store.identity.boots, before.identity.boots + 1);
    assert.equal(store.identity.restoredAt, store.identity.boots);
    await store.close();
    const later = await openStore({ dir });
    await hasAll(later);
    assert.deepEqual(later.identity.warnings, []);
    await later.close();
    assert.ok(!existsSync(`${dir}.mending`));
  });
}

test('ST-134 an interrupted repair starts again', async () => {
  const dir = await filled('cut-short');
  rmSync(join(dir, 'CURRENT'));
  const failing = (path: string) => {
    const level = createLevel(path);
    const open = level.open.bind(level);
    return Object.assign(level, {
      open: () => (path.endsWith('new') ? Promise.reject(new Error('IO error: No space left on device')) : open()),
    });
  };
  await assert.rejects(openStore({ dir, createLevel: failing }), /No space left/);
  assert.ok(!existsSync(`${dir}.damaged-1`), 'the store must not be archived yet');
  // The leftovers of a killed process.
  mkdirSync(`${dir}.mending/new`, { recursive: true });
  writeFileSync(`${dir}.mending/new/000005.log`, 'half');
  const store = await openStore({ dir });
  await hasAll(store);
  await store.close();
});

test('ST-134 a rebuilt store is moved into place after a crash', async () => {
  const dir = await filled('swap');
  const whole = `${dir}.whole`;
  cpSync(dir, whole, { recursive: true });
  renameSync(dir, `${dir}.damaged-1`);
  mkdirSync(`${dir}.mending`);
  renameSync(whole, `${dir}.mending/ready`);
  const store = await openStore({ dir });
  await hasAll(store);
  await store.close();
});

test('ST-134 a repair that was killed during the swap is still reported', async (context) => {
  const dir = await filled('killed');
  rmSync(join(dir, 'CURRENT'));
  const left = join(root, 'left');
  const { renameSync: rename } = fs;
  // Snapshot the folders as a kill would leave them after only the damaged store has been moved.
  const moved = context.mock.method(fs, 'renameSync', (from: string, to: string) => {
    rename(from, to);
    if (from === dir) copyStore(join(root, 'killed'), left);
  });
  syncBuiltinESMExports();
  try {
    await (await openStore({ dir })).close();
  } finally {
    moved.mock.restore();
    syncBuiltinESMExports();
  }
  const store = await openStore({ dir: join(left, 'store') });
  await hasAll(store);
  assert.match(store.identity.warnings.join('\n'), new RegExp(`^made a damaged store anew .* with ${KEYS} records`));
  await store.close();
});

test('ST-134 a rebuilt store is kept if it cannot be moved into place yet', async (context) => {
  const dir = await filled('refused');
  rmSync(join(dir, 'CURRENT'));
  const { renameSync: rename } = fs;
  const refusing = context.mock.method(fs, 'renameSync', (from: string, to: string) => {
    if (to === dir) throw new Error('EPERM: a virus scanner reads it');
    rename(from, to);
  });
  syncBuiltinESMExports();
  try {
    await assert.rejects(openStore({ dir }), /EPERM/);
  } finally {
    refusing.mock.restore();
    syncBuiltinESMExports();
  }
  const store = await openStore({ dir });
  await hasAll(store);
  await store.close();
});

test('ST-134 a second process is refused while a store is repaired', async () => {
  const dir = await filled('twice');
  rmSync(join(dir, 'CURRENT'));
  const lock = createLevel(`${dir}.mending/lock`);
  mkdirSync(`${dir}.mending`);
  await lock.open();
  await assert.rejects(openStore({ dir }), { code: 'STORE_LOCKED' });
  await lock.close();
  const store = await openStore({ dir });
  await hasAll(store);
  await store.close();
});

test('ST-133 a damaged block loses only its own rows', async () => {
  const dir = await filled('block');
  const [table = assert.fail()] = readdirSync(dir)
    .filter((name) => name.endsWith('.ldb'))
    .map((name) => join(dir, name));
  const bytes = readFileSync(table);
  bytes.fill(0xa5, 20, 60);
  writeFileSync(table, bytes);
  rmSync(join(dir, 'CURRENT'));
  const store = await openStore({ dir });
  await hasAll(store);
  await store.close();
  assert.deepEqual(
    readFileSync(join(`${dir}.damaged-1`, table.slice(dir.length + 1))),
    bytes,
    'the archived files must be unchanged',
  );
});

test('ST-136 the folder’s ringleaf.json stays with the records', async () => {
  const note = '{"team":"Orchard"}';
  const noted = await filled('noted');
  rmSync(join(noted, 'CURRENT'));
  const unreadable = join(root, 'unreadable');
  mkdirSync(unreadable);
  writeFileSync(join(unreadable, '000005.log'), 'nothing that could be read');
  for (const [dir, keys] of [
    [noted, KEYS],
    [unreadable, 0],
  ] as const) {
    writeFileSync(join(dir, 'ringleaf.json'), note);
    const store = await openStore({ dir });
    assert.equal(store.counts().keys, keys);
    await store.close();
    assert.equal(readFileSync(join(dir, 'ringleaf.json'), 'utf8'), note);
  }
});

test('ST-133 a store that holds only hints keeps them', async () => {
  const dir = join(root, 'hints');
  const before = await openStore({ dir });
  await before.commit([hint('away', FIRST, 'owed')]);
  await before.close();
  rmSync(join(dir, 'CURRENT'));
  const store = await openStore({ dir });
  assert.equal(store.counts().hints.get('away'), 1);
  await store.close();
});
