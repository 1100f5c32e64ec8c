/** Unreadable sectors, a missing manifest, and drives that cache writes. */
import assert from 'node:assert/strict';
import { existsSync, readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { flushDrive } from '../../../storage/level/flush-drive.ts';
import { openStore } from '../../contract/tested-store.ts';
import { createLevel } from '../../../storage/level/level.ts';
import { type ReadAt, readIntoBuffer } from '../../../storage/tables/read-table.ts';
import { TableChecks } from '../../../storage/tables/table-checks.ts';
import { KEYS, REFS, type Sample, layoutOf, makeSample, put, recordBlocks, valueOf } from './tables/table-samples.ts';

async function withSample(use: (sample: Sample) => Promise<void>): Promise<void> {
  const sample = await makeSample();
  try {
    await use(sample);
  } finally {
    rmSync(sample.root, { recursive: true, force: true });
  }
}

/** A reader that fails on the sector with a file's byte `at`, even if the file is renamed. */
function badSector(path: string, at = 0): ReadAt {
  const { ino } = statSync(path);
  return async (file, into, offset) => {
    if ((await file.stat()).ino === ino && offset <= at && at < offset + into.length)
      throw Object.assign(new Error('Eingabe-/Ausgabefehler'), { code: 'EIO' });
    return readIntoBuffer(file, into, offset);
  };
}

test('ST-125 a partly unreadable table is replaced by its readable parts', () =>
  withSample(async ({ dir, name, bytes }) => {
    const path = join(dir, name);
    const [before, read] = [statSync(path).ino, badSector(path, recordBlocks(bytes)[0]?.offset)];
    const store = await openStore({ dir, readAt: read });
    assert.ok(store.identity.hasLost);
    assert.match(store.identity.warnings.join(), /cannot be read; what was in it is damaged: .*damaged-tables/);
    assert.notEqual(statSync(path).ino, before);
    assert.ok(bytes.length > 8192 && layoutOf(bytes).data.length > 2);
    const found = await Promise.all(REFS.map((ref) => store.read(ref).catch(() => undefined)));
    const whole = found.filter(
      (object, index) => object !== undefined && Buffer.from(object).toString() === valueOf(index),
    ).length;
    assert.ok(whole > 0 && whole < KEYS, `${whole} records are left`);
    for (const [index, ref] of REFS.entries()) await store.commit([put(ref, index, 0)]);
    await store.purge();
    assert.equal(Buffer.from((await store.read(REFS[0] ?? assert.fail())) ?? []).toString(), valueOf(0));
    await store.close();
  }));

test('ST-126 after a crash the newest table is read before LevelDB opens, and after two crashes all are', () =>
  withSample(async ({ dir, name }) => {
    const store = await openStore({ dir });
    await store.commit(REFS.map((ref, index) => put(ref, index, 0)));
    await store.close();
    const other = await openStore({ dir });
    await other.close();
    const last = readdirSync(dir)
      .filter((file) => file.endsWith('.ldb'))
      .sort();
    assert.ok(last.length > 1 && last[0] === name);
    const warningsAfter = async (uncleanEnds: number, table: string): Promise<number> => {
      writeFileSync(`${dir}.checked`, JSON.stringify({ uncleanEnds, next: table === name ? parseInt(name) + 1 : 0 }));
      const checks = new TableChecks(dir, 1, badSector(join(dir, table)));
      await checks.beforeOpening();
      return checks.warnings.length;
    };
    const newest = last.at(-1) ?? '';
    assert.deepEqual([await warningsAfter(0, newest), await warningsAfter(1, newest)], [0, 1]);
    assert.deepEqual([await warningsAfter(1, name), await warningsAfter(2, name)], [0, 1]);
  }));

test('ST-127 a store without its manifest is archived, whatever the system language', () =>
  withSample(async ({ dir }) => {
    for (const name of readdirSync(dir)) if (name.startsWith('MANIFEST')) rmSync(join(dir, name));
    const german = (path: string) => {
      const level = createLevel(path);
      const open = level.open.bind(level);
      const inGerman = (error: Error & { code?: string; cause?: Error & { code?: string } }) => {
        throw Object.assign(new Error('IO error: Datei oder Verzeichnis nicht gefunden'), {
          code: error.cause?.code ?? error.code,
        });
      };
      return Object.assign(level, { open: () => open().catch(inGerman) });
    };
    const store = await openStore({ dir, createLevel: german });
    assert.ok(existsSync(`${dir}.damaged-1`));
    assert.match(store.identity.warnings.join(), /damaged-1/);
    await store.close();
  }));

test('ST-128 a write is acknowledged only after the drive flushed its cache', () =>
  withSample(async ({ dir }) => {
    let [flushes, isBroken] = [0, false];
    const flush = async (folder: string) => {
      // Only macOS needs this function. Windows cannot sync a file that is open for reading.
      if (process.platform !== 'win32') await flushDrive(folder);
      if (isBroken) throw new Error('the drive is gone');
      flushes += 1;
    };
    const store = await openStore({ dir, flushDrive: flush });
    const before = flushes;
    await store.commit([put(REFS[0] ?? assert.fail(), 1, 0)]);
    assert.equal(flushes, before + 1);
    isBroken = true;
    await assert.rejects(store.commit([put(REFS[0] ?? assert.fail(), 2, 0)]), /the drive is gone/);
    isBroken = false;
    await store.close();
  }));
