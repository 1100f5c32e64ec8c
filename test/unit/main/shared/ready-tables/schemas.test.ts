import assert from 'node:assert/strict';
import { test } from 'node:test';
import { bookingsTable, readyTable, withPlainReminders } from '../../../../../main/shared/ready-tables/schemas.ts';

test('with older devices, service dates have no interval column', () => {
  const { columns } = withPlainReminders(readyTable('service'));
  assert.deepEqual(
    columns.map(({ field }) => field),
    ['Next service', 'Last service', 'Responsible', 'Location'],
  );
  assert.deepEqual(columns[0]?.reminder?.repeat, { every: 12, unit: 'month' });
});

test('with older devices, tasks remind without a condition', () => {
  assert.deepEqual(withPlainReminders(readyTable('tasks')).columns.at(-1)?.reminder, { person: 'Responsible' });
});

test('bookings offer the given resources, and their calendar marks overlaps by resource', () => {
  const { columns, views } = bookingsTable(['Van', 'Room 2']);
  assert.deepEqual(columns.find(({ field }) => field === views[0]?.resource)?.choices, ['Van', 'Room 2']);
});
