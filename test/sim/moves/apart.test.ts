/** Two members change notes while they cannot reach each other, and one of them moves notes. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { ApiError } from '../../../main/contract/api-error.ts';
import type { KeyName } from '../../../main/contract/index.ts';
import { followMoves } from '../../../main/data/moves/late/follow.ts';
import { resolveLog } from '../../../main/data/moves/late/rivals.ts';
import { keepTitle } from '../../../main/data/moves/moving/keep-title.ts';
import { moveKey } from '../../../main/data/moves/moving/move-key.ts';
import { movedTo, findRivalMoveTarget, loadHistoryTrail } from '../../../main/data/moves/lookup/trail.ts';
import { Acts, type VersionAt, writesOf } from '../../../main/data/moves/record/acts.ts';
import { arrivalsIn, departureMark, logOf } from '../../../main/data/moves/record/marks.ts';
import { ABANDONED_MS, readMoves } from '../../../main/data/moves/record/move-log.ts';
import { covering, DELETED_CONTENT, hashOfParts, isIn, isLive } from '../../../main/base/formats/versions.ts';
import { MOVES_BUCKET, type ReadOutcome } from '../../../p2p/index.ts';
import { writeKind } from '../../../p2p/write-id.ts';
import { apart, Desk, lettersOf, SCAN_MS, spread } from './desk.ts';
import { BUCKET, FOLDER, MoveTeam } from './team.ts';
import { nameOf } from './users.ts';

/** Leaves two rival copies of `a` at `c`. */
async function moveBothToC(ada: Desk, ben: Desk): Promise<void> {
  await ada.move('ac');
  await ben.move('ad dc');
}

const FOLLOWED: readonly (readonly [title: string, path: string, expected: Record<string, string>])[] = [
  ['a rename', 'ac', { b: '789', c: 'X2Y' }],
  ['a chain of moves', 'ac cd de', { b: '789', e: 'X2Y' }],
  ['a move back', 'ac ca', { a: 'X2Y', b: '789' }],
  ['a swap of two titles', 'ac ba cb', { a: '789', b: 'X2Y' }],
];

for (const [title, path, expected] of FOLLOWED) {
  test(`an edit follows ${title}, and keeps the mover's edit`, async () => {
    const { titles } = await apart(async (ada, ben) => {
      await ada.write('a', 'X23');
      await ada.move(path);
      await ben.write('a', '12Z');
      await ben.write('a', '12Y');
    });
    assert.deepEqual(titles, expected);
  });
}

// @tier ci, portable
test('an edit that clashes becomes a sibling at the new key, with the common ancestor', async () => {
  const { titles, ben } = await apart(async (ada, other) => {
    await ada.move('ac');
    await ada.write('c', 'X23');
    await other.write('a', 'Y23');
  });
  assert.deepEqual(titles, { b: '789', c: 'X23 Y23' });
  assert.equal(lettersOf((await ben.read('c')).base ?? assert.fail()), '123');
});

for (const isBlind of [false, true]) {
  test(`a new note at the old title stays, written ${isBlind ? 'without' : 'with'} a context`, async () => {
    const { titles, team, ben } = await apart(async (ada, other) => {
      await ada.move('ac');
      await ada.write('a', '456', isBlind);
      await other.write('a', '12Y');
    });
    assert.deepEqual(titles, { a: '456', b: '789', c: '12Y' });
    const history = await team.finish(ben.ports.history(nameOf('a')));
    const { versions } = await team.finish(loadHistoryTrail(ben.ports, nameOf('a'), history));
    assert.deepEqual(new Set(versions.map(lettersOf)), new Set(['456']));
  });
}

test('a move onto a title that was made meanwhile keeps both notes', async () => {
  const { titles } = await apart(async (ada, ben) => {
    await ada.move('ac');
    await ben.write('c', '456');
  });
  assert.deepEqual(titles, { b: '789', c: '123 456' });
});

test('an edit of a deleted note is not merged into the note that took its title', async () => {
  const { titles } = await apart(async (ada, ben) => {
    await ada.write('a', 'X89');
    await ada.write('b', undefined);
    await ada.move('ab');
    await ben.write('b', '78Y');
  });
  assert.deepEqual(titles, { b: '78Y X89' });
});

test('a move wins over a deletion, and an edit meets a later deletion at the new key', async () => {
  const { titles, team, ben } = await apart(async (ada, other) => {
    await ada.move('ac bd');
    await ada.write('d', undefined);
    await other.write('a', undefined);
    await other.write('b', '78Y');
  });
  assert.deepEqual(titles, { c: '123', d: '- 78Y' });
  assert.deepEqual(await team.finish(movedTo(ben.ports, nameOf('a'), await ben.read('a'))), nameOf('c'));
});

test('two moves of one note end as one note that asks for its title', async () => {
  const { titles, team, ben } = await apart(async (ada, other) => {
    await ada.move('ac');
    await ada.write('c', 'X23');
    await other.move('ad');
    await other.write('d', '12Y');
  });
  const [kept, other] = 'c' in titles ? ['c', 'd'] : ['d', 'c'];
  assert.deepEqual(titles, { b: '789', [kept]: 'X2Y' });
  const question = async () => team.finish(findRivalMoveTarget(ben.ports, nameOf(kept), await ben.read(kept)));
  assert.deepEqual(await question(), nameOf(other));
  await team.finish(keepTitle(ben.ports, nameOf(kept)));
  assert.equal(await question(), undefined);
});

test('two moves to the same title ask nothing', async () => {
  const { titles, team, ben } = await apart(async (ada, other) => {
    await ada.write('a', 'X23');
    await ada.move('ac');
    await other.move('ac');
  });
  assert.deepEqual(titles, { b: '789', c: 'X23' });
  assert.equal(await team.finish(findRivalMoveTarget(ben.ports, nameOf('c'), await ben.read('c'))), undefined);
});

test('a repeated move makes no second copy while the log entry is still arriving', async () => {
  const team = new MoveTeam({ members: 2 });
  const [ada, ben] = [new Desk(team, 'ada'), new Desk(team, 'ben')];
  await team.run(2_000);
  await ada.write('a', '123');
  const keys = ben.ports;
  const source = await ben.read('a');
  const log = await team.finish(keys.read({ bucket: MOVES_BUCKET, key: logOf(nameOf('a')) }));
  await ada.move('ac cd');
  const outdated = new Map([
    ['a', source],
    [logOf(nameOf('a')), log],
  ]);
  const read: typeof keys.read = async (name) => outdated.get(name.key) ?? keys.read(name);
  // A device that never had the first copy does not recognize its write id either.
  const write: typeof keys.write = (put) => keys.write({ ...put, writeId: `${put.writeId}-again` });
  await team.finish(moveKey({ ...keys, read, write }, nameOf('a'), nameOf('c')));
  await team.run(40_000);
  const letters = async (key: string) => (await ada.read(key)).siblings.filter(isLive).map(lettersOf);
  assert.deepEqual([await letters('a'), await letters('c'), await letters('d')], [[], [], ['123']]);
});

for (const fault of ['is unreadable', 'lacks its entry', 'lacks its entry after the first read'] as const)
  test(`a move waits, and keeps the origin, if an earlier move's log ${fault}`, async () => {
    const team = new MoveTeam({ members: 2 });
    const ada = new Desk(team, 'ada');
    await team.run(2_000);
    await ada.write('a', '123');
    const keys = ada.ports;
    const empty = await team.finish(keys.read({ bucket: MOVES_BUCKET, key: logOf(nameOf('a')) }));
    await ada.move('ac');
    await ada.write('a', '456');
    const origins = await ada.originsAt('a');
    let logReads = 0;
    const read: typeof keys.read = async (name) => {
      if (name.bucket !== MOVES_BUCKET) return keys.read(name);
      if (fault === 'is unreadable') throw new ApiError('QUORUM_UNREACHABLE', 'no reply');
      logReads += 1;
      return fault === 'lacks its entry' || logReads > 1 ? empty : keys.read(name);
    };
    const move = moveKey({ ...keys, read }, nameOf('a'), nameOf('d'));
    await assert.rejects(team.finish(move), { code: 'QUORUM_UNREACHABLE' });
    await ada.move('ad');
    assert.deepEqual(await ada.originsAt('d'), origins);
  });

test('a move stops waiting for a log entry that no device has, or that is long overdue', async () => {
  const team = new MoveTeam({ members: 2 });
  const ada = new Desk(team, 'ada');
  await team.run(2_000);
  const keys = ada.ports;
  const { clock } = keys;
  const content = { value: Buffer.from(spread('123')), contentType: 'text/markdown' };
  for (const key of ['a', 'b'])
    await team.finish(keys.write({ ...nameOf(key), ...content, past: departureMark({ id: hashOfParts(key) }) }));
  const unmoved = await ada.read('a');
  await ada.move('ac');
  await ada.writeOver('a', '123', unmoved);
  await team.run(40_000);
  assert.deepEqual((await ada.read('a')).siblings.map(lettersOf), ['-'], 'a late edit still follows');
  team.sim.network.block([['ada', 'ben']]);
  await assert.rejects(ada.move('bd'), { code: 'QUORUM_UNREACHABLE' });
  assert.deepEqual(await team.finish(readMoves(ada.ports, logOf(nameOf('b')))), [], 'a refused move logs nothing');
  const later = { ...clock, wallMs: () => clock.wallMs() + ABANDONED_MS };
  await team.finish(moveKey({ ...ada.ports, clock: later }, nameOf('b'), nameOf('d')));
  for (const key of ['c', 'd']) assert.deepEqual((await ada.read(key)).siblings.map(lettersOf), ['123']);
});

test('a retried edit follows a record that returns to the key of the edit without it', async () => {
  const team = new MoveTeam({ members: 2, exchangeIntervalMs: 2_000 });
  const [ada, ben] = [new Desk(team, 'ada'), new Desk(team, 'ben')];
  await team.run(2_000);
  await ada.write('a', '123');
  const { context } = await ada.read('a');
  await ada.move('ac');
  await ada.write('c', 'X23');
  const withoutEdit = await ada.read('c');
  const edit = { ...nameOf('a'), value: Buffer.from(spread('12Y')), contentType: 'text/markdown', context };
  const heal = team.sim.network.block([['ada', 'ben']]);
  await team.finish(Promise.all([ada, ben].map(({ ports }) => ports.write({ ...edit, writeId: 'edit' }))));
  heal();
  await team.run(40_000);
  await ada.moveAfterReading({ c: withoutEdit }, 'c', 'a');
  await team.run(40_000);
  assert.deepEqual((await ben.read('a')).siblings.map(lettersOf), ['X2Y']);
});

test('a record stays distinct from another whose rival copies are joined at its key', async () => {
  let isJoining = false;
  const ignores = ({ bucket }: KeyName): boolean => bucket === MOVES_BUCKET && !isJoining;
  const { team, ben } = await apart(moveBothToC, { defect: { ignores } });
  const origins = [...(await ben.originsAt('b')), ...(await ben.originsAt('c'))];
  await ben.moveAfterReading({ c: await ben.read('f') }, 'b', 'c');
  isJoining = true;
  await team.run(SCAN_MS);
  assert.deepEqual([await ben.originsAt('c 2'), await ben.originsAt('c')].flat(), origins);
});

// The result would be late too, and two members could then carry such results into each other without end.
test('edits of rival copies at one key are not carried into each other', async () => {
  let ignored: readonly string[] = [MOVES_BUCKET];
  const { team, ben } = await apart(moveBothToC, { defect: { ignores: ({ bucket }) => ignored.includes(bucket) } });
  const copies = await ben.read('c');
  ignored = [BUCKET];
  for (const letters of ['X23', '12Y']) await ben.writeOver('c', letters, copies);
  await team.run(SCAN_MS);
  const { siblings } = await ben.read('c');
  await ben.followOneWrite('c');
  const dots = (await ben.read('c')).siblings.map(({ dot }) => dot);
  assert.deepEqual(siblings.filter(({ dot }) => !dots.includes(dot)).map(lettersOf), []);
  ignored = [];
  await team.run(SCAN_MS);
  assert.deepEqual((await ben.read('c')).siblings.map(lettersOf), ['X2Y']);
});

// A version that replaces an edit without containing it would revert that edit in the next merge.
for (const isOutdated of [false, true])
  test(`an edit of joined copies is replaced only by its merge, ${isOutdated ? 'after an outdated read' : 'beside another edit'}`, async () => {
    let ignored: string = MOVES_BUCKET;
    const { team, ben } = await apart(moveBothToC, { defect: { ignores: ({ bucket }) => bucket === ignored } });
    const [c, keys] = [nameOf('c'), ben.ports];
    const follow = (first: ReadOutcome, changed: Partial<typeof keys> = {}) =>
      team.finish(followMoves({ ...keys, ...changed }, c, first));
    const copies = await ben.read('c');
    ignored = c.bucket;
    await team.run(SCAN_MS);
    await follow(await ben.read('c'));
    const joined = await ben.read('c');
    await ben.writeOver('c', 'X23', joined);
    await ben.writeOver('c', '12Y', copies);
    const uncarried = await ben.read('c');
    const edit = uncarried.siblings.find((one) => lettersOf(one) === '12Y') ?? assert.fail();
    await ben.followOneWrite('c');
    if (isOutdated) {
      const outdated = [uncarried];
      await follow(uncarried, { read: async (name) => (name.key === 'c' && outdated.pop()) || keys.read(name) });
    } else {
      await ben.writeOver('c', '1Z3', joined);
      const read = await ben.read('c');
      await follow({ ...read, siblings: read.siblings.toSorted((a, b) => lettersOf(a).localeCompare(lettersOf(b))) });
    }
    const { siblings } = await ben.read('c');
    assert.deepEqual(siblings.filter(({ past }) => isIn(past, edit)).map(lettersOf), ['X2Y']);
  });

for (const [edit, expected] of [
  ['12Y', 'X2Y'],
  ['Y23', 'X23 Y23'],
] as const)
  test(`copies that were joined in opposite directions end at one key, as ${expected}`, async (t) => {
    let ignored: readonly string[] = [MOVES_BUCKET, BUCKET];
    const { team, ben } = await apart(
      async (ada, other) => {
        await ada.move('ac');
        await ada.write('c', 'X23');
        await other.move('ad');
        await other.write('d', edit);
      },
      { defect: { ignores: ({ bucket }) => ignored.includes(bucket) } },
    );
    const keys = ben.ports;
    const log = await team.finish(keys.read({ bucket: MOVES_BUCKET, key: logOf(nameOf('a')) }));
    const before = new Map([
      ['c', await ben.read('c')],
      ['d', await ben.read('d')],
    ]);
    const read: typeof keys.read = async (name) => before.get(name.key) ?? keys.read(name);
    // Each member knows other moves, and has not seen the other's join.
    for (const { arrival } of await team.finish(readMoves(ben.ports, logOf(nameOf('a'))))) {
      const { mock } = t.mock.method(Acts.prototype, 'fateOf', () => {
        const place = arrivalsIn(covering([...before.values()].flatMap(({ siblings }) => siblings)));
        return { isLive: true, place: place.find(({ id }) => id === arrival.id), overruled: [] };
      });
      await team.finish(resolveLog({ ...keys, read }, logOf(nameOf('a')), log));
      mock.restore();
    }
    const shown = async (): Promise<readonly string[]> => {
      const reads = [await ben.read('c'), await ben.read('d')];
      return reads.map(({ siblings }) => siblings.map(lettersOf).sort().join(' ')).sort();
    };
    assert.deepEqual(await shown(), [`- ${edit}`, '- X23'].sort());
    ignored = [];
    await team.run(SCAN_MS);
    assert.deepEqual(await shown(), ['-', expected]);
    const key = (await ben.read('c')).siblings.some(isLive) ? 'c' : 'd';
    await ben.write(key, 'Z23');
    await team.run(SCAN_MS);
    assert.deepEqual([await shown(), team.failedProofs], [['-', 'Z23'], []]);
  });

// A long chain of moves can make one of the notes look like an ancestor of the other.
test('an edit beside its deletion does not absorb another note that moved with it', async (t) => {
  const team = new MoveTeam({ members: 2, exchangeIntervalMs: 2_000 });
  const [ada, ben] = [new Desk(team, 'ada'), new Desk(team, 'ben')];
  await team.run(2_000);
  const heal = team.sim.network.block([['ada', 'ben']]);
  await ada.write('a', '123');
  await ben.write('a', '456');
  heal();
  await team.run(10_000);
  await ada.move('ac');
  t.mock.method(Acts.prototype, 'basesOf', (_: VersionAt, other: VersionAt) => [other]);
  const past = covering((await ada.read('c')).siblings.filter((one) => lettersOf(one) === '123'));
  for (const content of [{ value: Buffer.from(spread('12X')), contentType: 'text/markdown' }, DELETED_CONTENT])
    await team.finish(ben.ports.write({ ...nameOf('c'), ...content, past }));
  await team.run(40_000);
  assert.deepEqual((await ben.read('c')).siblings.filter(isLive).map(lettersOf).sort(), ['12X', '456']);
});

test('in a last-writer-wins bucket, a write during the move reaches the new key', async () => {
  const team = new MoveTeam({ members: 2, settings: { ...FOLDER, resolution: 'lww' } });
  const ada = new Desk(team, 'ada');
  await team.run(2_000);
  await ada.write('a', '123');
  const keys = ada.ports;
  const write: typeof keys.write = async (put) => {
    if (put.key === 'a') await keys.write({ ...nameOf('a'), value: Buffer.from('456'), contentType: 'text/plain' });
    return keys.write(put);
  };
  const ports = { ...keys, write };
  await team.finish(moveKey(ports, nameOf('a'), nameOf('c')));
  assert.deepEqual((await ada.read('c')).siblings.map(lettersOf), ['456']);
});

test('a bucket that people merge keeps its siblings where they arose', async () => {
  const work = async (ada: Desk, ben: Desk): Promise<void> => {
    await ada.move('ac');
    await ben.write('a', '12Y');
  };
  const { titles } = await apart(work, { settings: { ...FOLDER, merging: 'people' } });
  assert.deepEqual(titles, { a: '- 12Y', b: '789', c: '123' });
});

for (const isEdited of [false, true])
  test(`merged equal copies ${isEdited ? 'with a reverted edit survive' : 'lose to'} a move to another team`, async () => {
    const { team, ben: reader } = await apart(
      async (ada, ben) => {
        if (isEdited) for (const letters of ['X23', '123']) await ada.write('a', letters);
        await ada.move('ac');
        await ben.move('ad dc');
      },
      // The copies are merged before their moves are joined.
      { defect: { ignores: ({ bucket }) => bucket === MOVES_BUCKET } },
    );
    const { siblings } = await reader.read('c');
    assert.deepEqual(siblings.map(writeKind), ['follow']);
    const { versions } = await team.finish(reader.ports.history(nameOf('a')));
    const departure = { ...writesOf(nameOf('a'), versions.at(-1)!), hasLeft: true };
    const acts = await team.finish(Acts.read(reader.ports, [writesOf(nameOf('c'), siblings[0]!)]));
    assert.equal(acts?.survives(nameOf('c'), siblings[0]!, [departure]), isEdited);
  });
