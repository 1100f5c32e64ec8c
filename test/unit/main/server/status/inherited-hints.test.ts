import assert from 'node:assert/strict';
import { test } from 'node:test';
import { closingOf } from '../../../../../main/server/status/closing.ts';
import { inheritedHints, withInherited } from '../../../../../main/server/status/inherited-hints.ts';
import type { StoreCounts } from '../../../../../p2p/ports.ts';

const NONE: StoreCounts = {
  keys: 0,
  conflicts: new Map(),
  hints: new Map(),
  hintBytes: new Map(),
  knowsHints: true,
  isCounted: true,
  fileBytes: 0,
  corrupt: 0,
  rowsRead: 0,
  readOnly: undefined,
};

test('HH-23 unknown hints make closing unsafe', () => {
  let counts: StoreCounts = { ...NONE, knowsHints: false };
  const inherited = inheritedHints({ counts: () => counts });
  const verdict = (): string => {
    const writes = withInherited({ underWay: 0, unconfirmed: 0, hereOnly: 0, isWhole: true }, inherited());
    return closingOf({ readOnly: null, isMember: true, members: 2, joining: [], hints: [], unstored: [], writes })
      .verdict;
  };
  assert.equal(verdict(), 'waiting');
  counts = { ...NONE, hints: new Map([['ben', 2]]) };
  assert.deepEqual([inherited(), verdict()], [2, 'waiting']);
  counts = NONE;
  assert.deepEqual([inherited(), verdict()], [0, 'safe']);
});

test('hints queued after startup are not inherited', () => {
  let counts: StoreCounts = { ...NONE, hints: new Map([['ben', 2]]) };
  const inherited = inheritedHints({ counts: () => counts });
  counts = {
    ...NONE,
    hints: new Map([
      ['ben', 5],
      ['cleo', 1],
    ]),
  };
  assert.equal(inherited(), 2);
});
