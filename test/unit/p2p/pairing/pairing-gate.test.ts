import assert from 'node:assert/strict';
import { test } from 'node:test';
import { PAIRING_OPEN_MAX_MS } from '../../../../p2p/bounds.ts';
import { FAILED_ATTEMPTS_MAX, PairingGate, REFUSED_FOR_MS } from '../../../../p2p/pairing/pairing-gate.ts';

function openDoor(forMs = PAIRING_OPEN_MAX_MS): PairingGate {
  const door = new PairingGate();
  door.open(0, forMs);
  return door;
}

test('SC-163 pairing stays enabled for ten minutes at most', () => {
  assert.equal(new PairingGate().begin('a', 0), 'no');
  const door = openDoor(2 * PAIRING_OPEN_MAX_MS);
  assert.equal(door.isOpen(PAIRING_OPEN_MAX_MS - 1), true);
  assert.equal(door.isOpen(PAIRING_OPEN_MAX_MS), false);
  assert.equal(door.begin('a', PAIRING_OPEN_MAX_MS), 'no');
  door.open(PAIRING_OPEN_MAX_MS, 1_000);
  door.close();
  assert.equal(door.begin('a', PAIRING_OPEN_MAX_MS), 'no');
});

test('SC-163 one device pairs at a time', () => {
  const door = openDoor();
  assert.equal(door.begin('a', 0), undefined);
  assert.equal(door.begin('b', 0), 'busy');
  assert.equal(door.begin('a', 0), 'busy');
  door.end('b', 'gone', 0);
  assert.equal(door.begin('b', 0), 'busy', 'only the pairing device may end its turn');
  door.end('a', 'gone', 0);
  assert.equal(door.begin('b', 0), undefined);
});

test('SC-164 a declined device is blocked for a while', () => {
  const door = openDoor();
  door.begin('a', 0);
  door.end('a', 'refused', 0);
  door.close();
  door.open(1, PAIRING_OPEN_MAX_MS);
  assert.equal(door.begin('a', REFUSED_FOR_MS - 1), 'no');
  assert.equal(door.begin('b', 1), undefined);
  door.end('b', 'let-in', 1);
  assert.equal(door.begin('a', REFUSED_FOR_MS), undefined);
});

test('SC-163 a device that is turned away is not shown', () => {
  const door = openDoor();
  assert.equal(door.show('a'), false, 'a device must not be shown before it begins pairing');
  door.begin('a', 0);
  assert.equal(door.show('b'), false);
  door.close();
  assert.equal(door.show('a'), true, 'a request that began before pairing closed must be shown');
  door.reject();
  door.open(0, 1_000);
  assert.equal(door.show('a'), false);
  door.end('a', 'gone', 0);
  door.begin('a', 0);
  assert.equal(door.show('a'), true, 'a new request must be shown');
});

test('SC-164 aborted sessions do not disable pairing', () => {
  const door = openDoor();
  for (let at = 0; at < 2 * FAILED_ATTEMPTS_MAX; at += 1) {
    assert.equal(door.begin(`${at}`, 0), undefined);
    door.end(`${at}`, 'gone', 0);
  }
  assert.equal(door.isOpen(0), true);
});

test('SC-164 ten failed attempts disable pairing', () => {
  const door = openDoor();
  const askInVain = (times: number): void => {
    for (let at = 0; at < times; at += 1) {
      assert.equal(door.begin(`${at}`, 0), undefined);
      door.show(`${at}`);
      door.end(`${at}`, 'gone', 0);
    }
  };
  askInVain(FAILED_ATTEMPTS_MAX - 1);
  door.begin('a', 0);
  door.end('a', 'let-in', 0);
  askInVain(FAILED_ATTEMPTS_MAX);
  assert.equal(door.isOpen(0), false);
  assert.equal(door.begin('a', 0), 'no');
  door.open(0, 1_000);
  assert.equal(door.begin('a', 0), undefined);
});
