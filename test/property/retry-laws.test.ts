/** CV-11: a write counts once, however often and wherever it is retried, even after it was replaced. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { sha256 } from '@noble/hashes/sha2.js';
import * as fc from 'fast-check';
import type { CausalContext } from '../../p2p/causality/causal-context.ts';
import { EMPTY_CONTEXT } from '../../p2p/causality/causal-context.ts';
import type { KeyObject, ReplacedWrite, StoredSibling } from '../../p2p/causality/sibling.ts';
import { EMPTY_OBJECT, merge, applyWrite } from '../../p2p/causality/key-object.ts';
import { decodeObject, encodeObject } from '../../p2p/causality/object-codec.ts';
import { distinctWrites, dotOfWrite, isReused, REPLACED_MAX, replacedBy } from '../../p2p/causality/replaced-writes.ts';

const REPLICAS = 3;
const replica = fc.nat(REPLICAS - 1);
const action = fc.oneof(
  /** A new write coordinated by replica `by`, either without a context or after a read from replica `at`. */
  fc.record({ kind: fc.constant('write' as const), at: replica, by: replica, blind: fc.boolean() }),
  /** A retry of an earlier write with its original context, on any replica. */
  fc.record({ kind: fc.constant('retry' as const), at: replica, which: fc.nat() }),
  fc.record({ kind: fc.constant('merge' as const), at: replica, from: replica }),
);

const attemptOf = (writeId: string) => ({ writeId, value: new Uint8Array([1]), contentType: '' });

interface Attempt {
  readonly id: string;
  readonly seen: CausalContext;
  /** The writes listed in the context token of the preceding read. */
  readonly told: readonly ReplacedWrite[];
  /** The ids that the writer had read, and all ids that those had replaced. */
  readonly over: ReadonlySet<string>;
}

class Team {
  readonly replicas: KeyObject[] = Array.from({ length: REPLICAS }, () => EMPTY_OBJECT);
  readonly attempts: Attempt[] = [];
  /** True once any write has received a second dot. */
  hasRetried = false;
  #counter = 0;

  write(at: number, by: number, blind: boolean): void {
    const before = this.replicas[at]!;
    const over = new Set<string>();
    if (!blind)
      for (const { writeId } of before.siblings) for (const id of [writeId, ...this.#over(writeId)]) over.add(id);
    const told = blind ? [] : (replacedBy(before.siblings) ?? []);
    const attempt = { id: `w${this.attempts.length}`, seen: blind ? EMPTY_CONTEXT : before.context, told, over };
    this.attempts.push(attempt);
    this.#make(by, attempt);
  }

  retry(at: number, which: number): void {
    const attempt = this.attempts[which % Math.max(1, this.attempts.length)];
    if (attempt !== undefined) this.#make(at, attempt);
  }

  merge(at: number, from: number): void {
    this.replicas[at] = merge(this.replicas[at]!, decodeObject(encodeObject(this.replicas[from]!)));
  }

  shown(): readonly StoredSibling[] {
    return distinctWrites(this.replicas.reduce(merge).siblings);
  }

  #over(id: string): ReadonlySet<string> {
    return this.attempts.find((attempt) => attempt.id === id)?.over ?? new Set();
  }

  /** Applies a write to one replica as the real coordinator would, unless the replica recognizes it as a retry. */
  #make(at: number, { id, seen, told }: Attempt): void {
    const before = this.replicas[at]!;
    if (dotOfWrite(before, attemptOf(id)) !== undefined) return;
    const known = new Set(before.siblings.flatMap(({ writeId }) => [writeId, ...this.#over(writeId)]));
    // Skip the check after a retry: the retry's dot does not list what the first attempt replaced on other replicas.
    if (!this.hasRetried && known.size <= REPLACED_MAX)
      assert.ok(!known.has(id), `${id} was written again although it is known to be replaced`);
    this.#counter += 1;
    const dot = { actor: `a${at}`, counter: this.#counter };
    this.hasRetried ||= this.replicas.some((replica) => dotOfWrite(replica, attemptOf(id)) !== undefined);
    this.replicas[at] = applyWrite(
      before,
      seen,
      { dot, value: new Uint8Array([1]), contentType: '', writtenBy: '', writtenAt: 0, writeId: id },
      { tokenWrites: told },
    ).object;
  }
}

function play(actions: readonly (typeof action extends fc.Arbitrary<infer S> ? S : never)[]): Team {
  const team = new Team();
  for (const step of actions) {
    if (step.kind === 'write') team.write(step.at, step.by, step.blind);
    if (step.kind === 'retry') team.retry(step.at, step.which);
    if (step.kind === 'merge') team.merge(step.at, step.from);
  }
  return team;
}

test('CV-11 any number of retries shows one sibling at most', async () => {
  await fc.assert(
    fc.property(fc.array(action, { maxLength: REPLACED_MAX + 4, size: 'max' }), (actions) => {
      const team = play(actions);
      const shown = team.shown().map(({ writeId }) => writeId);
      assert.deepEqual(shown, [...new Set(shown)], 'a write is shown twice');
      const replaced = new Set(team.attempts.filter(({ id }) => shown.includes(id)).flatMap(({ over }) => [...over]));
      assert.deepEqual(
        shown.filter((id) => replaced.has(id)),
        [],
        'a replaced write was resurrected',
      );
    }),
    { numRuns: 3_000 },
  );
});

// @tier ci, portable
test('CV-11 a write is hidden only if another write replaced it', async () => {
  await fc.assert(
    fc.property(fc.array(action, { maxLength: 20, size: 'max' }), (actions) => {
      const team = play(actions);
      const all = team.replicas.reduce(merge).siblings;
      const shown = new Set(team.shown().map(({ writeId }) => writeId));
      const replaced = new Set(team.attempts.flatMap(({ over }) => [...over]));
      assert.ok(all.length === 0 || shown.size > 0);
      for (const { writeId } of all) assert.ok(shown.has(writeId) || replaced.has(writeId), `${writeId} is hidden`);
    }),
    { numRuns: 3_000 },
  );
});

/** Builds a key where write `over` is replaced, a blind write is replaced by eight siblings, and those are merged. */
function mergeOfMany(over: string, idOf: (index: number) => string): KeyObject {
  let counter = 0;
  const add = (object: KeyObject, seen: CausalContext, writeId: string): ReturnType<typeof applyWrite> => {
    counter += 1;
    return applyWrite(object, seen, {
      ...attemptOf(writeId),
      dot: { actor: 'a', counter },
      writtenBy: '',
      writtenAt: 0,
    });
  };
  const first = add(EMPTY_OBJECT, EMPTY_CONTEXT, over);
  const second = add(first.object, first.context, '~second');
  const blind = add(second.object, EMPTY_CONTEXT, 'blind');
  let { object } = blind;
  for (let index = 0; index < REPLACED_MAX; index += 1) object = add(object, blind.context, idOf(index)).object;
  assert.equal(object.siblings.length, REPLACED_MAX + 1);
  return add(object, object.context, 'merge').object;
}

test('CV-110 replaced write ids that siblings share are stored once', () => {
  for (const idOf of [(index: number) => `~${index}`, (index: number) => `sibling ${index}`]) {
    const merged = mergeOfMany('over', idOf);
    assert.notEqual(dotOfWrite(merged, attemptOf('over')), undefined);
    assert.notEqual(dotOfWrite(merged, attemptOf('blind')), undefined);
    const late = applyWrite(EMPTY_OBJECT, EMPTY_CONTEXT, {
      ...attemptOf('over'),
      dot: { actor: 'z', counter: 1 },
      writtenBy: '',
      writtenAt: 0,
    }).object;
    assert.deepEqual(
      distinctWrites(merge(merged, late).siblings).map(({ writeId }) => writeId),
      ['merge'],
    );
  }
});

test('CV-110 a write made on many coordinators uses one slot', () => {
  const made = (actor: string, writeId: string): KeyObject =>
    applyWrite(EMPTY_OBJECT, EMPTY_CONTEXT, {
      ...attemptOf(writeId),
      dot: { actor, counter: 1 },
      writtenBy: '',
      writtenAt: 0,
    }).object;
  const retried = Array.from({ length: REPLACED_MAX }, (_, index) => made(`b${index}`, 'retried'));
  const all = retried.reduce(merge, made('a', 'first'));
  const { object } = applyWrite(all, all.context, {
    ...attemptOf('merge'),
    dot: { actor: 'c', counter: 1 },
    writtenBy: '',
    writtenAt: 0,
  });
  for (const id of ['first', 'retried']) assert.notEqual(dotOfWrite(object, attemptOf(id)), undefined, id);
});

test('CV-11 a write that cannot be retried adds no metadata to later writes', () => {
  const of = (counter: number, writeId: string): Parameters<typeof applyWrite>[2] => ({
    dot: { actor: 'a', counter },
    value: undefined,
    contentType: '',
    writtenBy: '',
    writtenAt: 0,
    writeId,
  });
  const once = applyWrite(EMPTY_OBJECT, EMPTY_CONTEXT, of(1, '~own')).object;
  assert.equal(applyWrite(once, once.context, of(2, 'given')).object.siblings[0]?.replaced, undefined);
});

test('CV-11 a write without an id is never taken for another', () => {
  const one = applyWrite(EMPTY_OBJECT, EMPTY_CONTEXT, {
    dot: { actor: 'a', counter: 1 },
    value: undefined,
    contentType: '',
    writtenBy: '',
    writtenAt: 0,
    writeId: '',
  });
  const two = applyWrite(one.object, EMPTY_CONTEXT, {
    dot: { actor: 'a', counter: 2 },
    value: undefined,
    contentType: '',
    writtenBy: '',
    writtenAt: 0,
    writeId: '',
  });
  assert.equal(distinctWrites(two.object.siblings).length, 2);
  assert.equal(dotOfWrite(two.object, attemptOf('')), undefined);
});

test('QP-42 a write id reused with another value is a different write', () => {
  const attempt = (text: string) => ({ writeId: 'nightly', value: new TextEncoder().encode(text), contentType: 't/p' });
  const of = (actor: string, text: string): Parameters<typeof applyWrite>[2] => ({
    ...attempt(text),
    dot: { actor, counter: 1 },
    writtenBy: '',
    writtenAt: 0,
  });
  const one = applyWrite(EMPTY_OBJECT, EMPTY_CONTEXT, of('a', 'one')).object;
  const replaced = applyWrite(one, one.context, { ...of('b', 'new'), writeId: 'other' }).object;
  for (const object of [one, replaced]) {
    assert.deepEqual(dotOfWrite(object, attempt('one')), { actor: 'a', counter: 1 });
    assert.deepEqual([dotOfWrite(object, attempt('two')), isReused(object, attempt('two'))], [undefined, true]);
    assert.equal(isReused(object, { ...attempt('two'), writeId: 'unheard' }), false);
  }
  assert.equal(dotOfWrite(one, { ...attempt('one'), contentType: 't/x' }), undefined);
  assert.equal(dotOfWrite(one, { ...attempt(''), value: undefined }), undefined);
  const apart = applyWrite(EMPTY_OBJECT, EMPTY_CONTEXT, of('c', 'two')).object;
  assert.equal(distinctWrites(merge(one, apart).siblings).length, 2, 'two clients with one id lose nothing');
  assert.equal(distinctWrites(merge(replaced, apart).siblings).length, 2);
  assert.equal(
    distinctWrites(merge(replaced, { ...one, context: { upper: new Map([['a', 1]]), except: [] } }).siblings).length,
    1,
  );
});

test('CV-11 older stores remember a write by its id alone', () => {
  const object = applyWrite(EMPTY_OBJECT, EMPTY_CONTEXT, {
    dot: { actor: 'b', counter: 1 },
    value: new Uint8Array(),
    contentType: '',
    writtenBy: '',
    writtenAt: 0,
    writeId: 'later',
  }).object;
  const tag = sha256(new TextEncoder().encode('earlier')).slice(0, 8);
  const before = {
    ...object,
    siblings: object.siblings.map((sibling) => ({ ...sibling, replaced: [{ tag, dot: { actor: 'a', counter: 7 } }] })),
  };
  assert.deepEqual(dotOfWrite(before, attemptOf('earlier')), { actor: 'a', counter: 7 });
  assert.equal(dotOfWrite(before, attemptOf('other')), undefined);
});
