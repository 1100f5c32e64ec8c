/** R + W > N holds through a join: a strict read has every acknowledged strict write, or is marked. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { DELIVERIES_ROW } from '../../../p2p/handoff/partition-fetcher.ts';
import { CoveragePlan } from '../../../p2p/listing/coverage-plan.ts';
import { RangeStream } from '../../../p2p/listing/range-stream.ts';
import { assertCaught, Displacement } from './displacement.ts';

/** Ada and the displaced owner acknowledge a write while Eve is off. Eve then fetches from the third owner. */
function writePastJoiner(lab: Displacement): void {
  lab.only('ada', lab.goes);
  lab.write('ada');
  lab.only(lab.stays, 'eve');
  assert.ok(lab.isUp);
}

function readThroughNewOwner(lab: Displacement): void {
  writePastJoiner(lab);
  for (let day = 0; day < 2; day += 1) {
    for (const name of ['eve', lab.stays]) assert.equal(lab.read(name), 'old, marked');
    lab.only();
    lab.only(lab.stays, 'eve');
  }
}

function writeThroughUninformedSource(lab: Displacement): void {
  lab.only(lab.stays, 'eve');
  lab.member('ada').start();
  const { members } = lab.member('ada').node!.membership;
  members.offer = members.offerCredentials = () => undefined;
  lab.only('ada', 'eve');
  assert.ok(lab.status('eve') === 'joining');
  writePastJoiner(lab);
  assert.equal(lab.read('eve'), 'old, marked');
}

function readThroughPreviousOwners(lab: Displacement): void {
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
}

/** Asserts whom a get, a list, a history and an export have not heard. Callers refuse on the other marks. */
function assertUnheard(lab: Displacement, by: string, expected: readonly string[] | undefined): void {
  const { bucket, key } = lab.ref;
  for (const command of [
    { kind: 'get', bucket, key },
    { kind: 'list', bucket, prefix: '', limit: 100, partition: lab.ref.partition },
    { kind: 'history', bucket, key },
    { kind: 'export', bucket, key },
  ] as const) {
    const outcome = lab.ask(by, command);
    assert.ok(outcome !== undefined && ['read', 'listed', 'history', 'exported'].includes(outcome.kind));
    assert.ok(!('away' in outcome) && (outcome.kind === 'read' || !('isMaybeStale' in outcome)));
    const unheard = 'unheard' in outcome ? outcome.unheard.toSorted() : undefined;
    assert.equal(unheard?.join(), expected?.join(), command.kind);
  }
}

function listThroughNewOwner(lab: Displacement): void {
  writePastJoiner(lab);
  for (const name of ['eve', lab.stays]) assertUnheard(lab, name, ['ada', lab.goes]);
}

function listThroughPreviousOwners(lab: Displacement): void {
  readThroughPreviousOwners(lab);
  assertUnheard(lab, lab.stays, ['ada', 'eve']);
}

/** After the removal, Eve owns every partition, and lists without asking. */
function listOwnProvisionalCopy(lab: Displacement): void {
  writePastJoiner(lab);
  assert.ok(lab.ask(lab.stays, { kind: 'remove-member', member: lab.goes })?.kind === 'removed');
  lab.run(10_000);
  assert.ok(lab.core('eve').team.keepsAll(3));
  const page = lab.ask('eve', { kind: 'list', bucket: lab.ref.bucket, prefix: '', limit: 100, isHere: true });
  assert.equal(page?.kind === 'listed' && page.unheard?.join(), 'ada');
  assert.ok(lab.read('eve') === 'old, marked');
}

function listWithFurtherOwner(lab: Displacement): void {
  writePastJoiner(lab);
  lab.member('eve').node!.handoff.partitionFetcher.provisional.work = () => undefined;
  lab.only('ada', lab.stays, 'eve');
  assertUnheard(lab, 'eve', undefined);
}

test('TR-40 a read through a provisional owner is marked, also after a restart', () =>
  readThroughNewOwner(new Displacement()));

// @tier ci, portable
test('TR-40 a source that does not know the new ring does not count', () =>
  writeThroughUninformedSource(new Displacement()));

test('TR-41 previous owners mark a read that the next owners may have overtaken', () =>
  readThroughPreviousOwners(new Displacement()));

// @tier ci, portable
test('TR-40 an owner stops being provisional once a second previous owner has delivered, on another day', () => {
  const lab = new Displacement();
  writePastJoiner(lab);
  lab.only();
  lab.only(lab.goes, 'eve');
  assert.deepEqual(lab.member('eve').disk.meta(DELIVERIES_ROW), []);
  lab.only(lab.stays, 'eve');
  for (const name of ['eve', lab.stays]) assert.equal(lab.read(name), 'new');
});

// @tier ci, portable
test('TR-41 a read asks a further owner, also in a group', () => {
  const lab = new Displacement();
  writePastJoiner(lab);
  // Any repair would hide a wrong choice of owners.
  for (const name of [lab.stays, 'eve']) lab.member(name).node!.local.replica.merge = () => undefined;
  lab.only('ada', lab.stays, 'eve');
  for (let turn = 0; turn < 4; turn += 1) for (const name of [lab.stays, 'eve']) assert.equal(lab.read(name), 'new');
});

test('TR-41 a further owner that hangs does not make the read fail', () => {
  const lab = new Displacement();
  writePastJoiner(lab);
  lab.network.block([['ada', 'eve']]);
  lab.only('ada', lab.stays, 'eve');
  lab.network.clog('ada', lab.stays);
  assert.equal(lab.read(lab.stays, 100), 'new, marked');
});

test('caught: a new owner is never provisional', () =>
  assertCaught(readThroughNewOwner, ({ handoff }) => (handoff.partitionFetcher.provisional.has = () => false)));

test('caught: a restart forgets the provisional partitions', () =>
  assertCaught(readThroughNewOwner, ({ handoff: { partitionFetcher } }) => {
    const start = partitionFetcher.start.bind(partitionFetcher);
    partitionFetcher.start = (remembered) => {
      start(remembered);
      partitionFetcher.provisional.transfers = [];
    };
  }));

test('caught: a source counts whichever ring it has', () =>
  assertCaught(writeThroughUninformedSource, ({ handoff: { partitionFetcher } }) => {
    const knowsRing = partitionFetcher.provisional.knowsRing.bind(partitionFetcher.provisional);
    partitionFetcher.provisional.knowsRing = function* (peer, n) {
      yield* knowsRing(peer, n);
      return true;
    };
  }));

test('caught: a read does not report its doubt about the next ring', () =>
  assertCaught(readThroughPreviousOwners, ({ requests: { gets } }) => {
    const coordinate = gets.coordinate.bind(gets);
    gets.coordinate = (request) =>
      coordinate({
        ...request,
        respond: (result) => request.respond(result.kind === 'reading' ? { ...result, unheard: [] } : result),
      });
  }));

test('CQ-174 lists, histories and exports doubt a provisional owner, until the ring has settled', () => {
  const lab = new Displacement();
  listThroughNewOwner(lab);
  lab.only('ada', 'ben', 'cleo', 'eve');
  lab.only(lab.stays, 'eve');
  for (const name of ['eve', lab.stays]) assertUnheard(lab, name, undefined);
});

test('CQ-174 lists, histories and exports name the silent owners of the next ring', () =>
  listThroughPreviousOwners(new Displacement()));

test('CQ-174 a provisional owner doubts its local list', () => listOwnProvisionalCopy(new Displacement()));

// @tier ci, portable
test('caught: a local list trusts a provisional copy', () =>
  assertCaught(listOwnProvisionalCopy, ({ handoff }) =>
    Object.defineProperty(handoff.partitionFetcher, 'hasProvisional', { value: false }),
  ));

test('CQ-174 a list asks a further owner', () => listWithFurtherOwner(new Displacement()));

// @tier ci, portable
test('caught: a list trusts a provisional owner', (t) => {
  t.mock.method(RangeStream.prototype, 'isProvisional', () => false);
  assert.throws(() => listThroughNewOwner(new Displacement()), { message: /^list/ });
});

// @tier ci, portable
test('caught: a list does not report its doubt about the next ring', (t) => {
  t.mock.method(CoveragePlan.prototype, 'unheard', () => []);
  assert.throws(() => listThroughPreviousOwners(new Displacement()), { message: /^list/ });
});

// @tier ci, portable
test('caught: a list asks no further owner', (t) => {
  t.mock.method(CoveragePlan.prototype, 'witnesses', () => []);
  assert.throws(() => listWithFurtherOwner(new Displacement()), { message: /^list/ });
});
