/** Exports during which keys move. Each move is made at a chosen command of the export. */
import assert from 'node:assert/strict';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { buffer } from 'node:stream/consumers';
import { test } from 'node:test';
import { loadSetCipher } from '../../../../../../main/exchange/backup/daily/set-cipher.ts';
import { writeBackup } from '../../../../../../main/exchange/backup/daily/write-backup.ts';
import type { Engine } from '../../../../../../main/base/engine/engine.ts';
import { KeyOrder } from '../../../../../../main/base/engine/key-order.ts';
import { openKeys } from '../../../../../../main/base/engine/keys.ts';
import { plainExport } from '../../../../../../main/exchange/exports/index.ts';
import { moveKey } from '../../../../../../main/data/moves/moving/move-key.ts';
import { exportTable } from '../../../../../../main/exchange/sheets/index.ts';
import { CopySelection } from '../../../../../../main/exchange/other-teams/selection.ts';
import { MOVES_BUCKET, type Command } from '../../../../../../p2p/index.ts';
import { restoreBucket } from '../../history/restoring.ts';
import { backupOf, movingTeam, nameOf } from '../moving-team.ts';
import { useInlineWorkers } from '../../../../../members/use-inline-workers.ts';

await useInlineWorkers();

const team = await movingTeam();
const SIGNAL = new AbortController().signal;
const FILES = { read: () => assert.fail('no value is a large file') };

type Moment = (command: Command) => boolean;

const listing =
  (bucket: string, after?: string): Moment =>
  (command) =>
    command.kind === 'list' && command.bucket === bucket && command.limit > 1 && command.after === after;

const reading =
  (path: string): Moment =>
  (command) =>
    (command.kind === 'get' || command.kind === 'export') && `${command.bucket}/${command.key}` === path;

/** An engine with pages of two keys that runs `change` before the first command of `moment`. */
function interrupted(moment: Moment, change: () => Promise<void>, engine = team.engine): Engine {
  let changed: Promise<void> | undefined;
  return {
    ...engine,
    // The change stands for another member's, which does not wait for this member's updates.
    keyOrder: new KeyOrder(),
    async execute(command) {
      if (moment(command)) changed ??= change();
      await changed;
      return engine.execute(command.kind === 'list' ? { ...command, limit: Math.min(command.limit, 2) } : command);
    },
  };
}

/** The live values after an import of these lines, in which a later line of a key replaces an earlier one. */
function restored(lines: readonly string[]): string {
  const keys = lines.map((line) => JSON.parse(line)).filter(({ bucket }) => !bucket.startsWith('.ringleaf-'));
  const last = new Map(keys.map(({ bucket, key, siblings = [] }) => [`${bucket}/${key}`, siblings]));
  return JSON.stringify([...last.values()]);
}

async function filesOf(engine: Engine, bucket?: string, reachable = false): Promise<Map<string, string>> {
  const files = new Map<string, string>();
  for await (const { path, content } of plainExport({ engine, files: FILES }, { bucket, reachable }, SIGNAL).files(
    'zip',
  ))
    files.set(path, String(content instanceof Uint8Array ? Buffer.from(content) : await buffer(content)));
  return files;
}

const textOf = (files: ReadonlyMap<string, string>, ending: string): string =>
  [...files].flatMap(([path, text]) => (path.endsWith(ending) ? text : [])).join();

const EXPORTS: Readonly<Record<string, (engine: Engine, bucket: string) => Promise<string>>> = {
  'a backup': async (engine, bucket) => restored(await backupOf(engine, bucket)),
  'a file export': async (engine, bucket) => textOf(await filesOf(engine, bucket), '.json'),
  'a table': async (engine, bucket) => JSON.stringify([...(await exportTable(engine, bucket)).rows]),
};

interface Story {
  readonly at: (bucket: string) => Moment;
  /** `B` stands for the bucket, which has the keys `m/1` to `m/4`. */
  readonly moves: readonly (readonly [from: string, to: string])[];
}

const STORIES: Readonly<Record<string, Story>> = {
  'its bucket is renamed': { at: (bucket) => reading(`${bucket}/m/1`), moves: [['B/', 'B-new/']] },
  'a folder moves behind the listing': { at: (bucket) => listing(bucket, 'm/2'), moves: [['B/m/', 'B/a/']] },
  'a folder moves ahead of the listing, twice': {
    at: (bucket) => listing(bucket, 'm/2'),
    moves: [
      ['B/m/', 'B/a/'],
      ['B/a/', 'B/z/'],
    ],
  },
  'two keys are swapped': {
    at: (bucket) => reading(`${bucket}/m/3`),
    moves: [
      ['B/m/1', 'B/spare'],
      ['B/m/4', 'B/m/1'],
      ['B/spare', 'B/m/4'],
    ],
  },
};

let buckets = 0;

async function filledBucket(): Promise<string> {
  const bucket = `b${(buckets += 1)}`;
  await Promise.all([1, 2, 3, 4].map((n) => team.put(`${bucket}/m/${n}`, `{"name":"${bucket}#${n}"}`)));
  return bucket;
}

function assertEachOnce(text: string, bucket: string): void {
  const found = text.match(new RegExp(`${bucket}#\\d`, 'g')) ?? [];
  assert.deepEqual(
    found.toSorted(),
    [1, 2, 3, 4].map((n) => `${bucket}#${n}`),
  );
}

for (const [kind, exported] of Object.entries(EXPORTS))
  for (const [story, { at, moves }] of Object.entries(STORIES))
    // @tier ci, portable
    test(`${kind} has each note once if ${story}`, async () => {
      const bucket = await filledBucket();
      const engine = interrupted(at(bucket), async () => {
        for (const [from, to] of moves) await team.move(from.replace('B', bucket), to.replace('B', bucket));
      });
      assertEachOnce(await exported(engine, bucket), bucket);
    });

test('a file export keeps the paths and the table of a bucket that is renamed', async () => {
  const bucket = await filledBucket();
  const before = await filesOf(team.engine, bucket);
  const engine = interrupted(reading(`${bucket}/m/1`), () => team.move(`${bucket}/`, `${bucket}-new/`));
  const files = await filesOf(engine, bucket);
  assert.deepEqual([...files.keys()].sort(), [...before.keys()].sort());
  assertEachOnce(textOf(files, '.csv'), bucket);
});

for (const to of ['a', 'z'])
  // @tier ci
  test(`a note that is under both keys of a move to "${to}" is exported once`, async () => {
    const bucket = await filledBucket();
    const ports = openKeys(team.engine);
    const keys: typeof ports = {
      ...ports,
      write: (put) => (put.value === undefined ? Promise.resolve('') : ports.write(put)),
    };
    await moveKey(keys, nameOf(`${bucket}/m/1`), nameOf(`${bucket}/${to}`));
    for (const exported of Object.values(EXPORTS)) assertEachOnce(await exported(team.engine, bucket), bucket);

    await team.put(`${bucket}/${to}`, '{"name":"edited"}');
    for (const exported of Object.values(EXPORTS)) {
      const text = await exported(team.engine, bucket);
      assertEachOnce(text, bucket);
      assert.match(text, /edited/);
    }
  });

// @tier ci, portable
test('a daily backup restores each note of a folder that was renamed while it ran', async (context) => {
  const set = mkdtempSync(join(tmpdir(), 'ringleaf-set-'));
  context.after(() => rmSync(set, { recursive: true, force: true }));
  const bucket = await filledBucket();
  await team.member.call('setColumns', { bucket, columns: [{ field: 'name', label: 'Name', kind: 'text' }] });
  const engine = interrupted(listing(bucket), () => team.move(`${bucket}/`, 'Archive/'));
  const cipher = await loadSetCipher(undefined);
  const ignored = { onKey: () => undefined, onBytes: () => undefined, keyFile: undefined };
  const { file, complete } = await writeBackup({ engine, set, cipher, signal: SIGNAL, wallMs: Date.now(), ...ignored });
  assert.equal(complete, true);

  const fresh = await movingTeam();
  await fresh.restore(readFileSync(file, 'utf8').split(/(?<=\n)/));
  assertEachOnce(restored(await backupOf(fresh.engine)), bucket);
  assert.equal(fresh.engine.bucketSettings('Archive').n, 'all');
  assert.equal((await fresh.member.call('columns', { bucket: 'Archive' })).columns.length, 1);
});

// @tier ci
test('an export names a moved note that it cannot find', async () => {
  const withoutLog: Engine = {
    ...team.engine,
    execute: (command) =>
      team.engine.execute('key' in command && command.bucket === MOVES_BUCKET ? { ...command, key: 'none' } : command),
  };
  const losing = async (): Promise<[Engine, string]> => {
    const bucket = await filledBucket();
    const move = (): Promise<void> => team.move(`${bucket}/m/3`, `${bucket}/a`);
    return [interrupted(reading(`${bucket}/m/3`), move, withoutLog), bucket];
  };
  await Promise.all([
    ...Object.values(EXPORTS).map(async (exported) =>
      assert.rejects(exported(...(await losing())), { code: 'QUORUM_UNREACHABLE', message: /"m\/3"/ }),
    ),
    losing().then(async (lost) => assert.match(textOf(await filesOf(...lost, true), '.txt'), /m\/3.*moved/)),
  ]);
});

test('a copy to another team reports the keys that moved while it read them', async () => {
  const bucket = await filledBucket();
  const engine = interrupted(reading(`${bucket}/m/1`), () => team.move(`${bucket}/m/3`, `${bucket}/a`));
  const selected = { bucket, toBucket: bucket, keys: [], folders: ['m/'] };
  const selection = new CopySelection({ engine, files: FILES }, selected, SIGNAL);
  assert.equal((await Readable.from(selection.items()).toArray()).length, 3);
  assert.deepEqual(
    selection.failures.map(({ key }) => key),
    ['m/3'],
  );
});

test('a restore names a note that moved before it was restored', async () => {
  const at = Date.now() - 1;
  const bucket = await filledBucket();
  const isKeyCommand: Moment = (command) => 'key' in command && 'bucket' in command && command.bucket === bucket;
  const engine = interrupted(isKeyCommand, () => team.move(`${bucket}/m/1`, `${bucket}/a`));
  assert.deepEqual((await restoreBucket(engine, { bucket, prefix: '', at, dryRun: true })).unknown, ['m/1']);
});
