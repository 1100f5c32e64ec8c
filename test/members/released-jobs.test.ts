// @tier ci
/**
 * The jobs of release 0.6.0. The fixture has the data folders of two teams as a kill leaves them, without their search
 * indexes. Each kind has a finished job in the bucket `KIND-done`, and one in `KIND-killed` that has yet to write its
 * last three keys. `$ROOT` stands for the unpacked archive. Never regenerate the fixture.
 */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import type { Job } from '../../main/contract/index.ts';
import { TIMEOUT } from '../patience.ts';
import { untar } from '../untar.ts';
import { withDiskStores } from './disk-stores.ts';
import { unpackTeam } from './released-devices.ts';
import { type Device, VirtualTeam } from './virtual-team.ts';

/** The text of each key is `old KEY` or `new KEY`. With `ends`, only the first and last key exist, and are old. */
type Content = 'old' | 'new' | 'ends' | 'none';

/** The content of the job's bucket before and after the job, and of the bucket `BUCKET-to` after it. */
const KINDS: Readonly<Record<string, { before: Content; after: Content; target?: Content }>> = {
  move: { before: 'old', after: 'none', target: 'old' },
  copy: { before: 'old', after: 'none', target: 'old' },
  duplicate: { before: 'old', after: 'old', target: 'old' },
  restore: { before: 'new', after: 'old' },
  'backup-restore': { before: 'none', after: 'new' },
  import: { before: 'ends', after: 'new' },
  'sheet-import': { before: 'ends', after: 'new' },
  'table-change': { before: 'old', after: 'new' },
  export: { before: 'old', after: 'old' },
};
const CASES = Object.entries(KINDS).flatMap(([kind, contents]) =>
  ['done', 'killed'].map((end) => ({ kind, bucket: `${kind}-${end}`, ...contents })),
);
/** The virtual time that the recording took, rounded up. */
const RECORDED_MS = 60_000;

/** The killed import of a spreadsheet has more than one group of rows, so that its journal has a tally. */
function countKeys(bucket: string): number {
  return bucket === 'sheet-import-killed' ? 134 : 6;
}

function expectedValues(bucket: string, content: Content): readonly (readonly string[])[] {
  if (content === 'none') return [];
  const isTable = /^(sheet|table)-/.test(bucket);
  const all = Array.from({ length: countKeys(bucket) }, (_, at) => {
    const key = `k${String(at).padStart(3, '0')}`;
    const text = `${content === 'new' ? 'new' : 'old'} ${key}`;
    // An import indents the records that it creates.
    const indent = bucket.startsWith('sheet-') && at > 0 && at < countKeys(bucket) - 1 ? 2 : 0;
    return isTable ? [key, JSON.stringify({ text }, null, indent)] : [`${key}.md`, text];
  });
  return content === 'ends' ? all.toSpliced(1, all.length - 2) : all;
}

async function readValues(device: Device, bucket: string) {
  const { keys } = await device.call('keys', { bucket, limit: 1_000 });
  const values = [];
  for (const { key } of keys)
    values.push([key, ...(await device.call('get', { bucket, key })).siblings.map(({ value }) => value)]);
  return values;
}

function bucketOf(job: Job): string {
  if (job.kind === 'backup-restore') return job.details.name;
  const item = job.items[0] ?? assert.fail(`the ${job.kind} job has no item`);
  return ('from' in item ? item.from : item).bucket;
}

async function unpack(root: string): Promise<void> {
  await untar(join(import.meta.dirname, '../fixtures/jobs-fcc70895.tar.gz'), root);
  const folder = join(root, 'ada/jobs/export');
  for (const id of readdirSync(folder))
    for (const name of ['job.json', 'written.jsonl']) {
      const path = join(folder, id, name);
      writeFileSync(path, readFileSync(path, 'utf8').replaceAll('$ROOT', JSON.stringify(root).slice(1, -1)));
    }
}

test('the finished and the killed jobs of 0.6 are listed, complete, and can be undone', TIMEOUT, async (t) => {
  const team = new VirtualTeam(t, {}, withDiskStores);
  await unpack(team.dir);
  team.clock.jump(RECORDED_MS);
  const [home, ada] = [await team.open('home'), await team.open('ada')];
  // A virtual device loads its copies at the first call about them.
  await ada.call('teamCopies', {});
  const { jobs } = await ada.call('jobs', { all: true });
  assert.deepEqual(jobs.map(bucketOf).sort(), CASES.map(({ bucket }) => bucket).sort());

  for (const { kind, bucket, before, after, target = 'none' } of CASES)
    await t.test(bucket, async () => {
      async function assertContent(ofSource: Content, ofTarget: Content): Promise<void> {
        assert.deepEqual(await readValues(ada, bucket), expectedValues(bucket, ofSource));
        assert.deepEqual(
          await readValues(kind === 'copy' ? home : ada, `${bucket}-to`),
          expectedValues(bucket, ofTarget),
        );
        if (kind !== 'move') return;
        const place = ofSource === 'none' ? `${bucket}-to` : bucket;
        const { siblings } = await ada.call('get', { bucket: 'links', key: `${bucket}.md` });
        assert.deepEqual(
          siblings.map(({ value }) => value),
          [`[first](/${place}/k000.md) [last](/${place}/k005.md)`],
        );
      }
      const { id } = jobs.find((job) => bucketOf(job) === bucket) ?? assert.fail();
      const total = countKeys(bucket);
      const ended = { kind, state: 'done', done: total, total, failed: 0, canUndo: kind !== 'export' };
      assert.partialDeepStrictEqual(await ada.call('awaitJob', { id }), ended);
      await assertContent(after, target);
      if (kind === 'export') {
        const dir = join(team.dir, 'exports', bucket);
        const names = readdirSync(dir).filter((name) => name !== '.ringleaf-export.json');
        const files = names.sort().map((name) => [name, readFileSync(join(dir, name), 'utf8')]);
        assert.deepEqual(files, expectedValues(bucket, after));
      } else {
        const undo = await ada.call('awaitJob', { id: (await ada.call('undoJob', { id })).id });
        assert.deepEqual([undo.state, undo.failed, undo.kept ?? 0], [kind === 'move' ? 'done' : 'undone', 0, 0]);
        await assertContent(before, 'none');
      }
    });
  assert.deepEqual([...ada.errors, ...home.errors], []);
});

/** In each bucket, 0.10 has moved a note with a comment, and a file, to `home`. One move has deleted only the note. */
test('the moves of 0.10 to another team finish without erasing, and can be undone', TIMEOUT, async (t) => {
  const team = await unpackTeam(t, 'team-moves-e0e8b487', ['ada', 'home']);
  const [home, ada] = [await team.open('home'), await team.open('ada')];
  const { copies } = await ada.call('teamCopies', {});
  assert.deepEqual(copies.map(({ bucket }) => bucket).sort(), ['done', 'interrupted']);
  const values = Object.entries({ 'Pay.md': 'note', 'Scan.png': 'scan' });
  for (const { id, bucket } of copies) {
    await ada.call('awaitJob', { id });
    const { state, removed, erase } = await ada.call('awaitTeamCopy', { id });
    const { items } = await ada.call('trashItems', { bucket });
    assert.deepEqual([state, removed, erase, items.length], ['done', 2, undefined, 2]);
    await ada.call('undoJob', { id });
    assert.equal((await ada.call('awaitJob', { id })).state, 'undone');
    assert.deepEqual([await readValues(ada, bucket), await readValues(home, bucket)], [values, []]);
    assert.partialDeepStrictEqual((await ada.call('comments', { bucket, key: 'Pay.md' })).comments, [{ text: 'Why?' }]);
  }
  assert.deepEqual([...ada.errors, ...home.errors], []);
});
