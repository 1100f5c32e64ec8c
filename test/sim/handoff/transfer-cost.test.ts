/** TR-11: the cost of a ring change, in objects transferred and store queries. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Message } from '../../../p2p/wire/message.ts';
import { Lab } from '../world/lab.ts';

const NOTES = 'notes';
const KEYS = 200;
/** A few objects are sent twice, because they are compared while in transit. */
const TIMES_MAX = 1.1;

/** Counts the objects that each member receives from now on, in any kind of message. */
function counted(lab: Lab): Map<string, number> {
  const counts = new Map<string, number>();
  lab.onMessage = (_from, to, message) => counts.set(to, (counts.get(to) ?? 0) + objectsIn(message));
  return counts;
}

function objectsIn(message: Message): number {
  if (message.kind === 'fetch-keys-reply') return message.objects.length;
  return message.kind === 'replicate' ? 1 : 0;
}

function held(lab: Lab, name: string): number {
  return lab.member(name).disk.objects.size;
}

test('TR-11 a join transfers each key about once', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo', 'dan'] });
  lab.fill(NOTES, KEYS);
  lab.run(5_000);
  const counts = counted(lab);
  lab.join('eve');
  lab.until('eve is up', () => lab.status('eve') === 'up');
  lab.run(20_000);
  assert.ok(held(lab, 'eve') > KEYS / 4, 'eve must own a share of the keys');
  const came = counts.get('eve') ?? 0;
  assert.ok(came <= TIMES_MAX * held(lab, 'eve'), `${came} objects were transferred for ${held(lab, 'eve')} keys`);
});

// @tier ci, portable
test('TR-11 a departure transfers each key about once', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo', 'dan', 'eve'] });
  lab.fill(NOTES, KEYS);
  lab.run(5_000);
  const names = ['ada', 'ben', 'cleo', 'dan'];
  const before = names.reduce((sum, name) => sum + held(lab, name), 0);
  const counts = counted(lab);
  lab.leave('eve');
  lab.until('eve has left', () => lab.status('eve') === 'left');
  lab.run(20_000);
  const gained = names.reduce((sum, name) => sum + held(lab, name), 0) - before;
  const came = names.reduce((sum, name) => sum + (counts.get(name) ?? 0), 0);
  assert.ok(gained > KEYS / 4, 'the successors must gain keys');
  assert.ok(came <= TIMES_MAX * gained, `${came} objects were transferred for ${gained} keys`);
});
