// @tier ci
/** The rules that hold for every kind of job. All kinds run side by side on one device, and share its restarts. */
import assert from 'node:assert/strict';
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { UNDO_MS } from '../../../../../main/base/runtime/jobs.ts';
import type { Job } from '../../../../../main/contract/index.ts';
import { useInlineWorkers } from '../../../../members/use-inline-workers.ts';
import { HeldDevice } from './held-device.ts';
import { KEYS, type KindEntry, KINDS, type Place } from './kinds.ts';

await useInlineWorkers();

const HOUR_MS = 3_600_000;
const LATER = '{"n":"later"}';

interface Run extends KindEntry, Place {
  readonly id: string;
  /** The records that differ from those before the job, as `team bucket key`, with their text. */
  readonly differences: () => Promise<ReadonlyMap<string, string | undefined>>;
}

test('every kind of job', async (t) => {
  const held = await HeldDevice.start(t);
  const { device } = held;
  const call = device.window();
  const { id: otherTeam } = await call('addTeam', { name: 'Other' });

  const contents = async (bucket: string): Promise<Map<string, string | undefined>> => {
    const found = new Map<string, string | undefined>();
    for (const [team, name] of [
      ['first', bucket],
      ['first', `${bucket}-to`],
      [otherTeam, bucket],
    ])
      for (const { key, text } of (await device.window(team)('rows', { bucket: name, limit: 1_000 })).rows)
        found.set(`${team} ${name} ${key}`, text);
    return found;
  };
  /** Resolves when the job has changed a few keys, and is held up at the next ones. */
  const begin = async (entry: KindEntry, name: string): Promise<Run> => {
    const bucket = `${name}-${entry.kind}`;
    const place = { call, bucket, otherTeam, dir: join(device.root, bucket) };
    mkdirSync(place.dir);
    await call('batch', { bucket, puts: KEYS.map((key) => ({ key, value: '{"n":1}' })) });
    await entry.prepare?.(place);
    const before = await contents(bucket);
    const reached = held.hold(bucket, entry.changes === 0 ? 'get' : 'put', entry.changes === 0 ? 100 : 3);
    // A call that waits for its job fails at the crash.
    const started = entry.start(place).then(() => reached);
    started.catch(() => undefined);
    await Promise.race([reached, started]);
    const job = (await call('jobs', { all: true })).jobs.find(
      ({ kind, items }) => kind === entry.kind && (items.length === 0 || JSON.stringify(items).includes(bucket)),
    );
    assert.equal(job?.state, 'running', entry.kind);
    const differences = async () => {
      const now = await contents(bucket);
      const names = [...new Set([...before.keys(), ...now.keys()])].filter((one) => before.get(one) !== now.get(one));
      return new Map(names.map((one) => [one, now.get(one)]));
    };
    return { ...entry, ...place, id: job.id, differences };
  };
  const beginAll = (name: string): Promise<Run[]> => Promise.all(KINDS.map((entry) => begin(entry, name)));
  const check = async (runs: readonly Run[], rule: string, body: (run: Run) => Promise<void>): Promise<void> => {
    for (const run of runs) await t.test(`${run.kind}: ${rule}`, () => body(run));
  };
  const undo = async (id: string): Promise<Job> => call('awaitJob', { id: (await call('undoJob', { id })).id });

  await t.test('has an entry', async () => {
    await call('teamCopies', {});
    assert.deepEqual(device.session.jobs.kinds.toSorted(), KINDS.map(({ kind }) => kind).sort());
  });

  const events: Job[] = [];
  (await device.member('first')).onEvent((event) => void (event.type === 'job' && events.push(event.job)));
  await check(await beginAll('stop'), 'reports progress, stops, and its part is undone', async (run) => {
    const { id, bucket, changes } = run;
    const stopping = call('stopJob', { id });
    await held.untilStopped(id);
    held.release(bucket);
    const { state, done, total } = await stopping;
    assert.deepEqual([state, done < total], ['stopped', true]);
    const own = events.filter((job) => job.id === id && !job.state.startsWith('preview'));
    assert.deepEqual([own[0]?.state, own.at(-1)?.state, own.at(-1)?.done], ['running', 'stopped', done]);
    if (changes === 0) return assert.equal(run.output?.(run), 0);
    assert.ok((await run.differences()).size > 0);
    assert.equal((await undo(id)).failed, 0);
    assert.deepEqual(await run.differences(), new Map());
  });

  const runs = await beginAll('crash');
  await held.crash();
  await check(runs, 'continues after a crash', async (run) => {
    const { state, failures, canUndo } = await call('awaitJob', { id: run.id });
    assert.deepEqual([state, failures, canUndo], ['done', [], run.changes > 0]);
    assert.equal((await run.differences()).size, run.changes * KEYS.length);
    if (run.changes === 0) assert.equal(run.output?.(run), KEYS.length);
  });

  await held.restartAfter(UNDO_MS - HOUR_MS);
  await check(runs, 'is undone after a restart a week later, and spares later work', async ({ id, ...run }) => {
    if (run.changes === 0) return assert.rejects(call('undoJob', { id }), { code: 'BAD_REQUEST' });
    const changed = [...(await run.differences())];
    const [team, bucket, key] = (changed.find(([, text]) => text !== undefined) ?? changed[0])?.[0].split(' ') ?? [];
    const { context } = await device.window(team)('get', { bucket, key });
    const later = { bucket, key, value: LATER, encoding: 'utf8', contentType: 'application/json' };
    await device.window(team)('put', { ...later, ...(context !== '' && { context }) });
    await undo(id);
    assert.deepEqual([...(await run.differences()).values()], [LATER]);
    assert.equal((await call('job', { id })).canUndo, false);
  });

  await held.restartAfter(UNDO_MS + HOUR_MS);
  await check(runs, 'expires', ({ id }) => assert.rejects(call('job', { id }), { code: 'NOT_FOUND' }));
});
