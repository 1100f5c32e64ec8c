// @tier ci, portable
/** The saved state of jobs that were killed in release 0.3.0. The fixture has placeholders for the ids of its teams. */
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { Device } from '../../exchange/other-teams/device.ts';
import { realParts } from '../../../../../main/server/member/parts.ts';
import type { Store } from '../../../../../p2p/index.ts';
import { useInlineWorkers } from '../../../../members/use-inline-workers.ts';

await useInlineWorkers();

type Saved = Record<'first' | 'other' | 'rows', Record<string, string>>;

test('an import, a move to another team and a move continue, and can be undone', async (t) => {
  const stores: Store[] = [];
  const device = await Device.start(t, 'Office', {
    ...realParts,
    openMembership: (init) => (stores.push(init.store), realParts.openMembership(init)),
  });
  const call = device.window();
  const other = await call('addTeam', { name: 'Other' });
  const puts = ['a.md', 'b.md'].map((key) => ({ key, value: `old ${key}` }));
  for (const bucket of ['imported', 'copied', 'moved']) await call('batch', { bucket, puts });
  // The move to the other team was killed between its two deletions.
  await device.window(other.id)('batch', { bucket: 'copied', puts });
  const removed = { bucket: 'copied', key: 'a.md' };
  await call('delete', { ...removed, context: (await call('get', removed)).context });

  const values: Record<string, unknown> = {
    TEAM: device.session.credentials.team.id,
    OTHER_TEAM: other.teamId,
    OTHER_ID: other.id,
    DOT: (await call('get', { bucket: 'imported', key: 'a.md' })).siblings[0]?.dot,
    NOW: Date.now(),
  };
  const text = readFileSync(join(import.meta.dirname, '../../../../fixtures/jobs-b48c349a.json'), 'utf8');
  const saved = JSON.parse(text.replaceAll(/\$([A-Z_]+)/g, (_, name: string) => String(values[name]))) as Saved;
  for (const [name, row] of Object.entries(saved.rows))
    await stores[0]?.commit([{ kind: 'meta', name, bytes: Buffer.from(row) }]);
  await device.stop();
  for (const [dataDir, files] of [
    [device.dataDir, saved.first],
    [other.dataDir, saved.other],
  ] as const)
    for (const [path, content] of Object.entries(files)) {
      mkdirSync(dirname(join(dataDir, path)), { recursive: true });
      writeFileSync(join(dataDir, path), content);
    }
  await device.restart();

  const contents = async (): Promise<string[]> => {
    const found: string[] = [];
    for (const team of ['first', other.id])
      for (const bucket of ['imported', 'copied', 'moved', 'moved-to'])
        for (const { key } of (await device.window(team)('keys', { bucket })).keys) {
          const { siblings } = await device.window(team)('get', { bucket, key });
          found.push(`${team === 'first' ? '' : 'other '}${bucket}: ${siblings.map(({ value }) => value).join()}`);
        }
    return found;
  };
  const old = (place: string): string[] => puts.map(({ value }) => `${place}: ${value}`);
  const { jobs } = await call('jobs', { all: true });
  assert.deepEqual(jobs.map(({ kind }) => kind).sort(), ['copy', 'import', 'move']);
  for (const { id } of jobs) assert.equal((await call('awaitJob', { id })).state, 'done');
  const imported = ['new a.md', 'old b.md', 'new c.md'].map((value) => `imported: ${value}`);
  assert.deepEqual(await contents(), [...imported, ...old('moved-to'), ...old('other copied')]);
  for (const { id } of jobs) await call('awaitJob', { id: (await call('undoJob', { id })).id });
  assert.deepEqual(await contents(), ['imported', 'copied', 'moved'].flatMap(old));
});
