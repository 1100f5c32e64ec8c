/** How one member sends and receives unsaved text. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import {
  ALL_KEYS,
  OPEN_FORGET_MS,
  OPEN_ANNOUNCE_MS,
  TYPING_THROTTLE_MS,
  WINDOWS_PER_KEY_MAX,
} from '../../../../p2p/gossip/live-typing.ts';
import type { Effect, Now } from '../../../../p2p/kernel/events.ts';
import type { Node } from '../../../../p2p/node/node.ts';
import { testNode } from '../node/test-node.ts';

const at = (nowMs: number): Now => ({ nowMs, wallMs: nowMs });

function team(): Node {
  const node = testNode({ others: ['ben', 'cleo'] });
  node.start(at(0));
  node.core.kernel.isWatched = true;
  for (const member of ['ben', 'cleo'])
    node.step({ kind: 'peer', event: { kind: 'connected', member, address: '' } }, at(0));
  return node;
}

const says = (node: Node, unsaved: string | undefined, nowMs = 0, window = 'w'): readonly Effect[] =>
  node.step(
    { kind: 'client', token: 1, command: { kind: 'say-typing', bucket: 'b', key: 'k', window, unsaved } },
    at(nowMs),
  );

const hears = (
  node: Node,
  from: string,
  unsaved: string,
  { nowMs = 0, key = 'k', window = from, isOpen = true } = {},
): readonly Effect[] =>
  node.step(
    { kind: 'message', from, message: { kind: 'typing', bucket: 'b', key, window, isOpen, unsaved } },
    at(nowMs),
  );

const told = (effects: readonly Effect[]): unknown[] =>
  effects.flatMap((effect) =>
    effect.kind === 'send' && effect.message.kind === 'typing'
      ? [[effect.to, effect.message.isOpen, effect.message.unsaved]]
      : [],
  );
const noticed = (effects: readonly Effect[]): unknown[] =>
  effects.flatMap((effect) =>
    effect.kind === 'notify' && effect.notice.kind === 'typing' ? [[effect.notice.window, effect.notice.unsaved]] : [],
  );

test('typed text goes only where the key is open', () => {
  const node = team();
  assert.deepEqual(told(says(node, 'a')), [
    ['ben', true, ''],
    ['cleo', true, ''],
  ]);
  assert.deepEqual(told(says(node, 'ab', 10)), []);
  const met = hears(node, 'ben', 'B', { nowMs: 20 });
  assert.deepEqual([noticed(met), told(met)], [[['ben', 'B']], [['ben', true, 'ab']]]);
  const typed = says(node, 'abc', 30);
  assert.deepEqual(told(typed), [['ben', true, 'abc']]);
  assert.deepEqual(typed.find((effect) => effect.kind === 'reply')?.outcome, {
    kind: 'typing',
    windows: [{ key: 'k', member: 'ben', window: 'ben', unsaved: 'B' }],
  });
  assert.deepEqual(told(says(node, undefined, 40)), [['ben', false, '']]);
  assert.ok(
    typed.every((effect) => effect.kind !== 'commit'),
    'typing must not be persisted',
  );
});

test('updates for keys that are not open locally are ignored', () => {
  const node = team();
  assert.deepEqual(noticed(hears(node, 'ben', 'B')), []);
  says(node, '');
  assert.deepEqual(noticed(hears(node, 'ben', 'B', { key: 'other' })), []);
  hears(node, 'ben', 'B');
  says(node, undefined);
  assert.deepEqual(says(node, '').find((effect) => effect.kind === 'reply')?.outcome, { kind: 'typing', windows: [] });
});

test('rapid updates are coalesced to the latest', () => {
  const node = team();
  says(node, '');
  hears(node, 'ben', '1');
  assert.deepEqual(noticed(hears(node, 'ben', '2', { nowMs: 1 })), []);
  assert.deepEqual(noticed(hears(node, 'ben', '3', { nowMs: 2 })), []);
  assert.deepEqual(noticed(node.step({ kind: 'wake' }, at(TYPING_THROTTLE_MS))), [['ben', '3']]);
  assert.deepEqual(noticed(hears(node, 'ben', '3', { nowMs: 900 })), [], 'an unchanged update must cause no notice');
});

test("two windows on one device receive each other's updates", () => {
  const node = team();
  says(node, '', 0, 'one');
  assert.deepEqual(noticed(says(node, 'x', 5, 'two')), [['two', 'x']]);
  assert.deepEqual(noticed(says(node, undefined, 99, 'two')), [['two', undefined]]);
});

test('a window is removed when it closes the key or falls silent', () => {
  const node = team();
  says(node, '');
  hears(node, 'ben', 'B');
  hears(node, 'cleo', 'C');
  assert.deepEqual(noticed(hears(node, 'ben', '', { isOpen: false, nowMs: 50 })), [['ben', undefined]]);
  const later: unknown[] = [];
  for (let nowMs = 1_000; nowMs <= OPEN_FORGET_MS + OPEN_ANNOUNCE_MS; nowMs += 1_000) {
    if (nowMs % OPEN_ANNOUNCE_MS === 0) says(node, '', nowMs);
    later.push(...noticed(node.step({ kind: 'wake' }, at(nowMs))));
  }
  assert.deepEqual(later, [['cleo', undefined]]);
});

test('a window with the folder open receives updates for every key', () => {
  const node = team();
  says(node, 'a');
  assert.deepEqual(
    told(hears(node, 'ben', '', { key: ALL_KEYS, nowMs: 10 })),
    [['ben', true, 'a']],
    'a table that opens later must get the current text',
  );
  assert.deepEqual(told(says(node, 'ab', 20)), [['ben', true, 'ab']]);
  hears(node, 'ben', '', { key: ALL_KEYS, nowMs: 30, isOpen: false });
  assert.deepEqual(told(says(node, 'abc', 40)), []);
  const folder = team();
  folder.step(
    {
      kind: 'client',
      token: 1,
      command: { kind: 'say-typing', bucket: 'b', key: ALL_KEYS, window: 'table', unsaved: '' },
    },
    at(0),
  );
  assert.deepEqual(noticed(hears(folder, 'ben', 'B', { key: 'any' })), [['ben', 'B']]);
  assert.deepEqual(noticed(hears(folder, 'cleo', 'C', { key: 'other' })), [['cleo', 'C']]);
  says(folder, '', 10, 'form');
  const close = (key: string, window: string): unknown =>
    folder.step(
      { kind: 'client', token: 1, command: { kind: 'say-typing', bucket: 'b', key, window, unsaved: undefined } },
      at(20),
    );
  close(ALL_KEYS, 'table');
  assert.deepEqual(
    noticed(hears(folder, 'ben', 'Ben', { key: 'any', nowMs: 30 })),
    [],
    'a closed folder must get no notice',
  );
});

test('the number of tracked windows is bounded', () => {
  const node = team();
  says(node, '');
  for (let number = 0; number < 2 * WINDOWS_PER_KEY_MAX; number += 1) hears(node, 'ben', 'B', { window: `w${number}` });
  const reply = says(node, 'a', 1).find((effect) => effect.kind === 'reply');
  assert.ok(reply?.outcome.kind === 'typing');
  assert.equal(reply.outcome.windows.length, WINDOWS_PER_KEY_MAX - 1);
  assert.deepEqual(noticed(hears(node, 'zoe', 'Z')), [], 'a non-member must be ignored');
});
