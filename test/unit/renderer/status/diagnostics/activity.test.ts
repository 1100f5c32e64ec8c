import '../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ActivityEntry, ActivityFact, ActivityPage, ApiEvent } from '../../../../../main/contract/index.ts';
import {
  daysOf,
  joinEntries,
  buildActivityLines,
  countAutoMerged,
  toJsonLines,
  type Topic,
} from '../../../../../renderer/status/diagnostics/activity-lines.ts';

const { ActivityScreen } = await import('../../../../../renderer/status/diagnostics/activity.svelte.ts');

const NOON = new Date(2026, 10, 24, 12, 0, 0).getTime();
const NAMES = {
  nameOf: (member: string) => member.toUpperCase(),
  writerOf: (member: string) => `${member} on ${member.toUpperCase()}`,
  personOf: String,
  self: 'me',
};
const ALL: ReadonlySet<Topic> = new Set();
let lastId = 0;

/** @param minutes Before noon. */
function entry(fact: ActivityFact, minutes = 0, more: Partial<ActivityEntry> = {}): ActivityEntry {
  lastId += 1;
  const at = new Date(NOON - minutes * 60_000).toISOString();
  return { id: lastId, revision: lastId, since: at, at, count: 1, ...fact, ...more } as ActivityEntry;
}

const put = (
  key: string,
  by: string,
  minutes = 0,
  writtenMinutes = minutes,
  more: Partial<ActivityEntry> = {},
): ActivityEntry =>
  entry(
    { kind: 'put', bucket: 'b', key, by, writtenAt: new Date(NOON - writtenMinutes * 60_000).toISOString() },
    minutes,
    more,
  );

const said = (entries: readonly ActivityEntry[]): readonly string[] =>
  buildActivityLines(entries, NAMES, ALL).map(({ words }) => words);

test('successive writes of one person are one line', () => {
  const entries = [
    put('c', 'ada', 0),
    put('b', 'ada', 1),
    put('a', 'ada', 2),
    put('x', 'me', 3),
    put('y', 'ada', 4),
    put('z', 'ada', 40),
  ];
  assert.deepEqual(said(entries), [
    'ada changed 3 items in b',
    'You changed x in b',
    'ada changed y in b',
    'ada changed z in b',
  ]);
  assert.deepEqual(
    buildActivityLines(entries, NAMES, ALL)[0]?.keys.map(({ key }) => key),
    ['c', 'b', 'a'],
  );
});

test('automatic merges share one line without an author', () => {
  const fact = (kind: 'put' | 'resolved' | 'conflict', key: string, by: string) => ({
    kind,
    bucket: 'b',
    key,
    by,
    writtenAt: new Date(NOON).toISOString(),
  });
  const entries = [
    entry({ ...fact('resolved', 'x', 'me'), byItself: true }),
    entry({ kind: 'hints', member: 'ben', keys: 2 }),
    entry({ ...fact('put', 'y', 'ada'), byItself: true }, 1),
    entry(fact('conflict', 'x', 'ada'), 2),
    entry(fact('conflict', 'z', 'ada'), 3),
  ];
  assert.deepEqual(said(entries), [
    '2 items were merged automatically',
    '2 items synced to BEN',
    'z in b has a conflict',
  ]);
  assert.deepEqual(said(entries.slice(0, 1)), ['x in b was merged automatically']);
  assert.equal(countAutoMerged(entries), 2);
  assert.deepEqual(
    buildActivityLines(entries, NAMES, new Set(['conflicts'])).map(({ keys }) => keys.map(({ key }) => key)),
    [['x', 'y'], ['z']],
  );
});

test('several saves of one record are one line', () => {
  const [line] = buildActivityLines([put('a', 'ada', 0, 0, { count: 4 })], NAMES, ALL);
  assert.deepEqual([line?.words, line?.detail], ['ada changed a in b', '']);
});

test('a slash separates the folder of a note, but belongs to the title of a row', () => {
  const entries = [put('Tube 26/28', 'ada')];
  assert.deepEqual(said(entries), ['ada changed 28 in b/Tube 26']);
  const [line] = buildActivityLines(entries, { ...NAMES, titleOf: ({ key }) => key }, ALL);
  assert.equal(line?.words, 'ada changed Tube 26/28 in b');
});

test('a finished join is one line', () => {
  const entries = (['up', 'joining'] as const).map((status) => entry({ kind: 'status', member: 'ben', status }));
  assert.deepEqual(said(entries), ['ben joined the team']);
});

test('a delayed write is shown as having arrived', () => {
  assert.deepEqual(said([put('a', 'ada', 0, 600)]), ['ada changed a in b']);
});

test('every kind of entry has a text that names its member', () => {
  const member = 'ben';
  const facts: readonly (readonly [ActivityFact, RegExp])[] = [
    [
      { kind: 'delete', bucket: 'b', key: 'k', by: 'me', writtenAt: new Date(NOON).toISOString() },
      /^You deleted k in b$/,
    ],
    [
      { kind: 'conflict', bucket: 'b', key: 'k', by: 'ada', writtenAt: new Date(NOON).toISOString() },
      /^k in b has a conflict$/,
    ],
    [
      { kind: 'resolved', bucket: 'b', key: 'k', by: 'ada', writtenAt: new Date(NOON).toISOString() },
      /^ada merged k in b$/,
    ],
    [{ kind: 'away', member }, /^BEN disconnected$/],
    [{ kind: 'back', member }, /^BEN reconnected$/],
    [{ kind: 'hints', member, keys: 1 }, /^1 item synced to BEN$/],
    [{ kind: 'repair', member, keys: 2_000 }, /^2,000 items synced with BEN$/],
    [{ kind: 'transfer', member, keys: 2 }, /^2 items exchanged with BEN$/],
    [{ kind: 'dropped', keys: 2 }, /^2 items offloaded from this device$/],
    [{ kind: 'damaged', keys: 1 }, /^1 item damaged on this disk$/],
    [{ kind: 'mended', keys: 3 }, /^3 items repaired on this disk$/],
    [{ kind: 'reaped', keys: 1_200 }, /^1,200 deletion markers cleaned up$/],
    [{ kind: 'trouble', message: 'no space' }, /^Couldn’t write to disk$/],
  ];
  for (const [fact, words] of facts) assert.match(said([entry(fact)])[0] ?? '', words);
  for (const status of ['joining', 'up'] as const)
    assert.match(said([entry({ kind: 'status', member, status })])[0] ?? '', /^ben /);
  for (const status of ['leaving', 'left', 'removed'] as const)
    assert.match(said([entry({ kind: 'status', member, status })])[0] ?? '', /^BEN /);
  assert.deepEqual(said([entry({ kind: 'away', member }, 0, { count: 3 })]), ['BEN disconnected (3 times)']);
});

test('a conflict opens the merge view, a write the editor', () => {
  const at = new Date(NOON).toISOString();
  const lines = buildActivityLines(
    [entry({ kind: 'conflict', bucket: 'b', key: 'k', by: 'ada', writtenAt: at }), put('k', 'ada')],
    NAMES,
    ALL,
  );
  assert.deepEqual(
    lines.map(({ keys }) => keys.map(({ merges }) => merges)),
    [[true], [false]],
  );
});

test('lines are filtered by topic and search terms', () => {
  const entries = [put('apple', 'ada'), entry({ kind: 'away', member: 'ben' }), put('pear', 'ada', 20)];
  assert.deepEqual(
    buildActivityLines(entries, NAMES, new Set(['members'])).map(({ kind }) => kind),
    ['away'],
  );
  assert.deepEqual(
    buildActivityLines(entries, NAMES, ALL, ' APP ').map(({ keys }) => keys[0]?.key),
    ['apple'],
  );
  assert.deepEqual(buildActivityLines(entries, NAMES, new Set(['members']), 'apple'), []);
});

test('lines are grouped by day', () => {
  const lines = buildActivityLines(
    [put('a', 'ada'), put('b', 'me', 24 * 60), put('c', 'ada', 3 * 24 * 60)],
    NAMES,
    ALL,
  );
  assert.deepEqual(
    daysOf(lines, NOON).map(({ day }) => day),
    ['Today', 'Yesterday', 'Saturday, November 21'],
  );
});

test('updated entries replace old ones, and the oldest are dropped', () => {
  const [old, older] = [put('a', 'ada'), put('b', 'ada')];
  const grown = { ...old, revision: 99, count: 2 };
  const joined = joinEntries([older, old], [grown], 10);
  assert.deepEqual(
    joined.map(({ id, count }) => [id, count]),
    [
      [old.id, 2],
      [older.id, 1],
    ],
  );
  assert.deepEqual(
    joinEntries([older, old], [grown], 1).map(({ id }) => id),
    [old.id],
  );
});

test('the export is JSON Lines, oldest first', () => {
  const text = toJsonLines([put('late', 'ada'), put('early\n', 'ada')]);
  assert.deepEqual(
    text
      .trimEnd()
      .split('\n')
      .map((line) => (JSON.parse(line) as { key: string }).key),
    ['early\n', 'late'],
  );
});

const settle = (): Promise<void> => new Promise((resolve) => setImmediate(resolve));

function setUp() {
  const handlers = new Set<(event: ApiEvent) => void>();
  const world = {
    page: { since: 's1', latest: 2, entries: [put('a', 'ada')] } as ActivityPage,
    error: null as Error | null,
    asked: [] as (number | undefined)[],
  };
  const screen = new ActivityScreen({
    client: {
      activity: ({ after }) => {
        world.asked.push(after);
        return world.error ? Promise.reject(world.error) : Promise.resolve(world.page);
      },
    },
    onEvent: (handler) => (handlers.add(handler), () => handlers.delete(handler)),
    onReconnect: () => () => undefined,
  });
  const tell = async (type: 'activity' | 'members' = 'activity'): Promise<void> => {
    for (const handler of handlers) handler({ type });
    await settle();
  };
  return { screen, world, tell, handlers };
}

test('a refresh fetches only new entries and keeps the rest', async () => {
  const { screen, world, tell, handlers } = setUp();
  await settle();
  assert.equal(screen.entries?.length, 1);
  await tell('members');
  assert.deepEqual(world.asked, [0]);
  world.page = { since: 's1', latest: 3, entries: [put('b', 'ada')] };
  await tell();
  assert.deepEqual(world.asked, [0, 2]);
  assert.equal(screen.entries?.length, 2);
  screen.updates.close();
  assert.equal(handlers.size, 0);
});

test('a restarted member begins a new list', async () => {
  const { screen, world, tell } = setUp();
  await settle();
  world.page = { since: 's2', latest: 1, entries: [put('new', 'ada')] };
  await tell();
  assert.deepEqual(world.asked, [0, 2, undefined]);
  assert.deepEqual(
    screen.entries?.map((one) => 'key' in one && one.key),
    ['new'],
  );
});

test('a failed refresh keeps the known entries', async () => {
  const { screen, world, tell } = setUp();
  world.error = new Error('not now');
  await settle();
  await tell();
  assert.equal(screen.entries?.length, 1);
  assert.equal(screen.updates.error, 'Not now.');
  world.error = null;
  await tell();
  assert.equal(screen.updates.error, null);
});
