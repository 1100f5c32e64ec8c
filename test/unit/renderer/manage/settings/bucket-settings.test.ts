/** The explanation of a bucket's settings, and the form that edits them. */
import '../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { BucketInfo, Params } from '../../../../../main/contract/index.ts';
import {
  quorumSizeOf,
  validateSettings,
  explainSettings,
  type BucketSettings,
} from '../../../../../renderer/manage/settings/bucket-text.ts';

const { BucketSettingsForm } = await import('../../../../../renderer/manage/settings/bucket-settings.svelte.ts');

const DEFAULTS: BucketSettings = {
  n: 3,
  r: 'quorum',
  w: 'quorum',
  sloppy: false,
  resolution: 'siblings',
  historyVersions: 10,
  historyDays: 30,
  search: true,
  merging: 'people',
};
const said = (change: Partial<BucketSettings>, machines = 5): string => {
  const { replication, editing } = explainSettings({ ...DEFAULTS, ...change }, machines);
  return [...replication, ...editing].join('\n');
};
const warned = (change: Partial<BucketSettings>, machines = 5): string =>
  explainSettings({ ...DEFAULTS, ...change }, machines).warnings.join('\n');

test("quorum sizes match the engine's", () => {
  assert.deepEqual(
    [1, 2, 3, 4, 5].map((copies) => quorumSizeOf('quorum', copies)),
    [1, 2, 2, 3, 3],
  );
  assert.deepEqual(
    [quorumSizeOf('all', 3), quorumSizeOf('one', 3), quorumSizeOf('any', 3), quorumSizeOf(5, 3)],
    [3, 1, 1, 3],
  );
});

test('the defaults are explained and cause no warning', () => {
  const words = said({});
  for (const part of [
    'stored on 3 different devices',
    'saved once 2 of 3 devices have written it',
    'still works with 1 device offline',
    'Opening an item reads 2 of 3 copies',
    'latest saved version. Offline edits appear once they have synced',
    'both versions are kept',
    'previous 10 versions',
    'for 30 days',
  ]) {
    assert.ok(words.includes(part), `expected ${part} in:\n${words}`);
  }
  for (const machines of [1, 2, 5]) assert.equal(warned({}, machines) + warned({ n: 'all', w: 2 }, machines), '');
});

test('the explanation accounts for a team smaller than N', () => {
  assert.match(said({}, 2), /should be stored on 3 devices\. The team only has 2, so items are stored on all of them/);
  assert.match(said({ w: 'all' }, 2), /all 2 devices/);
  assert.match(said({ sloppy: true }, 2), /the app syncs the change later, and scripts get an error/);
  assert.doesNotMatch(said({}, 1), /get an error/);
  assert.match(said({}, 1), /The team only has 1, so items are stored on that device/);
  assert.match(said({ n: 'all' }, 4), /stored on every device \(currently 4\)/);
});

test('risky settings cause warnings', () => {
  assert.match(warned({ n: 1 }), /lost if its device is lost/);
  assert.match(warned({ w: 'any' }), /on only one device/);
  assert.match(warned({ w: 1 }), /on only one device/);
  assert.match(warned({ w: 'all', sloppy: false }), /one device is offline, scripts may be unable/);
  assert.equal(warned({ w: 'all', sloppy: true }), '');
  assert.match(warned({ resolution: 'lww' }), /discarded without warning/);
  assert.match(warned({ resolution: 'lww', historyVersions: 0 }), /can’t be restored/);
});

test('r and w decide whether readers see the last save', () => {
  assert.match(said({ r: 'one', w: 'quorum' }), /may show the previous version/);
  assert.match(said({ r: 'one', w: 'one' }), /may show the previous version/);
  assert.match(said({ r: 'all', w: 'any' }), /may show the previous version/);
  assert.match(said({ sloppy: true }), /or warns that offline devices may have a newer one/);
  assert.match(
    said({ n: 'all', w: 2 }, 7),
    /Opening an item reads 6 of 7 copies\..*\n.*shows the latest saved version/,
  );
});

test('impossible numbers cannot be saved', () => {
  assert.deepEqual(validateSettings(DEFAULTS), {});
  assert.deepEqual(Object.keys(validateSettings({ ...DEFAULTS, r: 4, w: 5, historyVersions: 101, historyDays: NaN })), [
    'r',
    'w',
    'historyVersions',
    'historyDays',
  ]);
  assert.deepEqual(validateSettings({ ...DEFAULTS, n: 'all', r: 9, w: 9, historyVersions: 0, historyDays: 3_650 }), {});
});

function setUp() {
  const buckets = new Map<string, BucketSettings>([
    ['a', DEFAULTS],
    ['b', { ...DEFAULTS, n: 5 }],
  ]);
  const sent: Params<'setBucket'>[] = [];
  const world = { error: null as Error | null };
  const saved: string[] = [];
  const form = new BucketSettingsForm({
    api: {
      getBucket: ({ bucket }) =>
        world.error ? Promise.reject(world.error) : Promise.resolve({ bucket, ...buckets.get(bucket)! }),
      setBucket: (params) => {
        sent.push(params);
        if (world.error) return Promise.reject(world.error);
        const { bucket, ...change } = params;
        buckets.set(bucket, { ...buckets.get(bucket)!, ...change });
        return Promise.resolve({ bucket, ...buckets.get(bucket)! } satisfies BucketInfo);
      },
    },
    onSaved: (bucket) => saved.push(bucket),
  });
  return { form, buckets, sent, saved, world };
}

test('only changed settings are sent', async () => {
  const { form, buckets, sent, saved } = setUp();
  await form.show('a');
  assert.equal(form.canSave, false);
  form.change({ n: 2 });
  buckets.set('a', { ...DEFAULTS, resolution: 'lww' });
  await form.save();
  assert.deepEqual(sent, [{ bucket: 'a', n: 2 }]);
  assert.deepEqual([form.known?.n, form.known?.resolution, form.isChanged], [2, 'lww', false]);
  assert.deepEqual(saved, ['a']);
});

test('unsaved changes survive switching buckets', async () => {
  const { form, buckets } = setUp();
  await form.show('a');
  form.change({ historyVersions: 3 });
  await form.show('b');
  assert.deepEqual([form.draft?.n, form.isChanged], [5, false]);
  buckets.set('a', { ...DEFAULTS, n: 4 });
  await form.show('a');
  assert.deepEqual(form.changes, { historyVersions: 3 });
  assert.equal(form.draft?.n, 4);
  form.discard();
  await form.show('b');
  await form.show('a');
  assert.equal(form.isChanged, false);
});

test('a failed save keeps the change and can be repeated', async () => {
  const { form, world } = setUp();
  world.error = new Error('not now');
  await form.show('a');
  assert.deepEqual([form.draft, form.error], [null, 'Not now.']);
  world.error = null;
  await form.refresh();
  form.change({ sloppy: true });
  world.error = new Error('disk full');
  await form.save();
  assert.deepEqual([form.error, form.changes, form.saving], ['Disk full.', { sloppy: true }, false]);
  world.error = null;
  await form.refresh();
  assert.deepEqual([form.error, form.changes], [null, { sloppy: true }]);
});

test('invalid settings are not sent', async () => {
  const { form, sent } = setUp();
  await form.show('a');
  form.change({ w: 4 });
  assert.equal(form.canSave, false);
  await form.save();
  assert.deepEqual(sent, []);
});
