/** Expiry of old versions of keys that are not written. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { DEFAULT_CONFIG } from '../../../../p2p/config.ts';
import { EMPTY_CONTEXT, withWrite } from '../../../../p2p/causality/causal-context.ts';
import type { KeyObject } from '../../../../p2p/causality/sibling.ts';
import { EMPTY_OBJECT, applyWrite } from '../../../../p2p/causality/key-object.ts';
import { encodeObject } from '../../../../p2p/causality/object-codec.ts';
import type { Effect, Event } from '../../../../p2p/kernel/events.ts';
import type { Node, NodeInit } from '../../../../p2p/node/node.ts';
import type { HistoryRow } from '../../../../p2p/ports.ts';
import { keyRef } from '../../../../p2p/ring/position.ts';
import { testNode } from '../node/test-node.ts';

const DAY_MS = 24 * 3_600_000;
const WALL_MS = 1_000 * DAY_MS;

type Answers = (effect: Effect) => Event | undefined;

/**
 * Runs the node for `forMs` in one-second steps, answering its effects.
 * @returns All effects.
 */
function run(node: Node, forMs: number, answer: Answers): Effect[] {
  const all: Effect[] = [];
  for (let nowMs = 0; nowMs <= forMs; nowMs += 1_000) {
    const now = { nowMs, wallMs: WALL_MS + nowMs };
    const waiting = [...(nowMs === 0 ? node.start(now) : node.step({ kind: 'wake' }, now))];
    for (let effect = waiting.shift(); effect !== undefined; effect = waiting.shift()) {
      all.push(effect);
      const event = answer(effect);
      if (event !== undefined) waiting.push(...node.step(event, now));
    }
  }
  return all;
}

function written(object: KeyObject, counter: number): KeyObject {
  const seen = counter === 1 ? EMPTY_CONTEXT : withWrite(EMPTY_CONTEXT, { actor: 'x', counter: 1 });
  return applyWrite(object, seen, {
    dot: { actor: 'x', counter },
    value: new Uint8Array([counter]),
    contentType: '',
    writtenBy: 'ada',
    writtenAt: 0,
    writeId: `${counter}`,
  }).object;
}

const row = (key: string, days: number, versions = 1): HistoryRow => ({
  bucket: 'b',
  key,
  versions,
  oldestKeptAt: WALL_MS - days * DAY_MS,
});
const conflict = written(written(written(EMPTY_OBJECT, 1), 2), 3);

interface Given {
  readonly keys?: number;
  readonly forMs?: number;
  readonly remembered?: NodeInit['remembered'];
}

const CURSOR_ROW = 'self/history-sweep/1';
const REST_MS = 60_000;

function sweep(
  rows: readonly HistoryRow[],
  { keys = rows.length, forMs = REST_MS + 20_000, remembered = [] }: Given = {},
) {
  const asked: (string | undefined)[] = [];
  const node = testNode({ remembered, config: { historySweepPauseMs: REST_MS } });
  const effects = run(node, forMs, (effect) => {
    if (effect.kind === 'read') return { kind: 'read', token: effect.token, object: encodeObject(conflict) };
    if (effect.kind === 'commit') return { kind: 'committed', token: effect.token };
    if (effect.kind !== 'query') return undefined;
    if (effect.query.kind === 'leaf-entries') {
      const { partition, leaves } = effect.query;
      const entries = rows
        .map(({ bucket, key }) => ({ ref: keyRef(bucket, key, node.core.team.partitions), hash: new Uint8Array() }))
        .filter(({ ref }) => ref.partition === partition && ref.leaf >= leaves.first && ref.leaf <= leaves.last);
      return { kind: 'answered', token: effect.token, answer: { kind: 'leaf-entries', entries } };
    }
    if (effect.query.kind !== 'histories') return undefined;
    const { afterId, limit } = effect.query;
    asked.push(afterId);
    const page = rows.filter(({ key }) => afterId === undefined || `b\0${key}` > afterId).slice(0, limit);
    return { kind: 'answered', token: effect.token, answer: { kind: 'histories', rows: page, keys } };
  });
  const dropped = effects.flatMap((effect) =>
    effect.kind === 'commit' ? effect.batch.filter((one) => one.kind === 'history') : [],
  );
  const cursors = effects
    .flatMap((effect) => (effect.kind === 'commit' ? effect.batch : []))
    .flatMap((one) => (one.kind === 'meta' && one.name === CURSOR_ROW ? [one.bytes] : []));
  return { asked, effects, dropped, cursors };
}

test('ST-8 a sweep drops old versions but keeps the base', () => {
  const { dropped, effects } = sweep([row('fresh', 29), row('landmarks', 1, 40), row('many', 1, 41), row('old', 31)]);
  assert.deepEqual(
    dropped.map(({ ref }) => ref.key),
    ['many', 'old'],
  );
  for (const { added, retention } of dropped) {
    assert.deepEqual([added, retention.versions, retention.siblings.length], [[], 10, 2]);
    assert.ok(Math.abs(retention.keptSince - (WALL_MS - 30 * DAY_MS)) < 2 * REST_MS);
  }
  assert.ok(
    !effects.some((effect) => effect.kind === 'notify' && effect.notice.kind !== 'members'),
    'a sweep must not notify of a write',
  );
});

test('ST-8 a sweep goes page by page, with a rest between', () => {
  const rows = Array.from({ length: 130 }, (_, index) => row(String(index).padStart(3, '0'), 1));
  const { asked, dropped } = sweep(rows);
  assert.deepEqual(asked, [undefined, ...['063', '127'].map((key) => `b\0${key}`)]);
  assert.deepEqual(dropped, []);
});

const MANY = Array.from({ length: 8_000 }, (_, index) => row(`secret ${String(index).padStart(4, '0')}`, 1));
const idAfter = (count: number): string => `b\0${MANY[count - 1]!.key}`;

test('ST-8 pages grow so that a pass takes a day', () => {
  const keys = (2_000 * DAY_MS) / DEFAULT_CONFIG.historySweepIntervalMs;
  assert.equal(sweep(MANY, { keys }).asked[2], idAfter(64 + 2_000));
});

// @tier ci, portable
test('ST-8 a pass continues after a restart, from a cursor without key names', () => {
  const bytes = sweep(MANY, { forMs: REST_MS + 121 * DEFAULT_CONFIG.historySweepIntervalMs }).cursors.at(-1)!;
  assert.ok(!Buffer.from(bytes).includes('secret'));
  const given = { remembered: [{ name: CURSOR_ROW, bytes }], forMs: 40_000 };
  const resumed = sweep(MANY, given);
  assert.equal(resumed.asked[0], idAfter(120 * 64));
  assert.deepEqual(resumed.cursors, [undefined], 'the end of the pass deletes the cursor');
  assert.equal(sweep(MANY.toSpliced(120 * 64 - 1, 1), given).asked[0], idAfter(60 * 64));
  assert.deepEqual(sweep(MANY.slice(0, 10), given).asked, [undefined]);
});

test('ST-8 a pass starts over if its cursor is unreadable', () => {
  assert.deepEqual(sweep([], { remembered: [{ name: CURSOR_ROW, bytes: Uint8Array.of(3) }] }).asked, [undefined]);
});
