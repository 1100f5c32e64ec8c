/** R + W > N holds through a join: a strict read has every acknowledged strict write, or is marked. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Displacement } from './displacement.ts';

/** Ada and the displaced owner acknowledge a write while Eve is cut off. Eve then fetches from the third owner. */
function missedByJoiner(): Displacement {
  const lab = new Displacement();
  const reconnect = lab.isolate('eve');
  lab.only('ada', lab.goes, 'eve');
  lab.write('ada');
  lab.only(lab.stays, 'eve');
  reconnect();
  lab.until('Eve is an owner', () => lab.core(lab.stays).team.roster.get('eve')?.status === 'up');
  return lab;
}

test('TR-40 a read through a provisional owner is marked, also after a restart', () => {
  const lab = missedByJoiner();
  for (let day = 0; day < 2; day += 1) {
    for (const name of ['eve', lab.stays]) assert.equal(lab.read(name), 'old, marked');
    lab.only();
    lab.only(lab.stays, 'eve');
  }
});

test('TR-40 an owner stops being provisional once a second previous owner has delivered, on another day', () => {
  const lab = missedByJoiner();
  lab.run(10_000);
  for (const peer of [lab.goes, lab.stays]) {
    lab.only();
    lab.only(peer, 'eve');
  }
  for (const name of ['eve', lab.stays]) assert.equal(lab.read(name), 'new');
});

test('TR-41 a read asks a further owner, also in a group', () => {
  const lab = missedByJoiner();
  lab.member('ada').start();
  lab.member('ada').node!.handoff.hintedHandoff.drain = () => undefined;
  for (const name of ['ada', lab.stays, 'eve']) {
    const { exchange } = lab.member(name).node!.repair;
    const sync = exchange.sync.bind(exchange);
    exchange.sync = (request) => sync({ ...request, partitions: [] });
  }
  lab.run(10_000);
  // Read repair would hide a wrong choice of owners from the later reads.
  for (const name of [lab.stays, 'eve']) lab.member(name).node!.local.replica.merge = () => undefined;
  for (let turn = 0; turn < 4; turn += 1) for (const name of [lab.stays, 'eve']) assert.equal(lab.read(name), 'new');
});

test('TR-41 a further owner that hangs does not make the read fail', () => {
  const lab = missedByJoiner();
  lab.network.block([['ada', 'eve']]);
  lab.only('ada', lab.stays, 'eve');
  lab.network.clog('ada', lab.stays);
  assert.equal(lab.read(lab.stays, 100), 'new, marked');
});

test('TR-41 previous owners mark a read that the next owners may have overtaken', () => {
  const lab = new Displacement();
  const { members } = lab.member('eve').node!.membership;
  const complete = members.complete.bind(members);
  members.complete = () => undefined;
  lab.only(lab.goes, lab.stays, 'eve');
  assert.equal(lab.read(lab.stays), 'old');
  lab.only('ada', 'eve');
  members.complete = complete;
  lab.until('Eve is an owner', () => lab.status('eve') === 'up');
  lab.write('ada');
  lab.only(lab.goes, lab.stays);
  assert.equal(lab.read(lab.stays), 'old, marked');
});
