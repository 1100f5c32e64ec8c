import assert from 'node:assert/strict';
import { test } from 'node:test';
import { type CausalContext, EMPTY_CONTEXT } from '../../../../p2p/causality/causal-context.ts';
import { commonBaseOf, hasLatestCommon } from '../../../../p2p/causality/common-base.ts';
import { applyWrite, EMPTY_OBJECT, merge } from '../../../../p2p/causality/key-object.ts';
import { decodeSibling, encodeSibling } from '../../../../p2p/causality/object-codec.ts';
import type { StoredSibling } from '../../../../p2p/causality/sibling.ts';
import { selectVersions } from '../../../../p2p/causality/version-selection.ts';
import { findOtherBase } from '../../../sim/checkers/bases.ts';
import { SeededRandom } from '../../../sim/world/random.ts';

const SEEDS = 1_500;
const ACTORS = ['a', 'b', 'c'];

/** Writes of three replicas with skewed clocks. Clients use recent contexts, from reads and from their own writes. */
function drawWrites(random: SeededRandom): readonly StoredSibling[] {
  const objects = new Map(ACTORS.map((actor) => [actor, EMPTY_OBJECT]));
  const contexts: CausalContext[] = [EMPTY_CONTEXT];
  return Array.from({ length: random.between(4, 14) }, (_, index) => {
    const dot = { actor: random.pick(ACTORS), counter: index + 1 };
    const facts = { value: Uint8Array.of(index), contentType: '', writtenBy: dot.actor, writeId: `w${index}` };
    const before = merge(objects.get(dot.actor)!, objects.get(random.pick(ACTORS))!);
    const writtenAt = index + random.between(0, 3);
    const { object, context } = applyWrite(before, random.pick(contexts.slice(-3)), { ...facts, dot, writtenAt });
    objects.set(dot.actor, object);
    contexts.push(random.chance(0.7) ? object.context : context);
    return object.siblings.find((one) => one.dot.counter === dot.counter)!;
  });
}

function latestIn(history: readonly StoredSibling[], commonTo: readonly CausalContext[]): readonly StoredSibling[] {
  return Array.from(selectVersions(history, { commonTo }, encodeSibling), ([, bytes]) => decodeSibling(bytes));
}

/** Compares each local proof with the full search. Histories have gaps, and some are in no causal order. */
function compareProofs(select: typeof latestIn): { readonly oldBases: number; readonly complaints: readonly string[] } {
  const complaints: string[] = [];
  let oldBases = 0;
  for (let seed = 1; seed <= SEEDS; seed += 1) {
    const random = new SeededRandom(seed, 'bases');
    const writes = drawWrites(random).toReversed();
    const contexts = writes.slice(0, random.between(2, 3)).map(({ seen }) => seen);
    const [kept = [], ...others] = ACTORS.map(() => writes.filter(() => random.chance(0.8)));
    const own = random.chance(0.2) ? kept.toReversed() : kept;
    const selected = select(own, contexts);
    if (!hasLatestCommon(contexts, selected)) continue;
    const base = commonBaseOf(contexts, selected);
    oldBases += Number(base?.isOld);
    const complaint = findOtherBase(contexts, base, own, others);
    if (complaint !== undefined) complaints.push(`seed ${seed}: ${complaint}`);
  }
  return { oldBases, complaints };
}

// @tier ci, portable
test('a base that is proven locally is the base of the full search', () => {
  const { oldBases, complaints } = compareProofs(latestIn);
  assert.deepEqual(complaints, []);
  assert.ok(oldBases > SEEDS / 20, `only ${oldBases} bases were old`);
});

// @tier ci, portable
test('the comparison notices a selection that ignores concurrent ancestors by one actor', () => {
  const { complaints } = compareProofs((history, contexts) =>
    latestIn(history, contexts).filter(
      ({ dot }, _, all) => !all.some((one) => one.dot.actor === dot.actor && one.dot.counter > dot.counter),
    ),
  );
  assert.notDeepEqual(complaints, []);
});

test('only the latest common ancestor of a chain is loaded, or its parent if it is damaged', () => {
  const upTo = (counter: number): CausalContext => ({ upper: new Map([['a', counter]]), except: [] });
  const facts = { value: undefined, contentType: '', writtenBy: 'a', writtenAt: 0, writeId: '' };
  const chain = [5, 4, 3, 2].map((counter) => ({ ...facts, dot: { actor: 'a', counter }, seen: upTo(counter - 1) }));
  const loadedWithout = (damaged: number): readonly number[] => {
    const loaded: number[] = [];
    const load = (version: StoredSibling): Uint8Array | undefined => {
      loaded.push(version.dot.counter);
      return version.dot.counter === damaged ? undefined : encodeSibling(version);
    };
    assert.equal([...selectVersions(chain, { commonTo: [upTo(5), upTo(4)] }, load)].length, 1);
    return loaded;
  };
  assert.deepEqual(loadedWithout(0), [4]);
  assert.deepEqual(loadedWithout(4), [4, 3]);
});
