/** The scrub's pace and its store operations. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { DEFAULT_CONFIG } from '../../../../p2p/config.ts';
import { EMPTY_CONTEXT } from '../../../../p2p/causality/causal-context.ts';
import { EMPTY_OBJECT, applyWrite } from '../../../../p2p/causality/key-object.ts';
import { decodeObject, encodeObject } from '../../../../p2p/causality/object-codec.ts';
import type { Effect, Event } from '../../../../p2p/kernel/events.ts';
import type { Node } from '../../../../p2p/node/node.ts';
import { SCRUB_ROW } from '../../../../p2p/repair/scrub.ts';
import type { LeafPlace, ScanPage } from '../../../../p2p/ports.ts';
import { keyRef } from '../../../../p2p/ring/position.ts';
import { testNode } from '../node/test-node.ts';

const PACE_MS = DEFAULT_CONFIG.scrubIntervalMs;
const REST_MS = DEFAULT_CONFIG.scrubPauseMs;
const START_MS = 10 * REST_MS;
const EMPTY_PAGE: ScanPage = { records: 64, damaged: [], unlisted: [], miscounted: [], next: undefined };
const OBJECT = encodeObject(
  applyWrite(EMPTY_OBJECT, EMPTY_CONTEXT, {
    dot: { actor: 'x', counter: 1 },
    value: new Uint8Array([1]),
    contentType: '',
    writtenBy: 'ada',
    writtenAt: 0,
    writeId: 'w',
  }).object,
);

interface Asked {
  readonly atMs: number;
  readonly from: LeafPlace | undefined;
}

interface Told {
  readonly each?: () => void;
  /** Whether to report lost rows while this page is being scanned. */
  readonly loses?: (from: LeafPlace | undefined) => boolean;
  readonly startMs?: number;
}

/** Runs the node for `forMs`. `page` answers scans; everything else behaves like a healthy store. */
function run(
  node: Node,
  forMs: number,
  page: (from: LeafPlace | undefined) => ScanPage,
  { each = () => undefined, loses = () => false, startMs = START_MS }: Told = {},
) {
  const [asked, effects]: [Asked[], Effect[]] = [[], []];
  const answer = (effect: Effect, atMs: number): Event | undefined => {
    if (effect.kind === 'commit') return { kind: 'committed', token: effect.token };
    if (effect.kind === 'read') return { kind: 'read', token: effect.token, object: OBJECT };
    if (effect.kind !== 'query' || effect.query.kind !== 'scan') return undefined;
    asked.push({ atMs, from: effect.query.from });
    return { kind: 'answered', token: effect.token, answer: { kind: 'scan', ...page(effect.query.from) } };
  };
  for (let nowMs = 0; nowMs <= forMs; nowMs += 100) {
    const now = { nowMs, wallMs: startMs + nowMs };
    each();
    const waiting = [...(nowMs === 0 ? node.start(now) : node.step({ kind: 'wake' }, now))];
    for (let effect = waiting.shift(); effect !== undefined; effect = waiting.shift()) {
      effects.push(effect);
      const isLost = effect.kind === 'query' && effect.query.kind === 'scan' && loses(effect.query.from);
      if (isLost) waiting.push(...node.step({ kind: 'rows-lost' }, now));
      const event = answer(effect, nowMs);
      if (event !== undefined) waiting.push(...node.step(event, now));
    }
  }
  return { asked, effects };
}

const endless = (from: LeafPlace = { partition: 0, leaf: 0 }): ScanPage => ({
  ...EMPTY_PAGE,
  next: { partition: 0, leaf: from.leaf + 1 },
});
const rowsOf = (effects: readonly Effect[]) =>
  effects.flatMap((effect) =>
    effect.kind === 'commit'
      ? effect.batch.flatMap((one) =>
          one.kind === 'meta' && one.name === SCRUB_ROW ? [{ name: one.name, bytes: one.bytes! }] : [],
        )
      : [],
  );

test('AE-10 the scrub starts late and slows down for requests', () => {
  const quiet = run(testNode(), 10 * PACE_MS, endless);
  assert.equal(quiet.asked.length, 10);
  assert.ok(quiet.asked.every(({ atMs }) => atMs >= PACE_MS));
  assert.deepEqual(
    quiet.asked.slice(0, 3).map(({ from }) => from?.leaf),
    [undefined, 1, 2],
  );
  const busy = testNode();
  const { asked } = run(busy, 40 * PACE_MS, endless, { each: () => (busy.core.kernel.foreground += 1) });
  assert.ok(asked.length >= 9 && asked.length <= 11, `the scrub read ${asked.length} pages`);
});

test('AE-10 the scrub saves its position and resumes there after a restart', () => {
  const { effects } = run(testNode(), 130 * PACE_MS, endless);
  const rows = rowsOf(effects);
  assert.equal(rows.length, 2, 'the position must not be saved after every page');
  const { asked } = run(testNode({ remembered: rows.slice(-1) }), 2 * PACE_MS, endless);
  assert.deepEqual(asked[0]?.from, { partition: 0, leaf: 120 });
});

test('AE-10 the scrub rests after a pass, also over a restart', () => {
  const { asked, effects } = run(testNode(), 60 * PACE_MS, () => EMPTY_PAGE);
  assert.equal(asked.length, 1);
  const rows = rowsOf(effects);
  const askedFrom = (startMs: number, remembered = rows) =>
    run(testNode({ remembered }), 60 * PACE_MS, () => EMPTY_PAGE, { startMs }).asked.length;
  assert.equal(askedFrom(START_MS + REST_MS / 2), 0);
  assert.equal(askedFrom(START_MS + REST_MS), 1);
  assert.equal(askedFrom(START_MS - REST_MS), 1);
  assert.equal(
    askedFrom(START_MS, [{ name: SCRUB_ROW, bytes: new Uint8Array([7, 7]) }]),
    1,
    'a corrupt position must be ignored',
  );
});

test('AE-10 a loss found on opening starts a scrub immediately', () => {
  const rows = rowsOf(run(testNode(), 60 * PACE_MS, () => EMPTY_PAGE).effects);
  const startMs = START_MS + REST_MS / 2;
  const cutShort = run(testNode({ remembered: rows, identity: { hasLost: true } }), 2 * PACE_MS, endless, { startMs });
  assert.deepEqual(cutShort.asked[0]?.from, undefined);
  assert.ok(cutShort.asked.length > 0);
  const remembered = [...rows, ...rowsOf(cutShort.effects)].slice(-1);
  assert.equal(run(testNode({ remembered }), 60 * PACE_MS, () => EMPTY_PAGE, { startMs }).asked.length, 1);
});

test('AE-10 a loss during a pass restarts it', () => {
  const { asked, effects } = run(testNode(), 8 * PACE_MS, endless, { loses: (from) => from?.leaf === 3 });
  assert.deepEqual(
    asked.slice(0, 6).map(({ from }) => from?.leaf),
    [undefined, 1, 2, 3, undefined, 1],
  );
  const { asked: again } = run(testNode({ remembered: rowsOf(effects).slice(-1) }), 2 * PACE_MS, endless);
  assert.deepEqual(again[0]?.from, undefined);
});

test('AE-12 AE-10 losing rows ends the pause between scrubs', () => {
  const node = testNode();
  const lost = { steps: 0 };
  const { asked } = run(node, 60 * PACE_MS, () => EMPTY_PAGE, {
    each: () => {
      lost.steps += 1;
      if (lost.steps === 200) node.step({ kind: 'rows-lost' }, { nowMs: 19_900, wallMs: START_MS + 19_900 });
    },
  });
  assert.deepEqual(
    asked.map(({ atMs }) => atMs),
    [PACE_MS, 19_900 + PACE_MS],
  );
});

test('CV-1 AE-12 after rows were lost, writes are made under another actor', () => {
  const node = testNode();
  const now = { nowMs: 0, wallMs: START_MS };
  node.start(now);
  node.step({ kind: 'leased', through: 1_000 }, now);
  const actorOf = (key: string): string => {
    const effects = [
      ...node.step(
        {
          kind: 'client',
          token: 1,
          command: { kind: 'put', bucket: 'b', key, value: new Uint8Array(1), contentType: '' },
        },
        now,
      ),
    ];
    const read = effects.find((effect) => effect.kind === 'read') ?? assert.fail('expected a disk read');
    const commit =
      node
        .step({ kind: 'read', token: read.token, object: undefined }, now)
        .findLast((effect) => effect.kind === 'commit') ?? assert.fail('expected a commit');
    const written = commit.batch.find((one) => one.kind === 'object') ?? assert.fail('no object');
    return decodeObject(written.object).siblings[0]?.dot.actor ?? '';
  };
  const before = actorOf('k1');
  assert.equal(actorOf('k2'), before);
  node.step({ kind: 'rows-lost' }, now);
  assert.notEqual(actorOf('k3'), before);
});

test('AE-9 index rows and leaves are rebuilt, damaged names left alone', () => {
  const ref = keyRef('b', 'k', 8);
  const strange = { ...keyRef('b', 'other', 8), leaf: 63, partition: 7 };
  const page: ScanPage = {
    ...EMPTY_PAGE,
    damaged: [strange],
    unlisted: [ref, strange],
    miscounted: [{ partition: 3, leaf: 9 }],
  };
  const node = testNode();
  const { effects } = run(node, PACE_MS, () => page);
  const batch = effects.flatMap((effect) => (effect.kind === 'commit' ? effect.batch : []));
  const objects = batch.flatMap((one) => (one.kind === 'object' ? [one] : []));
  assert.deepEqual(
    objects.map((one) => [one.ref.key, one.object, one.leafDelta.every((byte) => byte === 0), one.keysDelta]),
    [['k', OBJECT, true, 0]],
  );
  assert.deepEqual(
    batch.filter(({ kind }) => kind === 'recount'),
    [{ kind: 'recount', partition: 3, leaf: 9 }],
  );
  assert.deepEqual(node.repair.corruptionRepair.counts, { found: 0, mended: 0, refused: 0 });
});

/** Runs `questions` checks after a loss, on a store small enough for one page. */
function checked(questions: number, isFull = false) {
  const node = testNode({ identity: { hasLost: true } });
  const now = { nowMs: 0, wallMs: START_MS };
  node.start(now);
  const partitions = Array.from({ length: node.core.team.partitions }, (_, partition) => partition);
  const said: boolean[] = [];
  for (let left = questions; left > 0; left -= 1) node.repair.scrub.check(partitions, (isSure) => said.push(isSure));
  const waiting = [...node.step({ kind: 'wake' }, now)];
  let scans = 0;
  for (let effect = waiting.shift(); effect !== undefined; effect = waiting.shift()) {
    if (effect.kind === 'commit')
      waiting.push(
        ...node.step(
          isFull
            ? { kind: 'store-failed', token: effect.token, failure: 'read-only', message: 'full' }
            : { kind: 'committed', token: effect.token },
          now,
        ),
      );
    if (effect.kind !== 'query' || effect.query.kind !== 'scan') continue;
    scans += 1;
    waiting.push(
      ...node.step(
        {
          kind: 'answered',
          token: effect.token,
          answer: { kind: 'scan', ...EMPTY_PAGE, miscounted: [{ partition: 3, leaf: 9 }] },
        },
        now,
      ),
    );
  }
  return { said, scans };
}

test('AE-13 concurrent checks after a loss share one scan', () => {
  assert.deepEqual(checked(3), { said: [true, true, true], scans: 1 });
});

test('AE-13 a check fails if a full disk cannot recount the leaves', () => {
  assert.deepEqual(checked(1, true).said, [false]);
});
