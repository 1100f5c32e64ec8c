// @tier full: runs an earlier release, which needs the git history
// @needs history
/** Settings of columns and views that release 0.4 does not know, in one team with its real code. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { ColumnSpec, SavedView } from '../../main/contract/index.ts';
import { loadRelease } from './releases.ts';
import { formTeam } from './virtual-team.ts';

const released = await loadRelease('d6e6b334');
const bucket = 'tasks';

function schema(choice: string, name: string): { columns: ColumnSpec[]; views: SavedView[] } {
  return {
    columns: [
      { field: 'state', label: name, kind: 'choice', choices: [choice], default: { value: choice }, summary: 'filled' },
      { field: 'due', label: 'Due', kind: 'date', onDone: [{ field: 'state', value: choice }] },
    ],
    views: [
      {
        id: 'week',
        name,
        layout: 'calendar',
        until: 'due',
        resource: 'state',
        period: 'week',
        colours: [
          { name: 'A', colour: 'red', filter: { field: 'state', kind: 'values', values: [choice] } },
          { name: 'B', colour: 'blue', formula: `state <> "${choice}"` },
        ],
      },
    ],
  };
}

test('0.4 keeps the settings when it edits a column or a view, and they follow its rename of a choice', async (t) => {
  const { team, ada } = await formTeam(t, ['ada']);
  const old = await team.add('old', released);
  await old.call('join', { invite: (await ada.call('invite', {})).invite });
  await team.until(async () => assert.equal((await old.call('status', {})).membership?.status, 'up'));
  const first = schema('Dnoe', 'First');
  await ada.call('setColumns', { bucket, columns: first.columns });
  await ada.call('setViews', { bucket, views: first.views });
  await team.until(async () => assert.deepEqual(await old.call('schema', { bucket }), first));

  const changes = [
    { column: 'state', set: { label: 'Second' } },
    { column: 'due', set: { reminder: { daysBefore: 1 } } },
    { view: 'week', set: { name: 'Second' } },
  ];
  const { columns, views } = await old.call('changeSchema', { bucket, changes });
  await old.call('setColumns', { bucket, columns: columns.map(({ reminder: _reminder, ...column }) => column) });
  await old.call('setViews', { bucket, views });
  await team.until(async () => assert.deepEqual(await ada.call('schema', { bucket }), schema('Dnoe', 'Second')));

  await old.call('renameChoices', { bucket, field: 'state', renames: [{ from: 'Dnoe', to: 'Done' }] });
  await team.until(async () =>
    assert.partialDeepStrictEqual(await ada.call('schema', { bucket }), schema('Done', 'Second')),
  );
});
