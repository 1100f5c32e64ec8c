// @tier full: restarts nine real members under load; the simulator covers the logic
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import type { BatchPut, BatchResult } from '../../../main/contract/index.ts';
import { TIMEOUT } from '../../patience.ts';
import {
  removeDir,
  type RunningMember,
  samePlace,
  soon,
  startMember,
  temporaryDir,
  until,
} from '../harness/member-harness.ts';
import { allSeeAll } from '../harness/team-steps.ts';

const NAMES = ['m1', 'm2', 'm3', 'm4', 'm5', 'm6', 'm7', 'm8'];
const PATH = '/v1/buckets/load/batch';
const BATCH_KEYS = 300;
const OVERWRITTEN_KEYS = 100;
const BUSY = [429, 503];

/** Writes batches as a client does that moves to the next member after a failure. Each value is also its write id. */
class Load {
  /** The last acknowledged value of each key. */
  readonly acknowledged = new Map<string, string>();
  /** The batches that failed at least in part, and were repeated at another member. */
  failures = 0;
  readonly #at: (name: string) => RunningMember;
  #batches = 0;

  constructor(at: (name: string) => RunningMember) {
    this.#at = at;
  }

  /** Writes new keys, repeats them at the next member as if the reply was lost, and overwrites some of them. */
  async write(name: string, onAcknowledged?: () => void): Promise<void> {
    const batch = (this.#batches += 1);
    const keys = Array.from({ length: BATCH_KEYS }, (_, index) => `b${batch}-${index}`);
    const puts = keys.map((key) => ({ key, value: `first-${key}` }));
    const { contexts, failovers } = await this.#put(name, puts, 0);
    onAcknowledged?.();
    await this.#put(name, puts, failovers + 1);
    const later = keys.slice(0, OVERWRITTEN_KEYS);
    await this.#put(
      name,
      later.map((key) => ({ key, value: `second-${key}`, context: contexts.get(key)! })),
      0,
    );
  }

  async #put(name: string, all: readonly BatchPut[], firstFailover: number) {
    const contexts = new Map<string, string>();
    let failovers = firstFailover;
    let unexpected: unknown;
    await until('every put is acknowledged', async () => {
      const puts = all.filter(({ key }) => !contexts.has(key)).map((put) => ({ ...put, writeId: put.value }));
      const answer = await this.#at(NAMES[(NAMES.indexOf(name) + failovers) % NAMES.length]!)
        .ask('POST', failovers === 0 ? PATH : `${PATH}?failover=${failovers}`, { body: JSON.stringify({ puts }) })
        .catch(() => undefined);
      if (answer !== undefined && ![200, ...BUSY].includes(answer.status)) unexpected = answer.text;
      const items: BatchResult['puts'] = answer?.status === 200 ? answer.json().puts : [];
      for (const item of items) {
        if (!('code' in item)) contexts.set(item.key, item.context);
        else if (!BUSY.includes(item.status)) unexpected = item;
      }
      if (unexpected !== undefined || contexts.size === all.length) return true;
      failovers += 1;
      this.failures += 1;
      return false;
    });
    assert.equal(unexpected, undefined);
    for (const { key, value } of all) this.acknowledged.set(key, value);
    return { contexts, failovers };
  }
}

/** Waits, because hints and transfers may still be under way. Neither brings back a lost write or removes a double. */
async function assertOneVersionEach(member: RunningMember, { acknowledged }: Load): Promise<void> {
  const keys = [...acknowledged.keys()];
  for (let first = 0; first < keys.length; first += BATCH_KEYS) {
    const gets = keys.slice(first, first + BATCH_KEYS);
    await soon(async () => {
      const answer = await member.ask('POST', `${PATH}?r=all`, { body: JSON.stringify({ gets }) });
      assert.equal(answer.status, 200, answer.text);
      const items: BatchResult['gets'] = answer.json().gets;
      assert.deepEqual(
        items.map((item) => ('code' in item ? item.code : item.siblings.map(({ value }) => value))),
        gets.map((key) => [acknowledged.get(key)]),
      );
    });
  }
}

test('CV-11 QP-128 eight members lose and double no write of a batch', TIMEOUT, async (t) => {
  const dir = await temporaryDir();
  const members = new Map<string, RunningMember>();
  const at = (name: string): RunningMember => members.get(name)!;
  const start = async (name: string, args = samePlace(at(name))): Promise<void> => {
    members.set(name, await startMember(join(dir, name), name, args));
  };
  const invite = async (name: string): Promise<void> =>
    start(name, ['--join', (await at('m1').ask('POST', '/v1/invites')).json().invite]);
  t.after(() => Promise.all([...members.values()].map((member) => member.kill())).then(() => removeDir(dir)));

  await start('m1', ['--create-team', 'Test', '--partitions', '64']);
  for (const name of NAMES.slice(1)) await invite(name);
  await allSeeAll([...members.values()]);
  const load = new Load(at);
  const writeAt = (names: readonly string[], onAcknowledged?: () => void): Promise<unknown> =>
    Promise.all(names.map((name) => load.write(name, onAcknowledged)));
  await writeAt(NAMES);

  for (const victim of ['m4', 'm5']) {
    const failuresBefore = load.failures;
    let killed: Promise<unknown> | undefined;
    // The victim dies at the first acknowledgement, while the other batches are in flight.
    await writeAt([victim, 'm2', 'm3', 'm8'], () => void (killed ??= at(victim).kill()));
    await killed;
    assert.ok(load.failures > failuresBefore, `no batch met the death of ${victim}`);
    await Promise.all([start(victim), writeAt(['m1', 'm6'])]);
    await allSeeAll([...members.values()]);
  }

  await invite('m9');
  await Promise.all([writeAt(['m2', 'm3', 'm6', 'm7']), allSeeAll([...members.values()])]);
  await writeAt(['m1', 'm4']);

  for (const name of ['m3', 'm9']) await assertOneVersionEach(at(name), load);
  t.diagnostic(`${load.acknowledged.size} keys; ${load.failures} batches failed and were repeated`);
});
