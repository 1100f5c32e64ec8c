/** The table of all operations. */
import { CATCH_UP } from './catching-up.ts';
import { ADD_TO_CELL } from './cell-values.ts';
import { COLLISION_OPERATIONS } from './collisions.ts';
import { DEVICE_OPERATIONS } from './devices.ts';
import { DISPUTE_OPERATIONS } from './disputes.ts';
import { LABELLED_PATCH } from './labels.ts';
import { UPLOAD } from './large-files.ts';
import type { Operation } from './operation.ts';
import { OPERATIONS } from './operations.ts';
import { LIMIT_COPIES } from './partitioned.ts';
import { PRESS_DONE } from './reminders.ts';
import { ROUND_TRIP_OPERATIONS } from './round-trips.ts';
import { DRAG_ROW } from './row-order.ts';
import { STOPPING_OPERATIONS } from './stopping.ts';
import { TABLE_OPERATIONS } from './tables.ts';
import { TURN_OFF_SEARCH } from './search-switch.ts';

export const ALL_OPERATIONS: Readonly<Record<string, Operation>> = {
  ...OPERATIONS,
  ...COLLISION_OPERATIONS,
  ...DEVICE_OPERATIONS,
  ...DISPUTE_OPERATIONS,
  ...ROUND_TRIP_OPERATIONS,
  ...STOPPING_OPERATIONS,
  ...TABLE_OPERATIONS,
  'add-to-cell': ADD_TO_CELL,
  'catch-up': CATCH_UP,
  'drag-row': DRAG_ROW,
  'limit-copies': LIMIT_COPIES,
  'patch-by-label': LABELLED_PATCH,
  'press-done': PRESS_DONE,
  'turn-off-search': TURN_OFF_SEARCH,
  upload: UPLOAD,
};

/** These write the text of the thing that they name first, so they do not apply to a large file. */
export const TEXT_OPERATIONS = new Set([
  'edit',
  'edit-if-unchanged',
  'take-back',
  'resolve',
  'keep-one',
  'catch-up',
  'save-in-mirror',
  'open-file',
]);
