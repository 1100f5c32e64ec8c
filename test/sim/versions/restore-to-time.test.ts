// @tier full: a long simulation; the random seeds check the same invariants
/** Restoring records to a point in time through the engine, including times that the version history does not cover. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { KeyRestorer } from '../../../main/data/history/restore-key.ts';
import type { Engine } from '../../../main/base/engine/engine.ts';
import { DEFAULT_SETTINGS, type BucketSettings, type Command } from '../../../p2p/index.ts';
import { Lab } from '../world/lab.ts';
import { everywhere, CollectionLab } from './collection-lab.ts';
import { systemClock } from '../../../main/base/runtime/clock.ts';

const MINUTE_MS = 60_000;
const NAME = { bucket: 'notes', key: 'plan' };
/** More saves than the number of versions that the history keeps. */
const SAVES = 20;

class Life {
  readonly lab: Lab;
  readonly restorer: KeyRestorer;

  constructor(settings: Partial<BucketSettings> = {}, lab = new Lab({ up: ['ada', 'ben', 'cleo'] })) {
    this.lab = lab;
    if (Object.keys(settings).length > 0)
      assert.equal(this.lab.ask('ada', { kind: 'set-bucket', bucket: NAME.bucket, settings })?.kind, 'settings');
    this.lab.run(5_000);
    const engine = {
      clock: systemClock,
      execute: (command: Command) => Promise.resolve(this.lab.ask('ada', command)),
      bucketSettings: () => ({ ...DEFAULT_SETTINGS, ...settings }),
      earliestMs: () => this.lab.core('ada').kernel.calendar.earliestMs,
    };
    this.restorer = new KeyRestorer(engine as unknown as Engine, { fallback: true });
  }

  get text(): string | undefined {
    const read = this.lab.ask('ada', { kind: 'get', ...NAME });
    assert.ok(read?.kind === 'read' && read.siblings.length === 1);
    const [only] = read.siblings;
    return only?.value && new TextDecoder().decode(only.value);
  }

  save(text: string | undefined, by = 'ada'): void {
    const read = this.lab.ask(by, { kind: 'get', ...NAME });
    assert.ok(read?.kind === 'read');
    this.#put(text, by, read.context);
  }

  /** Writes without a context, like a client that never reads. */
  saveBlindly(text: string | undefined): void {
    this.#put(text, 'ada', '');
  }

  #put(text: string | undefined, by: string, context: string): void {
    const value = text === undefined ? undefined : new TextEncoder().encode(text);
    const put = { kind: 'put', ...NAME, value, contentType: 'text/plain', ...(context !== '' && { context }) } as const;
    assert.equal(this.lab.ask(by, put)?.kind, 'written');
    this.lab.run(1_000);
  }

  /** Idles for 20 minutes. @returns The wall-clock time in the middle of the pause. */
  pause(): number {
    this.lab.run(10 * MINUTE_MS);
    const at = this.lab.member('ada').now().wallMs;
    this.lab.run(10 * MINUTE_MS);
    return at;
  }
}

test('the version from before many saves is restored', async () => {
  const life = new Life();
  life.save('yesterday');
  const at = life.pause();
  for (let save = 0; save < SAVES; save += 1) life.save(`today ${save}`);
  const found = await life.restorer.restore(NAME, at, false);
  assert.deepEqual([found.is, life.text], ['changed', 'yesterday']);
});

test('CV-13 last evening’s text is restored after a day of overwrites', async () => {
  const life = new Life({}, new Lab({ up: ['ada'] }));
  const ada = life.lab.member('ada');
  const sleep = (minutes: number): void => {
    ada.stop();
    life.lab.run(minutes * MINUTE_MS);
    ada.start();
  };
  for (const draft of ['first draft', 'second draft', 'third draft', 'final']) life.save(draft);
  sleep(4 * 60);
  const evening = ada.now().wallMs;
  sleep(10 * 60);
  for (let save = 0; save < 16; save += 1) {
    life.save(`today ${save}`);
    sleep(30);
  }
  const found = await life.restorer.restore(NAME, evening, false);
  assert.deepEqual([found.is, life.text], ['changed', 'final']);
});

test('restoring to a time when the record was deleted changes nothing', async () => {
  const life = new Life();
  life.save('old draft');
  const before = life.pause();
  life.save(undefined);
  const at = life.pause();
  life.save('new text');
  assert.deepEqual([await life.restorer.restore(NAME, at, false), life.text], [{ is: 'unknown' }, 'new text']);
  assert.deepEqual([(await life.restorer.restore(NAME, before, false)).is, life.text], ['changed', 'old draft']);
});

test('nothing is deleted where no earlier version is kept', async () => {
  const life = new Life({ resolution: 'lww', historyVersions: 0 });
  life.saveBlindly('first');
  const at = life.pause();
  life.saveBlindly('second');
  assert.deepEqual([await life.restorer.restore(NAME, at, false), life.text], [{ is: 'unknown' }, 'second']);
});

test('gaps in a history of blind writes are detected', async () => {
  const life = new Life({ resolution: 'lww', historyVersions: 3 });
  const before = life.pause();
  life.saveBlindly('v1');
  const first = life.pause();
  const times = Array.from({ length: SAVES }, (_, save) => {
    life.saveBlindly(`v${save + 2}`);
    life.lab.run(1_000);
    return life.lab.member('ada').now().wallMs;
  });
  assert.deepEqual(
    [await life.restorer.restore(NAME, times[4] ?? 0, false), life.text],
    [{ is: 'unknown' }, `v${SAVES + 1}`],
  );
  assert.deepEqual([(await life.restorer.restore(NAME, first, false)).is, life.text], ['changed', 'v1']);
  assert.deepEqual(
    [(await life.restorer.restore(NAME, before, false)).is, life.text],
    ['changed', undefined],
    'a record created later must be deleted',
  );
});

test('a blind deletion leaves no gap in the history', async () => {
  const life = new Life({ resolution: 'lww' });
  life.saveBlindly('old draft');
  const before = life.pause();
  life.saveBlindly(undefined);
  const at = life.pause();
  life.saveBlindly('new text');
  assert.deepEqual([await life.restorer.restore(NAME, at, false), life.text], [{ is: 'unknown' }, 'new text']);
  assert.deepEqual([(await life.restorer.restore(NAME, before, false)).is, life.text], ['changed', 'old draft']);
});

test('a note is kept if the tombstone of an earlier note of that name was collected', async () => {
  const lab = new CollectionLab();
  const life = new Life({}, lab);
  life.save('list of spring');
  const at = life.pause();
  life.save(undefined);
  lab.days(40);
  assert.deepEqual(lab.on(NAME.key), everywhere('nothing'));
  const before = life.pause();
  life.save('list of summer');
  assert.deepEqual([await life.restorer.restore(NAME, at, false), life.text], [{ is: 'unknown' }, 'list of summer']);
  assert.deepEqual([(await life.restorer.restore(NAME, before, false)).is, life.text], ['changed', undefined]);
});
