import assert from 'node:assert/strict';
import { test } from 'node:test';
import { homeUrl, isHomeUrl, teamIn } from '../../../../main/desktop/app-files.ts';
import { launchOf } from '../../../../main/desktop/launch.ts';
import { mostPressing, type Waiting } from '../../../../main/desktop/quit-plan.ts';
import { FACTS_UNKNOWN, trayModelOfTeams } from '../../../../main/desktop/tray-model.ts';

const OWNERS = '0123abcd';

test('the tray has a line for each team, and shows the most urgent state', () => {
  const running = { ...FACTS_UNKNOWN, phase: 'running', members: 2, alive: 2 } as const;
  const { state, tooltip, items } = trayModelOfTeams(
    [
      { id: 'first', facts: { ...running, team: 'Office' } },
      { id: OWNERS, facts: { ...running, team: 'Owners', conflicts: 2, notSafe: '1 not synced' } },
    ],
    false,
  );
  assert.equal(state, 'conflicts');
  assert.match(tooltip, /^Ringleaf\nOwners: 1 not synced\nOffice: /);
  assert.deepEqual(
    items.flatMap((item) => (item.kind === 'action' && item.team === OWNERS ? [[item.action, item.label]] : [])),
    [
      ['open', 'Owners: 1 not synced'],
      ['conflicts', 'Owners: 2 conflicts'],
    ],
  );
});

test('quitting waits for the team that needs it most', () => {
  const safe: Waiting = {
    underWay: 0,
    isSafe: true,
    isReadOnly: false,
    hints: 0,
    reachable: false,
    words: '',
    detail: '',
  };
  const [unsafe, sending] = [
    { ...safe, isSafe: false },
    { ...safe, underWay: 1 },
  ];
  assert.equal(mostPressing([safe, unsafe]), unsafe);
  assert.equal(mostPressing([safe, unsafe, sending]), sending);
  assert.equal(mostPressing([]), null);
});

test('the page’s address names its team, and --team chooses only the one that is shown', () => {
  const url = homeUrl(OWNERS, '#/conflicts');
  assert.deepEqual([isHomeUrl(url), teamIn(url)], [true, OWNERS]);
  for (const other of ['?team=../x', `?team=${OWNERS}&x=1`]) assert.ok(!isHomeUrl(`app://ringleaf/${other}`));
  const { team, memberArgs } = launchOf(['app', '--team', 'Owners'], { env: {}, appData: '/data' });
  assert.deepEqual([team, memberArgs.includes('--team')], ['Owners', false]);
});
