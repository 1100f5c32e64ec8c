/** QP-140, QP-141: a read that meets a write in transit repairs nothing, and a replica that missed one is repaired. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { DEFAULT_CONFIG } from '../../../p2p/config.ts';
import type { Outcome } from '../../../p2p/kernel/commands.ts';
import { keyRef } from '../../../p2p/ring/position.ts';
import { Lab, PARTITIONS } from '../world/lab.ts';
import { SeededRandom } from '../world/random.ts';

const NOTES = 'notes';
const NAMES = ['ada', 'ben', 'cleo'];
const DAY_MS = 24 * 3_600_000;
const { hedgeAfterMs } = DEFAULT_CONFIG;
const REF = keyRef(NOTES, 'k0', PARTITIONS);

/** Three members without anti-entropy, and the number of read repairs that they have traced. */
function formTeam(): { readonly lab: Lab; readonly repairs: () => number } {
  const lab = new Lab({ up: NAMES, config: { exchangeIntervalMs: 3_600_000 } });
  lab.fill(NOTES, 8);
  lab.run(2 * DEFAULT_CONFIG.requestTimeoutMs);
  let repairs = 0;
  for (const name of NAMES) {
    const { kernel } = lab.core(name);
    const emit = kernel.emit.bind(kernel);
    kernel.emit = (effect) => {
      if (effect.kind === 'trace' && effect.event.kind === 'read-repair') repairs += 1;
      emit(effect);
    };
  }
  return { lab, repairs: () => repairs };
}

const contextOf = (outcome: Outcome | undefined): string =>
  outcome?.kind === 'read' ? outcome.context : assert.fail(`the get ended as ${outcome?.kind}`);

/** Twelve clients get or update eight keys, mostly the first. An update is a get and a put. */
function runClients(lab: Lab, requests: number): void {
  const random = new SeededRandom(1, 'clients');
  let [started, answered] = [0, 0];
  const next = (name: string): void => {
    if (started === requests) return;
    started += 1;
    const member = lab.member(name);
    const key = `k${random.between(0, random.between(0, 7))}`;
    const done = (): void => {
      answered += 1;
      lab.queue.after(0, () => next(name));
    };
    member.execute({ kind: 'get', bucket: NOTES, key }, (read) => {
      if (random.chance(0.5)) return done();
      const put = { bucket: NOTES, key, value: Uint8Array.of(1), contentType: 'text/plain', context: contextOf(read) };
      lab.queue.after(0, () => member.execute({ kind: 'put', ...put }, done));
    });
  };
  for (const name of NAMES) for (let client = 0; client < 4; client += 1) next(name);
  lab.until('all requests are answered', () => answered === requests);
}

/** Drops the copies that `from` sends to these members, but not its reads, until the returned function is called. */
function loseCopies(lab: Lab, from: string, to: readonly string[], how: 'silently' | 'with-failure'): () => void {
  const { kernel } = lab.core(from);
  const request = kernel.request.bind(kernel);
  kernel.request = (member, lane, message, done) => {
    if (!to.includes(member) || !message.kind.startsWith('replicate')) return request(member, lane, message, done);
    if (how === 'with-failure') kernel.after(0, () => done(undefined, false));
    return 0;
  };
  return () => void (kernel.request = request);
}

function isEqualAt(lab: Lab, first: string, second: string): boolean {
  const [a, b] = [first, second].map((name) => lab.member(name).disk.objects.get(REF.id)?.bytes.join());
  return a === b;
}

test('QP-140 busy keys cause at most 2 read repairs for 100 requests', () => {
  const { lab, repairs } = formTeam();
  lab.member('ben').jump(30 * DAY_MS);
  runClients(lab, 300);
  lab.run(3 * hedgeAfterMs);
  assert.ok(repairs() <= 6, `300 requests caused ${repairs()} repairs`);
  assert.equal(lab.difference(), undefined);
});

for (const offsetMs of [0, -30 * DAY_MS, 30 * DAY_MS])
  test(`QP-141 a read repairs a replica that missed a recent write, with a clock off by ${offsetMs} ms`, () => {
    const { lab, repairs } = formTeam();
    lab.member('cleo').jump(offsetMs);
    loseCopies(lab, 'ada', ['ben'], 'silently');
    lab.put(NOTES, 'k0', 'new');
    lab.ask('cleo', { kind: 'get', bucket: NOTES, key: 'k0', r: 'all' });
    assert.ok(!isEqualAt(lab, 'ben', 'cleo'));
    lab.until('ben has the write', () => isEqualAt(lab, 'ben', 'cleo'), 2 * hedgeAfterMs);
    assert.equal(repairs(), 1);
  });

test('QP-141 the repair does not wait for the key to become idle', () => {
  const { lab, repairs } = formTeam();
  loseCopies(lab, 'ada', ['ben'], 'silently');
  for (let elapsedMs = 0; elapsedMs < 2 * hedgeAfterMs; elapsedMs += 100) {
    lab.put(NOTES, 'k0', 'new');
    lab.ask('cleo', { kind: 'get', bucket: NOTES, key: 'k0', r: 'all' });
    lab.run(100);
  }
  assert.ok(repairs() > 0);
  lab.until('ben has the last write', () => isEqualAt(lab, 'ben', 'cleo'), 3 * hedgeAfterMs);
});

for (const reader of NAMES)
  test(`QP-141 a failed write that ${reader} has read is repaired at once`, () => {
    const { lab } = formTeam();
    lab.put(NOTES, 'k0', 'busy');
    lab.run(50);
    const heal = loseCopies(lab, 'ada', ['ben', 'cleo'], 'with-failure');
    assert.equal(lab.put(NOTES, 'k0', 'partial')?.kind, 'unreachable');
    heal();
    lab.ask(reader, { kind: 'get', bucket: NOTES, key: 'k0', r: 'all' });
    lab.run(50);
    assert.ok(isEqualAt(lab, 'ada', 'ben') || isEqualAt(lab, 'ada', 'cleo'), 'a quorum can still miss the write');
  });
