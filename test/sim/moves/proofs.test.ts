/** A wrong inference ends in a visible conflict or duplicate, and loses no text. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { covering, DEPARTED } from '../../../main/base/formats/versions.ts';
import { isLateEdit } from '../../../main/data/records/late-edits.ts';
import { moveKey } from '../../../main/data/moves/moving/move-key.ts';
import { type Proof, SAME } from '../../../main/data/moves/proofs/proof.ts';
import { replaceVersions } from '../../../main/data/moves/proofs/replace.ts';
import { Acts, type VersionAt } from '../../../main/data/moves/record/acts.ts';
import { asLastChanged, EMPTY_CONTEXT } from '../../../p2p/index.ts';
import { apart, Desk, lettersOf, SCAN_MS, spread } from './desk.ts';
import { runMoves } from './run-seed.ts';
import { INFERENCES } from './sabotage.ts';
import { FOLDER, LWW_BUCKET, MoveTeam } from './team.ts';
import { nameOf } from './users.ts';

async function editApartFromRename(ada: Desk, ben: Desk): Promise<void> {
  await ada.move('ac');
  await ada.write('c', 'X23');
  await ben.write('a', '12Y');
}

/** Asserts that two scans pass without a write, and without another report. */
async function assertAtRest(team: MoveTeam, proof: string): Promise<void> {
  await team.run(SCAN_MS);
  const before = [team.lastWriteMs, team.failedProofs.length];
  await team.run(SCAN_MS);
  assert.deepEqual([team.lastWriteMs, team.failedProofs.length], before);
  assert.deepEqual(new Set(team.failedProofs), new Set([proof]));
}

for (const [title, side] of [
  ['the holder', 0],
  ['the late edit', 1],
] as const)
  test(`with ${title} as a false base, both versions wait for a person`, async (t) => {
    const { mock } = t.mock.method(Acts.prototype, 'basesOf', (...sides: VersionAt[]) => [sides[side]]);
    const { team, ben, titles } = await apart(editApartFromRename);
    assert.deepEqual(titles, { b: '789', c: '12Y X23' });
    mock.restore();
    await assertAtRest(team, 'merged');
    const { siblings, base } = await ben.read('c');
    const edit = siblings.find((one) => lettersOf(one) === '12Y') ?? assert.fail();
    assert.deepEqual([edit.origin, asLastChanged(edit).writtenBy, base], ['apart', 'ben', undefined]);
  });

const LOST_EDITS = [
  ['moves a line under another heading', 'text/markdown', '# A\n- pay\n# B\n', '# A\n# B\n- pay\n'],
  ['moves a tick', 'text/markdown', '# A\n- [x] pill\n# B\n- [ ] pill\n', '# A\n- [ ] pill\n# B\n- [x] pill\n'],
  ['changes only a link', 'text/markdown', '[[A]]\n', '[[B]]\n'],
  ['changes a line of a body', 'application/json', '{"ringleaf_body":"a\\nb"}', '{"ringleaf_body":"a\\nc"}'],
  ['clears a field', 'application/json', '{"a":1,"b":2}', '{"a":1}'],
  ['adds an item to a list', 'application/json', '{"tags":["a"]}', '{"tags":["a","b"]}'],
  ['adds a file to a cell', 'application/json', '{"f":"![a](a.png)"}', '{"f":"![a](a.png) ![b](b.png)"}'],
  ['removes a file from a cell', 'application/json', '{"f":"![a](a.png) ![b](b.png)"}', '{"f":"![b](b.png)"}'],
  [
    'swaps values of two items',
    'application/json',
    '[{"n":"a","q":1},{"n":"b","q":2}]',
    '[{"n":"a","q":2},{"n":"b","q":1}]',
  ],
  ['replaces a file', 'application/pdf', '\xff1', '\xff2'],
] as const;

for (const [title, contentType, before, after] of LOST_EDITS)
  test(`a false base does not drop an edit that ${title}`, async (t) => {
    t.mock.method(Acts.prototype, 'basesOf', (_: VersionAt, late: VersionAt) => [late]);
    const team = new MoveTeam({ members: 2 });
    const ada = new Desk(team, 'ada');
    const write = (text: string, context = ''): Promise<string> =>
      team.finish(ada.ports.write({ ...nameOf('a'), value: Buffer.from(text, 'latin1'), contentType, context }));
    await team.run(2_000);
    const context = await write(before);
    await ada.move('ac');
    await write(after, context);
    await team.run(20_000);
    const texts = (await ada.read('c')).siblings.map(({ value = [] }) => Buffer.from(value).toString('latin1'));
    assert.deepEqual(texts.sort(), [before, after].sort());
  });

test('a false base does not drop an edit that the other side has made and undone', async (t) => {
  t.mock.method(Acts.prototype, 'basesOf', (_: VersionAt, late: VersionAt) => [late]);
  const { titles } = await apart(async (ada, ben) => {
    await ada.move('ac');
    for (const letters of ['1234', '123']) await ada.write('c', letters);
    await ben.write('a', '1234');
  });
  assert.deepEqual(titles, { b: '789', c: '123 1234' });
});

test('a false base does not bring back a line that an earlier edit has removed', async (t) => {
  t.mock.method(Acts.prototype, 'basesOf', (_: VersionAt, late: VersionAt) => [late]);
  const { titles } = await apart(async (ada, ben) => {
    await ada.move('ac');
    await ben.write('a', '13');
  });
  assert.deepEqual(titles, { b: '789', c: '123 13' });
});

test('a merge is checked against all edits since the move, not only the last', async (t) => {
  const first = new Array<VersionAt>();
  t.mock.method(Acts.prototype, 'basesOf', () => first);
  const { titles } = await apart(async (ada, ben) => {
    await ada.move('ac');
    await ben.write('a', 'X23');
    first.push({ name: nameOf('a'), version: (await ben.read('a')).siblings[0]! });
    await ben.write('a', 'X2Y');
  });
  assert.deepEqual(titles, { b: '789', c: '123 X2Y' });
});

test('a false base is not stored under versions that clash', async (t) => {
  const first = new Array<VersionAt>();
  t.mock.method(Acts.prototype, 'basesOf', () => first);
  const { titles, ben } = await apart(async (ada, other) => {
    await ada.move('ac');
    await ada.write('c', '12Z');
    await other.write('a', 'X23');
    first.push({ name: nameOf('a'), version: (await other.read('a')).siblings[0]! });
    await other.write('a', 'X2Y');
  });
  assert.deepEqual([titles, (await ben.read('c')).base], [{ b: '789', c: '12Z X2Y' }, undefined]);
});

test('an edit that is undone on one side does not block the same edit on the other', async () => {
  const { titles, team } = await apart(async (ada, ben) => {
    await ada.move('ac');
    await ada.write('c', 'X23');
    for (const letters of ['X23', '123', '12Y']) await ben.write('a', letters);
  });
  assert.deepEqual([titles, team.failedProofs], [{ b: '789', c: 'X2Y' }, []]);
});

test('after a failed proof, an edit stays at its old key if the new bucket keeps one version', async (t) => {
  t.mock.method(Acts.prototype, 'basesOf', (_: VersionAt, late: VersionAt) => [late]);
  const team = new MoveTeam({ members: 2, hasLwwBucket: true });
  const ada = new Desk(team, 'ada');
  await team.run(2_000);
  await ada.write('a', '123');
  const unmoved = await ada.read('a');
  const to = { bucket: LWW_BUCKET, key: 'c' };
  await team.finish(moveKey(ada.ports, nameOf('a'), to));
  await ada.writeOver('a', '12Y', unmoved);
  await assertAtRest(team, 'merged');
  const [left, moved] = [await ada.read('a'), await team.finish(ada.ports.read(to))];
  assert.deepEqual([left.siblings.map(lettersOf).sort(), moved.siblings.map(lettersOf)], [['-', '12Y'], ['123']]);
  assert.equal(await team.finish(isLateEdit(ada.ports, nameOf('a'), left)), false);
});

test('a deletion does not take a late edit that it had not seen', async (t) => {
  t.mock.method(Acts.prototype, 'survives', () => false);
  const { titles, team } = await apart(async (ada, ben) => {
    await ada.move('ac');
    await ada.write('c', undefined);
    await ben.write('a', '12Y');
  });
  assert.deepEqual(titles, { b: '789', c: '- 12Y' });
  await assertAtRest(team, 'deleted');
});

test('a write that covers a live version without a proof is refused', async () => {
  const team = new MoveTeam({ members: 2 });
  const ada = new Desk(team, 'ada');
  await team.run(2_000);
  await ada.write('a', '123');
  const { siblings, context } = await ada.read('a');
  const [version] = siblings;
  const other = { ...version!, value: Buffer.from(spread('12X')) };
  const proofs: readonly (Proof | undefined)[] = [
    undefined,
    SAME,
    { kind: 'relinked' },
    { kind: 'copied', copies: [other] },
  ];
  for (const over of [{ past: covering(siblings) }, { past: EMPTY_CONTEXT, context }])
    for (const proof of proofs) {
      const writing = replaceVersions(ada.ports, { name: nameOf('a'), siblings }, other, { id: [], ...over }, proof);
      await assert.rejects(team.finish(writing), { code: 'HAS_SIBLINGS' });
    }
  assert.deepEqual((await ada.read('a')).siblings, siblings);
});

test('in a last-writer-wins bucket, every write needs a proof', async () => {
  const team = new MoveTeam({ members: 2, settings: { ...FOLDER, resolution: 'lww' } });
  const ada = new Desk(team, 'ada');
  await team.run(2_000);
  await ada.write('a', '123');
  const key = { name: nameOf('a'), siblings: (await ada.read('a')).siblings };
  const writing = replaceVersions(ada.ports, key, DEPARTED, { id: [], past: EMPTY_CONTEXT });
  await assert.rejects(team.finish(writing), { code: 'HAS_SIBLINGS' });
});

test('in a last-writer-wins bucket, an edit after an interrupted move stays, and can be moved', async () => {
  const team = new MoveTeam({ members: 2, settings: { ...FOLDER, resolution: 'lww' } });
  const ada = new Desk(team, 'ada');
  await team.run(2_000);
  await ada.write('a', '123');
  const keys = ada.ports;
  const write: typeof keys.write = (put) => (put.key === 'a' ? Promise.reject(new Error('stopped')) : keys.write(put));
  await assert.rejects(team.finish(moveKey({ ...keys, write }, nameOf('a'), nameOf('c'))), /stopped/);
  await ada.write('a', '12Y');
  await assert.rejects(ada.move('ac'), { code: 'KEY_EXISTS' });
  await ada.write('c', undefined);
  await ada.move('ac');
  assert.deepEqual((await ada.read('c')).siblings.map(lettersOf), ['12Y']);
});

async function sabotage(seeds: readonly number[]): Promise<void> {
  let refused = 0;
  for (const seed of seeds) {
    const run = await runMoves(seed, { sabotage: INFERENCES[seed % INFERENCES.length] });
    assert.equal(run.violation?.message, undefined, `npm run sim -- moves --sabotage all --first ${seed}`);
    refused += run.failedProofs.length;
  }
  assert.ok(refused > 0, 'the sabotage must make proofs fail');
}

// @tier ci
test('sabotaged seeds that lost an edit without proofs lose nothing', () => sabotage([10, 11, 15, 41, 211, 227, 312]));

// @tier full
test('sabotaged seeds 1 to 200 lose nothing', () => sabotage(Array.from({ length: 200 }, (_, at) => at + 1)));
