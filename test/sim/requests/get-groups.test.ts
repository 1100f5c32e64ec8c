/** SC-178 to SC-180: gets that share a coordinator. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { KeyCommand, Outcome } from '../../../p2p/kernel/commands.ts';
import { keyRef } from '../../../p2p/ring/position.ts';
import type { Message } from '../../../p2p/wire/message.ts';
import { runSeed } from '../sweep.ts';
import type { LabOptions } from '../world/lab.ts';
import { Lab, PARTITIONS } from '../world/lab.ts';

const NOTES = 'notes';
const KEYS = ['k0', 'k1', 'k2'];
const PEERS = ['ben', 'cleo'];

type Get = Extract<KeyCommand, { readonly kind: 'get' }>;

interface Result {
  readonly outcome: Outcome | undefined;
  readonly tookMs: number;
}

const idOf = (key: string): string => keyRef(NOTES, key, PARTITIONS).id;
const gets = (options: Partial<Get> = {}, keys = KEYS): readonly Get[] =>
  keys.map((key) => ({ kind: 'get', bucket: NOTES, key, ...options }));

function inOneTurn(lab: Lab, commands: readonly KeyCommand[]): readonly Result[] {
  const results: Result[] = [];
  const { nowMs } = lab.queue;
  lab
    .member('ada')
    .executeAll(
      commands.map((command, index) => ({
        command,
        answer: (outcome) => void (results[index] = { outcome, tookMs: lab.queue.nowMs - nowMs }),
      })),
    );
  lab.until('all requests are answered', () => Object.keys(results).length === commands.length);
  return results;
}

function valueOf({ outcome }: Result): string {
  if (outcome?.kind !== 'read') return String(outcome?.kind);
  return outcome.siblings
    .map(({ value }) => new TextDecoder().decode(value))
    .sort()
    .join();
}

/** A team in which ada has asked her peers whether they accept groups. Anti-entropy is off. */
function team(options: Partial<LabOptions> = {}): { readonly lab: Lab; readonly sent: string[] } {
  const lab = new Lab({ up: ['ada', ...PEERS], config: { exchangeIntervalMs: 3_600_000 }, ...options });
  for (const key of KEYS) lab.put(NOTES, key, key, 'ada', { w: 'all' });
  inOneTurn(lab, gets());
  lab.run(500);
  const sent: string[] = [];
  lab.onMessage = (from, to, { kind }) => {
    if (from === 'ada' && kind.startsWith('read')) sent.push(`${kind} ${to}`);
  };
  return { lab, sent };
}

test('SC-178 gets of one turn share a request, and report the peer that replied', () => {
  const { lab, sent } = team();
  const results = inOneTurn(lab, gets());
  assert.deepEqual(results.map(valueOf), KEYS);
  for (const { outcome } of results) {
    assert.ok(outcome?.kind === 'read');
    const [own, peer] = outcome.replies;
    assert.deepEqual([own?.member, outcome.acks, outcome.needed, outcome.isMaybeStale], ['ada', 2, 2, false]);
    assert.deepEqual(sent, [`read-hashes ${peer?.member}`]);
  }
});

test('SC-178 each get of a turn keeps its quorum', () => {
  const { lab, sent } = team();
  const results = inOneTurn(lab, [...gets({ r: 'one' }), ...gets({ r: 'all' })]);
  assert.deepEqual(
    results.map(({ outcome }) => outcome?.kind === 'read' && outcome.acks),
    [1, 1, 1, 3, 3, 3],
  );
  assert.deepEqual(sent.toSorted(), ['read-hashes ben', 'read-hashes cleo']);
});

test('SC-178 an owner that knows batches but no groups gets single reads', () => {
  const cleo = { message: (one: Message) => (['accepts-groups', 'read-hashes'].includes(one.kind) ? undefined : one) };
  const { lab, sent } = team({ tampers: { cleo } });
  assert.deepEqual(inOneTurn(lab, gets({ r: 'all' })).map(valueOf), KEYS);
  assert.deepEqual(new Set(sent), new Set(['read ben', 'read cleo']));
});

for (const behind of ['ada', ...PEERS])
  test(`SC-179 groups return the latest write, and repair ${behind}'s outdated copy`, () => {
    const { lab } = team();
    const { objects } = lab.member(behind).disk;
    const old = objects.get(idOf('k1'));
    assert.ok(old !== undefined);
    lab.put(NOTES, 'k1', 'new', 'ada', { w: 'all' });
    const latest = objects.get(idOf('k1'))?.bytes;
    objects.set(idOf('k1'), old);
    // With r = 1, only every eighth group asks the peers, and their replies come after the answer.
    if (behind !== 'ada') for (let turn = 0; turn < 8; turn += 1) inOneTurn(lab, gets({ r: 'one' }));
    else assert.deepEqual(inOneTurn(lab, gets()).map(valueOf), ['k0', 'k1,new', 'k2']);
    lab.run(500);
    assert.deepEqual(objects.get(idOf('k1'))?.bytes, latest);
  });

test('SC-179 a group asks the third owner when the second is silent', () => {
  const { lab, sent } = team();
  lab.member('ben').freeze();
  const results = [...inOneTurn(lab, gets()), ...inOneTurn(lab, gets())];
  assert.ok(sent.includes('read-hashes ben'));
  for (const { outcome, tookMs } of results) {
    assert.deepEqual(outcome?.kind === 'read' && outcome.replies.map(({ member }) => member), ['ada', 'cleo']);
    assert.ok(tookMs < 100, `the read took ${tookMs} ms`);
  }
});

test('SC-179 each get of a group is refused at its own timeout', () => {
  const { lab } = team();
  for (const peer of PEERS) lab.member(peer).freeze();
  const timeouts = [20, 200, 700];
  const results = inOneTurn(
    lab,
    timeouts.flatMap((timeoutMs) => gets({ r: 2, timeoutMs }, ['k0'])),
  );
  assert.deepEqual(
    results.map((result) => [valueOf(result), Math.floor(result.tookMs)]),
    timeouts.map((timeoutMs) => ['unreachable', timeoutMs]),
  );
});

test('SC-179 hashes that were read before a tombstone collection do not count', () => {
  const { lab } = team();
  lab.core('ada').fencing.epoch.isBefore = () => true;
  assert.deepEqual(new Set(inOneTurn(lab, gets({ r: 2 })).map(valueOf)), new Set(['unreachable']));
});

test('SC-180 a key that waits for a write does not delay its group', () => {
  const { lab } = team();
  const { disk } = lab.member('ben');
  const commit = disk.commit.bind(disk);
  disk.commit = (batch, answer) => void lab.queue.after(1_000, () => commit(batch, answer));
  lab.put(NOTES, 'late', 'late');
  const results = inOneTurn(lab, gets({ r: 'all' }, ['late', 'k0']));
  assert.deepEqual(
    results.map((result) => [valueOf(result), result.tookMs < 100]),
    [
      ['late', false],
      ['k0', true],
    ],
  );
});

test('SC-180 a key that this device is writing is read singly', () => {
  const { lab, sent } = team();
  const put = { kind: 'put', bucket: NOTES, key: 'k0', value: Uint8Array.of(65), contentType: 'text/plain' } as const;
  inOneTurn(lab, [put, ...gets({ r: 'all' }, ['k0', 'k0'])]);
  assert.deepEqual(new Set(sent), new Set(['read ben', 'read cleo']));
});

test('SC-180 a put does not overtake an earlier get of its key', () => {
  const { lab } = team({ up: ['ada'] });
  const put = { kind: 'put', bucket: NOTES, key: 'new', value: Uint8Array.of(65), contentType: 'text/plain' } as const;
  assert.deepEqual(inOneTurn(lab, [...gets({}, ['k0', 'new']), put]).map(valueOf), ['k0', '', 'written']);
});

// @tier ci
test('SC-178 seeded runs reach groups, with stored and missing keys', () => {
  const seen = new Set<boolean>();
  const message = (one: Message): Message => {
    if (one.kind === 'read-hashes-reply') for (const { hash } of one.copies) seen.add(hash === undefined);
    return one;
  };
  for (let seed = 1; seed <= 10 && seen.size < 2; seed += 1) runSeed(seed, {}, { message });
  assert.equal(seen.size, 2);
});
