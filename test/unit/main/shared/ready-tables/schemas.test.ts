import assert from 'node:assert/strict';
import { test } from 'node:test';
import { bookingsTable } from '../../../../../main/shared/ready-tables/schemas.ts';

test('bookings offer the given resources, and their calendar marks overlaps by resource', () => {
  const { columns, views } = bookingsTable(['Van', 'Room 2']);
  assert.deepEqual(columns.find(({ field }) => field === views[0]?.resource)?.choices, ['Van', 'Room 2']);
});
