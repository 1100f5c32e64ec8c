/** The status of damage on this device's disk, and of copies that it keeps for others. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { hintRoomFrom, roomWarning, scrubFrom } from '../../../../../main/server/status/status.ts';
import { english } from '../../../../../main/shared/phrases.ts';

test('AE-9 the status says what the scrub found and repaired', () => {
  const scrub = { lastMs: 0, looked: 64, found: 3, mended: 2, refused: 1 };
  assert.deepEqual(scrubFrom({ scrub: () => scrub }), {
    last: '1970-01-01T00:00:00.000Z',
    records: 64,
    damaged: 3,
    mended: 2,
    refused: 1,
  });
  assert.deepEqual(scrubFrom({ scrub: () => ({ ...scrub, lastMs: undefined }) }).last, null);
  assert.deepEqual(
    scrubFrom(undefined),
    { last: null, records: 0, damaged: 0, mended: 0, refused: 0 },
    'without a team there is no scrub',
  );
});

test('HH-6 the status says how much room hints take', () => {
  const hintBytes = new Map([
    ['ben', 3 * 1024 * 1024],
    ['cleo', 1],
  ]);
  const full = hintRoomFrom({ hintBytes }, { hintQuota: () => ({ bytesMax: 3_000_000, refused: 2, isFull: true }) });
  assert.deepEqual(full, { bytes: 3 * 1024 * 1024 + 1, bytesMax: 3_000_000, refused: 2, isFull: true });
  assert.match(roomWarning(full).map(english).join(), /reached its 4 MiB limit for changes queued for offline devices/);
  assert.deepEqual(roomWarning({ ...full, isFull: false }), []);
  assert.equal(
    hintRoomFrom({ hintBytes: new Map() }, undefined).isFull,
    false,
    'the hint quota must not be full without a team',
  );
});
