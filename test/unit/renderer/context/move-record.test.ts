/** Moving records with siblings, against the real engine and its automatic merges. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { MergeScheduler } from '../../../../main/records/merge-scheduler.ts';
import { DEFAULT_SETTINGS } from '../../../../p2p/index.ts';
import { Lab } from '../../../sim/lab.ts';
import { labClient } from '../lab-client.ts';

const { moveWithAttachments } = await import('../../../../renderer/context/move-attachments.ts');
const { moveRecord } = await import('../../../../renderer/context/move-record.ts');
const { runUndo, undoOfWrite } = await import('../../../../renderer/features/history/undo.ts');

const PLAN = { bucket: 'notes', key: 'plan' };
const NEXT = { bucket: 'notes', key: 'Plan 2027' };

function setUp() {
  const lab = new Lab({ up: ['ada', 'ben'] });
  const client = labClient(lab, 'ada');
  /** A `null` text deletes the record. */
  const write = (by: string, text: string | null): void => {
    const read = lab.ask(by, { kind: 'get', ...PLAN, r: 'one' });
    assert.ok(read?.kind === 'read');
    const value = text === null ? undefined : new TextEncoder().encode(text);
    const put = {
      kind: 'put',
      ...PLAN,
      value,
      contentType: text === null ? '' : 'text/markdown',
      w: 'any',
      ...(read.context !== '' && { context: read.context }),
    } as const;
    assert.equal(lab.ask(by, put)?.kind, 'written');
    lab.run(1_000);
  };
  const textsAt = async (name: typeof PLAN): Promise<readonly (string | null)[]> => {
    lab.run(3_000);
    return (await client.get(name)).siblings.map(({ value }) => value).toSorted();
  };
  /** Creates siblings by writing on both members during a partition. */
  const apart = (ada: string | null, ben: string | null): void => {
    const meet = lab.isolate('ben');
    write('ada', ada);
    write('ben', ben);
    meet();
    lab.until('both versions are there', () => {
      const read = lab.ask('ada', { kind: 'get', ...PLAN, r: 'one' });
      return read?.kind === 'read' && read.siblings.length === 2;
    });
  };
  /** Runs the automatic merge and returns whether one version remains. */
  const mergesByItself = (name: typeof PLAN): boolean => {
    const ada = lab.member('ada');
    const merges = new MergeScheduler({
      self: 'ada',
      execute: (...asked: Parameters<typeof ada.execute>) => ada.execute(...asked),
      bucketSettings: () => ({ ...DEFAULT_SETTINGS, merging: 'auto' }),
      ownersOf: () => ['ada', 'ben'],
      after: () => () => undefined,
      nowMs: () => lab.queue.nowMs,
      failed: assert.fail,
    } as unknown as ConstructorParameters<typeof MergeScheduler>[0]);
    let isOne = false;
    merges.merge(name, (is) => (isOne = is));
    lab.run(3_000);
    return isOne;
  };
  return { lab, client, write, apart, textsAt, mergesByItself };
}

test('WN-163 siblings without a known ancestor stay a conflict after a rename', async () => {
  const { client, write, apart, textsAt, mergesByItself } = setUp();
  for (const text of ['Open', 'Order paint\nCancel the contract', null]) write('ada', text);
  apart('Order paint\nCancel the contract', 'Buy brushes');
  assert.equal(mergesByItself(PLAN), false);
  await moveWithAttachments(client, { from: PLAN, to: NEXT });
  assert.equal(mergesByItself(NEXT), false);
  assert.deepEqual(await textsAt(NEXT), ['Buy brushes', 'Order paint\nCancel the contract']);
});

test('WN-163 versions that the user unmerged stay unmerged after a rename', async () => {
  const { client, write, apart, textsAt, mergesByItself } = setUp();
  write('ada', 'Red paint\n\nFour brushes');
  apart('Blue paint\n\nFour brushes', 'Red paint\n\nFive brushes');
  const before = await client.get(PLAN);
  assert.equal(mergesByItself(PLAN), true);
  const {
    context,
    siblings: [merged],
  } = await client.get(PLAN);
  assert.ok(merged !== undefined && merged.value !== null);
  await runUndo(
    client,
    undoOfWrite(
      PLAN,
      before,
      { context, hereOnly: false, acks: 1, needed: 1, copies: [], siblings: 1 },
      { ...merged, value: merged.value },
    ),
  );
  await moveWithAttachments(client, { from: PLAN, to: NEXT });
  assert.equal(mergesByItself(NEXT), false);
  assert.deepEqual(await textsAt(NEXT), ['Blue paint\n\nFour brushes', 'Red paint\n\nFive brushes']);
});

test('WN-163 mergeable siblings still merge automatically after a rename', async () => {
  const { client, write, apart, textsAt, mergesByItself } = setUp();
  write('ada', 'Red paint\n\nFour brushes');
  apart('Blue paint\n\nFour brushes', 'Red paint\n\nFive brushes');
  await moveWithAttachments(client, { from: PLAN, to: NEXT });
  assert.equal(mergesByItself(NEXT), true);
  assert.deepEqual(await textsAt(NEXT), ['Blue paint\n\nFive brushes']);
});

test('WN-163 a deletion that conflicts with an edit moves with it', async () => {
  for (const isKnown of [true, false]) {
    const { client, write, apart, textsAt, mergesByItself } = setUp();
    write('ada', 'Order paint');
    apart('Order white paint', null);
    const get: typeof client.get = async (name) => {
      const { base, ...read } = await client.get(name);
      return isKnown && base !== undefined ? { ...read, base } : read;
    };
    await moveRecord({ ...client, get }, PLAN, NEXT);
    assert.equal(mergesByItself(NEXT), false);
    assert.deepEqual(await textsAt(NEXT), ['Order white paint', null]);
  }
});

test('WN-163 a conflict cannot move to a last-write-wins folder', async () => {
  for (const [ada, ben] of [
    ['Order white paint', null],
    ['Order white paint', 'Order paint at once'],
  ] as const) {
    const { lab, client, write, apart, textsAt } = setUp();
    assert.equal(
      lab.ask('ada', { kind: 'set-bucket', bucket: 'log', settings: { resolution: 'lww' } })?.kind,
      'settings',
    );
    write('ada', 'Order paint');
    apart(ada, ben);
    const before = await textsAt(PLAN);
    await assert.rejects(moveWithAttachments(client, { from: PLAN, to: { bucket: 'log', key: 'plan' } }), {
      message: 'It waits to be merged, and log keeps only the later of two edits. Merge it first.',
    });
    assert.deepEqual(await textsAt(PLAN), before);
  }
});
