/** Tests when a member merges automatically and when it leaves the merge to other owners. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { AutoMerge } from '../../../../../main/data/records/auto-merge.ts';
import type { Command, Outcome, ReadSibling } from '../../../../../p2p/index.ts';
import { DEFAULT_SETTINGS } from '../../../../../p2p/index.ts';
import { EMPTY_CONTEXT } from '../../../../../p2p/causality/causal-context.ts';
import type { KeyName } from '../../../../../main/contract/index.ts';
import { systemClock } from '../../../../../main/base/runtime/clock.ts';
import { KeyOrder } from '../../../../../main/base/engine/key-order.ts';
import { openKeys } from '../../../../../main/base/engine/keys.ts';
import { testScope, VirtualClock } from '../../../../virtual-time.ts';

type Put = Extract<Command, { kind: 'put' }>;

const NAME = { bucket: 'notes', key: 'plan' };
const version = (dot: string, text: string, origin?: 'apart'): ReadSibling => ({
  value: Buffer.from(text),
  contentType: 'text/plain',
  dot,
  writtenBy: 'ada',
  writtenAt: 0,
  writeId: '',
  past: EMPTY_CONTEXT,
  ...(origin && { origin }),
});
const BASE = version('ada:1', 'a\n\nb\n\nc\n');
const EDITS = [version('ada:2', 'A\n\nb\n\nc\n'), version('ben:1', 'a\n\nb\n\nC\n')];

/** One key in an auto-merging bucket, owned by ben, ada and cleo in that order. */
class Key {
  siblings: readonly ReadSibling[] = EDITS;
  readonly puts: Put[] = [];
  merging: 'auto' | 'people' = 'auto';
  #tell: (name: KeyName) => void = () => undefined;

  readonly engine = {
    onConflict: (handler: (name: KeyName) => void) => {
      this.#tell = handler;
      return () => undefined;
    },
    bucketSettings: () => ({ ...DEFAULT_SETTINGS, merging: this.merging }),
    ownersOf: () => ['ben', 'ada', 'cleo'],
    clock: systemClock,
    keyOrder: new KeyOrder(),
    execute: (command: Command): Promise<Outcome> => Promise.resolve(this.#answer(command)),
  };

  conflict(): void {
    this.#tell(NAME);
  }

  #answer(command: Command): Outcome {
    if (command.kind === 'get')
      return {
        kind: 'read',
        context: 'c',
        siblings: this.siblings,
        base: BASE,
        replies: [],
        needed: 1,
        acks: 1,
        isMaybeStale: false,
      };
    if (command.kind !== 'put') return { kind: 'buckets', buckets: [], configured: [], partial: [] };
    this.puts.push(command);
    this.siblings = [version(`me:${this.puts.length}`, String(command.value))];
    return { kind: 'written', context: 'd', copies: [], needed: 1, acks: 1, siblings: 1, hereOnly: false };
  }
}

function start(
  context: TestContext,
  self: string,
): { readonly key: Key; readonly merging: AutoMerge; readonly after: (ms: number) => Promise<void> } {
  const clock = new VirtualClock();
  const scope = testScope(clock);
  const key = new Key();
  const merging = new AutoMerge(scope, { engine: key.engine, moves: openKeys(key.engine), self });
  context.after(() => assert.deepEqual(scope.warnings, []));
  return { key, merging, after: (ms) => clock.advance(ms) };
}

test('the first owner merges first, the next one later', async (context) => {
  const ben = start(context, 'ben');
  ben.key.conflict();
  await ben.after(1_900);
  assert.equal(ben.key.puts.length, 0, 'the owner must wait for the member that has the key open');
  await ben.after(200);
  assert.deepEqual(
    ben.key.puts.map(({ value, context: seen }) => [String(value), seen]),
    [['A\n\nb\n\nC\n', 'c']],
  );
});

test('an owner skips a key that another owner has merged', async (context) => {
  const cleo = start(context, 'cleo');
  cleo.key.conflict();
  await cleo.after(2_000);
  cleo.key.siblings = [version('ben:2', 'A\n\nb\n\nC\n')];
  await cleo.after(6_000);
  assert.equal(cleo.key.puts.length, 0);
  cleo.key.siblings = [...cleo.key.siblings, version('ada:3', 'a\n\nB\n\nc\n')];
  cleo.key.conflict();
  await cleo.after(2_000);
  await cleo.after(6_000);
  assert.equal(cleo.key.puts.length, 1, 'a late version is merged again');
});

test('the write id depends on the versions, not on the member', async (context) => {
  const { key, merging } = start(context, 'ada');
  for (const siblings of [EDITS, EDITS.toReversed(), [...EDITS, version('cleo:1', 'a\n\nB\n\nc\n')]]) {
    key.siblings = siblings;
    assert.equal(await merging.merge(NAME), true);
  }
  const [first, second, third] = key.puts.map(({ writeId }) => writeId);
  assert.match(first ?? '', /^merged-[\w-]{43}$/);
  assert.equal(second, first);
  assert.notEqual(third, first);
});

test('a bucket set to manual merging is not merged', async (context) => {
  const { key, merging } = start(context, 'ada');
  key.merging = 'people';
  assert.equal(await merging.merge(NAME), false);
  key.merging = 'auto';
  key.siblings = [version('ada:2', 'A\n\nb\n\nc\n', 'apart'), version('ben:1', 'a\n\nb\n\nC\n')];
  assert.equal(await merging.merge(NAME), false);
  assert.equal(key.puts.length, 0);
});

test('a key is merged ten times a minute at most', async (context) => {
  const { key, merging } = start(context, 'ada');
  for (let time = 0; time < 12; time += 1) {
    key.siblings = EDITS;
    await merging.merge(NAME);
  }
  assert.equal(key.puts.length, 10);
});
