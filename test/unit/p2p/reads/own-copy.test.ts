/** Local reads and listings that contact no peer. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Outcome } from '../../../../p2p/kernel/commands.ts';
import type { Tamper } from '../../../sim/mutants/tamper.ts';
import { Lab } from '../../../sim/world/lab.ts';

const TEAM = ['ada', 'ben', 'cleo', 'dan', 'eve'];

function lab(ada: Tamper = {}): {
  readonly team: Lab;
  readonly messages: (ask: () => Outcome | undefined) => readonly [Outcome, number];
} {
  const team = new Lab({ up: TEAM, buckets: { notes: 'all', stock: 3 }, tampers: { ada } });
  const messages = (ask: () => Outcome | undefined): readonly [Outcome, number] => {
    let count = 0;
    team.onMessage = (from, _to, { kind }) =>
      (count += Number(from === 'ada' && ['read', 'read-group', 'list', 'history'].includes(kind)));
    const outcome = ask() ?? assert.fail();
    return [outcome, count];
  };
  return { team, messages };
}

const textsOf = (outcome: Outcome): readonly string[] =>
  outcome.kind === 'read' ? outcome.siblings.map(({ value }) => new TextDecoder().decode(value)) : [outcome.kind];

test('QP-110 a local read contacts no peer and is marked maybe stale', () => {
  const { team, messages } = lab();
  team.put('notes', 'k', 'one');
  const [here, asked] = messages(() =>
    team.ask('ada', { kind: 'get', bucket: 'notes', key: 'k', policy: 'client-local' }),
  );
  assert.deepEqual([textsOf(here), here.kind === 'read' && here.isMaybeStale, asked], [['one'], true, 0]);
  const [read] = messages(() => team.ask('ada', { kind: 'get', bucket: 'notes', key: 'k' }));
  assert.deepEqual([textsOf(read), read.kind === 'read' && read.isMaybeStale], [['one'], false]);
});

test('QP-110 a local read queries the owners if there is no local value', () => {
  const { team, messages } = lab();
  for (const key of ['a', 'b', 'c', 'd', 'e', 'f']) {
    team.put('stock', key, key, 'ben');
    const [read] = messages(() => team.ask('ada', { kind: 'get', bucket: 'stock', key, policy: 'client-local' }));
    assert.deepEqual(textsOf(read), [key]);
  }
  const [missing, asked] = messages(() =>
    team.ask('ada', { kind: 'get', bucket: 'notes', key: 'nothing', policy: 'client-local' }),
  );
  assert.deepEqual([textsOf(missing), asked > 0], [[], true], '"not found" must be confirmed by the owners');
});

const OWN_MISS = { kind: 'get', policy: 'local-miss' } as const;

test('QP-110 with local-miss, an owner that has fetched the partition reports a miss without its peers', () => {
  let isPending = false;
  const { team, messages } = lab({ node: ({ handoff }) => (handoff.partitionFetcher.isKeyPending = () => isPending) });
  const read = () => messages(() => team.ask('ada', { ...OWN_MISS, bucket: 'notes', key: 'nothing' }));
  const [missing, asked] = read();
  assert.deepEqual([textsOf(missing), missing.kind === 'read' && missing.isMaybeStale, asked], [[], true, 0]);
  isPending = true;
  assert.ok(read()[1] > 0);
});

function countFinders(team: Lab): number {
  team.put('stock', 'k', 'one', 'ada', { w: 'all' });
  return TEAM.filter((name) => textsOf(team.ask(name, { ...OWN_MISS, bucket: 'stock', key: 'k' })!)[0] === 'one')
    .length;
}

test('QP-110 with local-miss, a device that is no owner still asks the owners', () =>
  assert.equal(countFinders(lab().team), TEAM.length));

test('caught: a device without the partition reports a miss', () => {
  const { team } = lab();
  for (const name of TEAM) team.core(name).team.hasCopy = true;
  assert.equal(countFinders(team), 3);
});

test('QP-111 a fully local bucket can be listed offline', () => {
  const { team, messages } = lab();
  team.fill('notes', 5, 'ben');
  team.until('all replicas have the write', () => team.difference() === undefined);
  const list = (): Outcome | undefined =>
    team.ask('ada', { kind: 'list', bucket: 'notes', prefix: '', limit: 10, isHere: true });
  const [listed, asked] = messages(list);
  assert.ok(listed.kind === 'listed');
  assert.deepEqual([listed.entries.length, listed.partial, listed.isMaybeStale, asked], [5, [], undefined, 0]);
  const back = team.isolate('ada');
  team.until("ada's peers are offline", () => team.core('ada').team.alivePeers().length === 0);
  team.put('notes', 'late', 'x', 'ada', { w: 'any' });
  const [alone] = messages(list);
  assert.ok(alone.kind === 'listed');
  assert.deepEqual([alone.entries.length, alone.partial, alone.isMaybeStale], [6, [], true]);
  back();
  team.until('all replicas have the write', () => team.difference() === undefined);
});

test('QP-111 a local listing names the offline owners that may have more', () => {
  const { team } = lab();
  team.ask('ada', { kind: 'set-bucket', bucket: 'notes', settings: { w: 2 } });
  team.fill('notes', 2, 'ben');
  const listed = () => {
    const outcome = team.ask('ada', { kind: 'list', bucket: 'notes', prefix: '', limit: 10, isHere: true });
    return outcome?.kind === 'listed'
      ? { rows: outcome.entries.length, away: outcome.away }
      : assert.fail(outcome?.kind);
  };
  for (const [name, away] of [
    ['eve', undefined],
    ['dan', ['dan', 'eve']],
  ] as const) {
    team.member(name).stop();
    team.until(`${name} is seen as offline`, () => team.core('ada').team.liveness(name) !== 'alive');
    assert.deepEqual({ ...listed(), away: listed().away?.toSorted() }, { rows: 2, away });
  }
});

test('QP-111 a local listing queries peers if the bucket is incomplete locally', () => {
  const { team, messages } = lab();
  team.fill('stock', 5, 'ben');
  const [usual, here] = [false, true].map((isHere) =>
    messages(() => team.ask('ada', { kind: 'list', bucket: 'stock', prefix: '', limit: 10, isHere })),
  );
  assert.ok(usual !== undefined && usual[1] > 1, 'an ordinary list must query a quorum of each partition');
  assert.deepEqual(here, usual);
  team.fill('notes', 5, 'ben');
  team.wipe('eve');
  team.member('eve').start();
  team.until('eve has an online peer', () => team.core('eve').team.alivePeers().length > 0);
  const wiped = team.ask('eve', { kind: 'list', bucket: 'notes', prefix: '', limit: 10, isHere: true });
  assert.equal(wiped?.kind === 'listed' && wiped.entries.length, 5);
});

test('QP-110 a late retry of a replaced write is not a value', () => {
  const team = new Lab({ up: TEAM.slice(0, 3) });
  const put = (
    by: string,
    value: string | undefined,
    how: { readonly context?: string; readonly writeId?: string },
  ): void => {
    const written = team.ask(by, {
      kind: 'put',
      bucket: 'notes',
      key: 'k',
      value: value === undefined ? undefined : new TextEncoder().encode(value),
      contentType: 't',
      w: 'any',
      ...how,
    });
    assert.equal(written?.kind, 'written');
  };
  const contextAt = (by: string): string => {
    const read = team.ask(by, { kind: 'get', bucket: 'notes', key: 'k' });
    return read?.kind === 'read' ? read.context : assert.fail();
  };
  const back = team.isolate('cleo');
  team.until("cleo's peers are offline", () => team.core('cleo').team.alivePeers().length === 0);
  put('ada', 'old', { writeId: 'once' });
  put('ada', undefined, { context: contextAt('ada') });
  put('cleo', 'old', { writeId: 'once' });
  back();
  team.run(20_000);
  const { objects } = team.member('ada').disk;
  const [[id, before] = assert.fail()] = objects;
  put('ben', 'new', { context: contextAt('ben') });
  team.run(1_000);
  // Ada's disk is behind: it has a deletion, and a retry of the write that the deletion replaced.
  objects.set(id, before);
  const read = team.ask('ada', { kind: 'get', bucket: 'notes', key: 'k', r: 'one' }) ?? assert.fail();
  assert.deepEqual(textsOf(read), ['new']);
});
