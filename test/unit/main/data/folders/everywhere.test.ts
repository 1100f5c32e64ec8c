/** Tests which folders are replicated to every device, and when the team is asked about the others. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  answerEverywhere,
  ASKED_BUCKET,
  beginBucket,
  everywhereOffer,
} from '../../../../../main/data/folders/everywhere.ts';
import type { Engine } from '../../../../../main/base/engine/engine.ts';
import {
  DEFAULT_SETTINGS,
  PARTS_BUCKET,
  type BucketSettings,
  type Command,
  type Outcome,
} from '../../../../../p2p/index.ts';
import { systemClock } from '../../../../../main/base/runtime/clock.ts';

/** A team that keeps three keys of 1 MB in each of its buckets. */
class FakeTeam {
  readonly settings = new Map<string, BucketSettings>();
  readonly buckets: string[] = [];
  machines = 5;

  readonly engine = {
    members: () =>
      Array.from({ length: this.machines }, (_, at) => ({ record: { status: 'up', machine: `pc-${at}` } })),
    bucketSettings: (bucket: string) => this.settings.get(bucket) ?? DEFAULT_SETTINGS,
    clock: systemClock,
    execute: (command: Command) => Promise.resolve(this.#answer(command)),
  } as unknown as Engine;

  #answer(command: Command): Outcome {
    switch (command.kind) {
      case 'buckets':
        return {
          kind: 'buckets',
          buckets: this.buckets,
          configured: [...this.settings].map(([bucket, settings]) => ({ bucket, settings })),
          partial: [1],
        };
      case 'import-bucket': {
        const isTaken = !this.settings.has(command.bucket);
        if (isTaken) this.settings.set(command.bucket, command.settings);
        return { kind: 'bucket-imported', isTaken };
      }
      case 'set-bucket': {
        const settings = { ...this.engine.bucketSettings(command.bucket), ...command.settings };
        this.settings.set(command.bucket, settings);
        return { kind: 'settings', settings };
      }
      case 'list': {
        const entries = [1, 2, 3].map((at) => ({
          key: `k${at}`,
          live: 1,
          siblings: 1,
          contentType: 't',
          size: 1_000_000,
          writtenBy: 'ada',
          writtenAt: 0,
          hash: new Uint8Array(),
        }));
        return {
          kind: 'listed',
          entries: command.after === undefined ? entries.slice(0, 2) : entries.slice(2),
          next: command.after === undefined ? 'k2' : undefined,
          partial: [],
        };
      }
      default:
        throw new Error(command.kind);
    }
  }
}

test('a folder created in a window is stored on every device', async () => {
  const team = new FakeTeam();
  team.buckets.push('stock');
  team.settings.set('later', { ...DEFAULT_SETTINGS, n: 2 });
  const { n, w, r, merging } = await beginBucket(team.engine, 'notes');
  assert.deepEqual([n, w, r, merging], ['all', 2, 'quorum', 'auto'], 'programs read by a quorum');
  assert.equal(
    (await beginBucket(team.engine, 'stock')).n,
    3,
    'a bucket created through the API must keep its settings',
  );
  assert.equal((await beginBucket(team.engine, 'later')).n, 2, 'a configured bucket must keep its settings');
});

test('a team is asked once about folders that are not on every device', async () => {
  const team = new FakeTeam();
  assert.equal(await everywhereOffer(team.engine), null, 'expected no offer without folders');
  team.buckets.push('notes', 'stock');
  team.settings.set('notes', { ...DEFAULT_SETTINGS, n: 'all' });
  assert.deepEqual(await everywhereOffer(team.engine), { folders: 1, bytes: 3_000_000, isWhole: true });
  team.machines = 3;
  assert.equal(await everywhereOffer(team.engine), null, 'expected no offer while every device has a copy');
  team.machines = 5;
  await answerEverywhere(team.engine, false);
  assert.equal(await everywhereOffer(team.engine), null);
  assert.equal(team.engine.bucketSettings('stock').n, 3);
  assert.deepEqual(
    team.engine.bucketSettings(ASKED_BUCKET),
    DEFAULT_SETTINGS,
    'the marker bucket must have default settings',
  );
});

test('accepting the offer changes only the replication of folders', async () => {
  const team = new FakeTeam();
  team.buckets.push('notes', 'stock', 'log', PARTS_BUCKET);
  team.settings.set('stock', { ...DEFAULT_SETTINGS, n: 2, w: 'one', resolution: 'lww' });
  await answerEverywhere(team.engine, true);
  const { settings } = team;
  assert.deepEqual(settings.get('notes'), { ...DEFAULT_SETTINGS, n: 'all', w: 2 }, 'w must stay at two copies');
  assert.deepEqual(settings.get('stock'), { ...DEFAULT_SETTINGS, n: 'all', w: 'one', resolution: 'lww' });
  assert.equal(settings.has(PARTS_BUCKET), false, 'files stay at three copies');
  assert.equal(await everywhereOffer(team.engine), null);
});

test('accepting the offer never makes writes wait for every device', async () => {
  const team = new FakeTeam();
  team.buckets.push('stock', 'log');
  team.settings.set('stock', { ...DEFAULT_SETTINGS, w: 'all', r: 'one' });
  team.settings.set('log', { ...DEFAULT_SETTINGS, n: 2, w: 1, r: 'all' });
  await answerEverywhere(team.engine, true);
  assert.deepEqual(team.settings.get('stock'), { ...DEFAULT_SETTINGS, n: 'all', w: 3, r: 'one' });
  assert.deepEqual(team.settings.get('log'), { ...DEFAULT_SETTINGS, n: 'all', w: 1, r: 2 });
});
