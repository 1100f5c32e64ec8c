/** The check of a merge accepts what `autoMerge` makes from the true base, and refuses the loss of an edit. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { covering } from '../../main/base/formats/versions.ts';
import { checkMerged } from '../../main/data/moves/proofs/check.ts';
import { VersionGraph } from '../../main/data/moves/proofs/version-graph.ts';
import { autoMerge } from '../../main/shared/merge/auto-merge.ts';
import { mergeVersionOf } from '../../main/base/formats/values.ts';
import { EMPTY_CONTEXT, type ReadSibling } from '../../p2p/index.ts';
import { SeededRandom } from '../sim/world/random.ts';

const SEEDS = Number(process.env['PROOF_SEEDS'] ?? 1_500);
const NAME = { bucket: 'notes', key: 'a' };
const LINES = [
  '',
  '',
  '# H',
  '## H',
  '# G',
  'one',
  'two',
  '- [ ] a',
  '- [x] a',
  '- [ ] b',
  '  - c',
  '- c',
  '---',
  '| a | b |',
];
const TAGS = ['a', 'b', 'c', 'd'];
const ITEMS = [{ t: 'a' }, { t: 'b' }, { t: 'a', done: true }];

function edited<T>(list: readonly T[], choices: readonly T[], random: SeededRandom): readonly T[] {
  const at = random.between(0, list.length);
  const changed = list.toSpliced(at, random.between(0, 1), ...(random.chance(0.7) ? [random.pick(choices)] : []));
  return random.chance(0.3) ? edited(changed, choices, random) : changed;
}

function drawNotes(random: SeededRandom): readonly string[] {
  const base = Array.from({ length: random.between(2, 7) }, () => random.pick(LINES));
  return [base, edited(base, LINES, random), edited(base, LINES, random)].map((lines) => `${lines.join('\n')}\n`);
}

function drawRows(random: SeededRandom): readonly string[] {
  const [body, ...bodies] = drawNotes(random);
  const base = { ringleaf_body: body, tags: TAGS.slice(0, 2), items: ITEMS.slice(0, 2), price: 1 };
  const sides = bodies.map((text) => ({
    ...base,
    ...random.pick<object>([
      { ringleaf_body: text },
      { tags: edited(base.tags, TAGS, random) },
      { items: edited(base.items, ITEMS, random) },
      { price: random.between(2, 3) },
    ]),
  }));
  return [base, ...sides].map((row) => JSON.stringify(row));
}

for (const [contentType, draw] of [
  ['text/markdown', drawNotes],
  ['application/json', drawRows],
] as const)
  test(`${contentType}: a true merge has a proof, and one without a new line has none`, () => {
    const versionOf = (text: string, dot: string, past = EMPTY_CONTEXT): ReadSibling => ({
      value: Buffer.from(text),
      contentType,
      dot,
      past,
      writeId: dot,
      writtenAt: 0,
      writtenBy: dot,
    });
    let merges = 0;
    for (let seed = 1; seed <= SEEDS; seed += 1) {
      const [text = '', ...texts] = draw(new SeededRandom(seed, contentType));
      const base = versionOf(text, 'ada:1');
      const sides = texts.map((one, at) => versionOf(one, `side${at}:1`, covering([base])));
      const graph = new VersionGraph(
        [...sides, base].map((version) => ({ name: NAME, version, content: version })),
        [],
      );
      const check = (result: string) =>
        checkMerged(graph, [graph.nodes[0]!, graph.nodes[1]!], { result: versionOf(result, 'merge:1') });
      const merged = autoMerge(sides.map(mergeVersionOf), mergeVersionOf(base));
      const [ours = '', theirs = ''] = texts;
      const message = JSON.stringify([text, ...texts, merged?.value]);
      if (merged !== undefined) assert.equal(check(merged.value), 'holds', message);
      if (['one', 'two'].some((word) => theirs.includes(word) && !(text + ours).includes(word)))
        assert.equal(check(ours), 'fails', message);
      merges += Number(merged !== undefined);
    }
    assert.ok(merges > SEEDS / 3, 'most edits must merge');
  });
