/** Permanent ids while two members cannot reach each other. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { listKeyOf } from '../../../main/data/ids/registry-format.ts';
import { hasCode } from '../../../main/shared/reads.ts';
import { IDS_BUCKET } from '../../../p2p/index.ts';
import { FOLDER } from '../moves/team.ts';
import { nameOf, TITLES } from '../moves/users.ts';
import { startTeam } from './team.ts';

const LWW = { ...FOLDER, resolution: 'lww' } as const;
const PATHS = [
  ['a rename', 'ac', 'c', 'b'],
  ['a chain of moves', 'ac cd de', 'e', 'b'],
  ['a move back', 'ac ca', 'a', 'b'],
  ['a swap of two titles', 'ac ba cb', 'b', 'a'],
] as const;

for (const [title, path, ofA, ofB] of PATHS)
  for (const settings of [FOLDER, LWW])
    // @tier ci, portable
    test(`an id that is issued apart follows ${title}, and outlives the move log (${settings.resolution})`, async () => {
      const { ada, ben, apart, find } = await startTeam({ settings });
      const [a, b] = await apart(async () => {
        await ada.move(path);
        return [await ben.id('a'), await ben.id('b')] as const;
      });
      await ada.forgetMoves();
      assert.deepEqual([await find(a), await find(b)], [ofA, ofB]);
      assert.equal(await ada.id(ofA), a);
    });

for (const isBlind of [false, true])
  // @tier ci, portable
  test(`a new record at the old title, written ${isBlind ? 'without' : 'with'} a context, has its own id`, async () => {
    const { ada, ben, apart, find } = await startTeam();
    const [old, fresh] = await apart(async () => {
      await ada.move('ac');
      await ada.write('a', 'new', isBlind);
      return [await ben.id('a'), await ada.id('a')] as const;
    });
    assert.deepEqual([await find(old), await find(fresh)], ['c', 'a']);
    await ben.move('ad');
    assert.deepEqual([await find(old), await find(fresh)], ['c', 'd']);
  });

// @tier ci, portable
test('the move of another record with the same title does not take the id along', async () => {
  const { ada, ben, apart, find } = await startTeam();
  const id = await apart(async () => {
    await ada.write('c', 'of Ada');
    await ada.move('cd');
    await ben.write('c', 'of Ben');
    return ben.id('c');
  });
  assert.equal(await find(id), 'c');
  await ada.move('ce', 'bare');
  assert.equal(await find(id), 'e');
});

// @tier ci, portable
test('the id of a deleted record does not pass to the record that is moved to its title', async () => {
  const { ada, ben, apart, find } = await startTeam();
  const id = await apart(async () => {
    await ada.write('a', undefined);
    await ada.move('ba ac');
    return ben.id('a');
  });
  assert.equal(await find(id), 'deleted');
});

// @tier ci, portable
test('two records that meet at a title and are joined keep both ids', async () => {
  const { team, ada, ben, apart, find } = await startTeam();
  const a = await ada.id('a');
  const c = await apart(async () => {
    await ada.move('ac');
    await ben.write('c', 'C');
    return ben.id('c');
  });
  assert.deepEqual([await find(a), await find(c)], ['c', 'c']);
  await ada.write('c', 'A and C');
  await ada.move('cd');
  await team.run(10_000);
  assert.deepEqual([await find(a), await find(c)], ['d', 'd']);
});

test('two ids that are issued apart for one record both follow two moves that are made apart', async () => {
  const { ada, ben, apart, find } = await startTeam();
  const [one, other] = await apart(async () => {
    const ids = [await ada.id('a'), await ben.id('a')] as const;
    await ada.move('ac');
    await ben.move('ad');
    return ids;
  });
  await ada.forgetMoves();
  assert.deepEqual(await ada.read(await find(one)), ['A']);
  assert.equal(await find(other), await find(one));
  assert.equal(await ada.id(await find(one)), await ben.id(await find(one)));
});

test('a later move updates both ids that were issued apart', async () => {
  const { ada, ben, apart, find } = await startTeam();
  const [one, other] = await apart(async () => [await ada.id('a'), await ben.id('a')] as const);
  await ada.move('ac');
  await ada.forgetMoves();
  assert.deepEqual([await find(one), await find(other)], ['c', 'c']);
});

test('an id follows a move that did not update it, also after writes without a context', async () => {
  const { team, ada, ben, find } = await startTeam({ settings: LWW });
  const id = await ben.id('a');
  await ada.write('a', 'A1', true);
  await ada.move('ac', 'bare');
  await ada.write('c', 'A2', true);
  await ada.write('a', 'new', true);
  await team.run(10_000);
  await ada.forgetMoves();
  assert.equal(await find(id), 'c');
});

// @tier ci, portable
test('the daily scan updates an entry whose move was missed', async () => {
  const { team, ada, ben, find } = await startTeam({ exchangeIntervalMs: 600_000 });
  const id = await ben.id('a');
  for (const device of [ada, ben]) device.handlers.clear();
  await ada.move('ac', 'bare');
  await team.run(21 * 60_000);
  await ada.forgetMoves();
  assert.equal(await find(id), 'c');
});

// @tier ci
test('an id is not given to another record when the move log has dropped its move', async () => {
  const { team, ada, ben, apart, find } = await startTeam();
  const id = await apart(async () => {
    for (let count = 0; count < 34; count += 1) {
      await ada.move(`a${String.fromCharCode(0x100 + count)}`);
      await ada.write('a', `record ${count}`);
    }
    await ada.move('ad');
    await team.run(30_000);
    return ben.id('a');
  });
  assert.equal(await find(id), 'deleted');
});

for (let seed = 1; seed <= Number(process.env['ID_SEEDS'] ?? 8); seed += 1)
  // @tier ci
  test(`each id leads to its own record after random moves that are made apart (seed ${seed})`, async () => {
    const { ada, ben, apart, find } = await startTeam({ seed });
    let state = seed;
    const pick = <T>(items: readonly T[]): T => {
      state = (state * 48_271) % 0x7fff_ffff;
      return items[(state >> 8) % items.length] ?? assert.fail();
    };
    const texts = new Map<string, string>();
    const step = async (name: string): Promise<void> => {
      const [device, title] = [pick([ada, ben]), pick(TITLES)];
      const [text, ...others] = await device.read(title);
      if (others.length > 0) return;
      if (text === undefined) return pick([true, false, false]) ? device.write(title, name) : undefined;
      if (pick([true, false])) {
        const id = await device.issue(title);
        if (id !== null && !texts.has(id)) texts.set(id, text);
        return;
      }
      await device
        .move(title + pick(TITLES.filter((one) => one !== title)), pick(['job', 'bare'] as const))
        .catch((error: unknown) =>
          assert.ok(hasCode(error, 'KEY_EXISTS') || hasCode(error, 'QUORUM_UNREACHABLE'), String(error)),
        );
    };
    for (let round = 0; round < 3; round += 1) {
      await apart(async () => {
        for (let count = 0; count < 20; count += 1) await step(`record ${round}.${count}`);
      });
      for (const [id, text] of texts) {
        const place = await find(id);
        assert.ok((await ada.read(place)).includes(text), `round ${round}: the id of "${text}" leads to ${place}`);
      }
    }
  });

/** Where an id leads without the move log, if the members looked up the move while its key's list was missing. */
async function findAfterLateList({ isArrivalIgnored = false } = {}): Promise<string> {
  const { team, ada, ben, find } = await startTeam();
  const id = await ada.id('a');
  const writeList = async (value: Buffer | undefined): Promise<void> => {
    await team.run(15_000);
    if (value !== undefined && isArrivalIgnored) for (const { handlers } of [ada, ben]) handlers.clear();
    const list = { bucket: IDS_BUCKET, key: listKeyOf(nameOf('a')), contentType: 'text/plain' };
    await team.finish(team.portsOf('ada').write({ ...list, value }));
  };
  await writeList(undefined);
  await ada.move('ac', 'bare');
  await writeList(Buffer.from(id));
  await team.run(15_000);
  await ada.forgetMoves();
  return find(id);
}

test('an id follows a move when its key’s list arrives late', async () => assert.equal(await findAfterLateList(), 'c'));

// @tier full
test('caught: the arrival of a list is ignored', async () =>
  assert.notEqual(await findAfterLateList({ isArrivalIgnored: true }), 'c'));
