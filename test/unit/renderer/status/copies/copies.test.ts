import '../../svelte-modules.ts';
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ApiEvent, MemberInfo, Placement } from '../../../../../main/contract/index.ts';
import { summaryText } from '../../../../../renderer/status/copies/copy-summary.ts';
import { copyRows, copySummary, copyStateText } from '../../../../../renderer/status/copies/copy-rows.ts';
import { reading, sibling } from '../../workspace/conflicts/support.ts';

const { lookUpCopies } = await import('../../../../../renderer/status/copies/copies-lookup.ts');

const info = (memberId: string, over: Partial<MemberInfo> = {}): MemberInfo => ({
  memberId,
  name: memberId,
  person: null,
  words: [],
  role: 'member',
  access: 'admin',
  machine: memberId,
  zone: null,
  weight: 1,
  status: 'up',
  removed: null,
  liveness: 'alive',
  heartbeat: 1,
  lastHeardMs: 5,
  incarnation: 1,
  partitionsOwned: 1,
  hintsFor: 0,
  address: null,
  connection: null,
  relay: false,
  roundTripMs: null,
  clockOffsetMs: null,
  release: null,
  self: memberId === 'ada',
  ...over,
});
const MEMBERS = [info('ada'), info('ben'), info('cleo', { liveness: 'down', lastHeardMs: 90_000 }), info('dan')];
const holds = (member: string, ...dots: string[]) => ({ member, dots, durable: true });
const placed = (holders: Placement['holders'], silent: readonly string[] = []): Placement => ({
  partition: 1,
  position: '',
  primaries: ['ada', 'ben', 'cleo'],
  fallbacks: ['dan'],
  holders,
  dots: [],
  silent,
});
const rowsOf = (
  placement: Placement,
  {
    dots = ['x:2'],
    hints = {},
    members = MEMBERS,
  }: { dots?: string[]; hints?: Record<string, number>; members?: MemberInfo[] } = {},
) => copyRows({ placement, dots, members, hints });

test('a copy is held, older, missing or unknown', () => {
  const rows = rowsOf(placed([holds('ada', 'x:2'), holds('ben', 'x:1')], ['cleo']));
  assert.deepEqual(
    rows.map(({ member, state, rank }) => [member, state, rank]),
    [
      ['ada', 'held', 1],
      ['ben', 'older', 2],
      ['cleo', 'unknown', 3],
    ],
  );
  assert.deepEqual(
    rowsOf(placed([holds('ada', 'x:2')])).map(({ state }) => state),
    ['held', 'missing', 'missing'],
  );
  const several = rowsOf(placed([holds('ada', 'x:2', 'y:1'), holds('ben', 'x:2')]), { dots: ['x:2', 'y:1'] });
  assert.deepEqual(
    several.map(({ state }) => state),
    ['held', 'older', 'missing'],
    'a copy with one of two siblings must count as older',
  );
  const unsynced = rowsOf(placed([{ member: 'ada', dots: ['x:2'], durable: false }]));
  assert.equal(unsynced[0]?.state, 'older', 'only a durable copy may count as held');
  assert.deepEqual(rowsOf(placed([holds('ada', 'x:2')]), { dots: [] })[0]?.state, 'older');
});

test("an offline device's row says how it gets its copy", () => {
  const words = (rows: ReturnType<typeof rowsOf>): Record<string, string> =>
    Object.fromEntries(
      rows.map((row) => [row.member, copyStateText(row, (id) => (id === 'ada' ? 'this device' : id))]),
    );
  const standing = words(rowsOf(placed([holds('ada', 'x:2'), holds('ben', 'x:2'), holds('dan', 'x:2')], ['cleo'])));
  assert.equal(standing['dan'], 'Saved on behalf of a disconnected device');
  assert.equal(standing['cleo'], 'Offline. Status unknown. dan will send the latest version once connected.');
  const hinted = words(rowsOf(placed([holds('ada', 'x:2'), holds('ben', 'x:2')], ['cleo']), { hints: { cleo: 1 } }));
  assert.equal(hinted['cleo'], 'Offline. Status unknown. this device will send the latest version once connected.');
  const none = words(rowsOf(placed([holds('ada', 'x:2')], ['cleo'])));
  assert.equal(none['cleo'], 'Offline. Status unknown. Will sync once connected.');
  assert.equal(none['ben'], 'No copy yet. Will sync automatically.');
  assert.match(words(rowsOf(placed([holds('ada', 'x:2')], ['ben'])))['ben'] ?? '', /^Not responding\. Status unknown/);
});

test('the summary counts copies on disk and zones', () => {
  const sum = (...given: Parameters<typeof rowsOf>): string => summaryText(copySummary(rowsOf(...given)));
  assert.equal(
    sum(placed([holds('ada', 'x:2'), holds('ben', 'x:2')], ['cleo'])),
    '2 of 3 copies saved. Couldn’t check 1 device.',
  );
  const zoned = [info('ada', { zone: 'lab' }), info('ben', { zone: 'lab' }), info('cleo', { zone: 'office' })];
  assert.equal(
    sum(placed([holds('ada', 'x:2'), holds('ben', 'x:2'), holds('cleo', 'x:2')]), { members: zoned }),
    '3 of 3 copies saved in 2 zones.',
  );
  assert.equal(
    sum(placed([holds('ada', 'x:2'), holds('ben', 'x:2')]), { members: zoned }),
    '2 of 3 copies saved in 1 zone.',
  );
  assert.equal(summaryText({ held: 1, wanted: 1, unknown: 0, zones: 1, isZoned: false }), '1 of 1 copy saved.');
});

test('copies are refetched after changes, and failures keep old results', async () => {
  const handlers = new Set<(event: ApiEvent) => void>();
  const world = { asked: 0, error: null as Error | null };
  const lookup = lookUpCopies(
    {
      api: {
        placement: () => {
          world.asked += 1;
          return world.error === null ? Promise.resolve(placed([])) : Promise.reject(world.error);
        },
      },
      read: () => Promise.resolve(reading([sibling('x:2', 'v')])),
      onEvent: (handler) => (handlers.add(handler), () => handlers.delete(handler)),
      onReconnect: () => () => undefined,
    },
    { bucket: 'b', key: 'k' },
  );
  const tell = async (event: ApiEvent): Promise<void> => {
    for (const handler of handlers) handler(event);
    await new Promise((resolve) => setTimeout(resolve, 5));
  };
  await tell({ type: 'put', bucket: 'b', key: 'other', context: '' });
  assert.deepEqual([world.asked, lookup.value?.dots], [1, ['x:2']]);
  await tell({ type: 'copies', bucket: 'b', key: 'k', dot: 'a:1', context: '', copies: [], needed: 2 });
  await tell({ type: 'members' });
  assert.equal(world.asked, 3);
  world.error = new Error('gone');
  await tell({ type: 'put', bucket: 'b', key: 'k', context: '' });
  assert.deepEqual([lookup.error, lookup.value === null, lookup.isLoading], ['gone.', false, false]);
  lookup.close();
  assert.equal(handlers.size, 0);
});
