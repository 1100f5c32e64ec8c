// @tier full: restarts real members under load; the simulator covers the logic
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { type Client, connect, type Entry } from '../../../main/client/index.ts';
import { PATIENCE_MS, TIMEOUT } from '../../patience.ts';
import {
  removeDir,
  type RunningMember,
  samePlace,
  startMember,
  temporaryDir,
  until,
} from '../harness/member-harness.ts';
import { allSeeAll } from '../harness/team-steps.ts';

const NAMES = ['dan', 'ada', 'ben', 'cleo'] as const;
type Name = (typeof NAMES)[number];

const BUCKET = 'load';
const IN_FLIGHT = 64;
/** Every fourth write goes to one of five hot keys. */
const HOT = { every: 4, keys: 5 };
/** Each running member acknowledges this many writes in each state of the team. */
const WRITES_PER_STATE = 150;
const WRITES_MAX = 200_000;
const BATCH_KEYS = 500;

function numbersOf({ siblings }: Entry<number[]>): number[] {
  return [...new Set(siblings.flatMap(({ value }) => value ?? []))];
}

/** Each write adds its own number to its key's list, so a later write cannot hide the loss of an earlier one. */
class Load {
  readonly acknowledged: { readonly key: string; readonly number: number; readonly by: Name }[] = [];
  readonly #clients: ReadonlyMap<Name, Client>;
  readonly #writing: Promise<unknown>;
  #started = 0;
  #isRunning = true;

  constructor(clients: ReadonlyMap<Name, Client>) {
    this.#clients = clients;
    const lanes = Array.from({ length: IN_FLIGHT }, (_, lane) => this.#write(NAMES[lane % NAMES.length]!));
    this.#writing = Promise.all(lanes);
  }

  async untilAcknowledgedBy(names: readonly Name[]): Promise<void> {
    const from = this.acknowledged.length;
    const countOf = (name: Name): number => this.acknowledged.slice(from).filter(({ by }) => by === name).length;
    const isDone = async () => !this.#isRunning || names.every((name) => countOf(name) >= WRITES_PER_STATE);
    await Promise.race([this.#writing, until(`${names.join(', ')} acknowledge more writes`, isDone)]);
    assert.ok(this.#started < WRITES_MAX, 'the load ended before the last kill');
  }

  async stop(): Promise<void> {
    this.#isRunning = false;
    for (const client of this.#clients.values()) client.close();
    await this.#writing;
  }

  async #write(by: Name): Promise<void> {
    const bucket = this.#clients.get(by)!.session().bucket<number[]>(BUCKET, { base: false });
    try {
      while (this.#isRunning && this.#started < WRITES_MAX) {
        const number = this.#started++;
        const isHot = number % HOT.every === 0;
        const key = isHot ? `hot-${number % HOT.keys}` : `new-${number}`;
        const entry = isHot ? await bucket.read(key) : undefined;
        await bucket.put(key, [...(entry ? numbersOf(entry) : []), number], { context: entry?.context });
        this.acknowledged.push({ key, number, by });
      }
    } catch (error) {
      if (this.#isRunning) throw error;
    }
  }
}

async function assertNoneLost({ url, token }: RunningMember, { acknowledged }: Load): Promise<void> {
  const client = await connect({ url, token, retryForMs: PATIENCE_MS });
  const bucket = client.bucket<number[]>(BUCKET, { base: false, resolve: (_, __, entry) => numbersOf(entry) });
  const keys = [...new Set(acknowledged.map(({ key }) => key))];
  const found = new Map<string, readonly number[] | undefined>();
  try {
    // Without `r`, a member that has just started may answer from the only owner that it is connected to.
    for (let at = 0; at < keys.length; at += BATCH_KEYS)
      for (const read of (await bucket.batch({ gets: keys.slice(at, at + BATCH_KEYS) }, { r: 'quorum' })).gets)
        found.set(read.key, read.ok ? read.value : assert.fail(read.error));
  } finally {
    client.close();
  }
  const lost = acknowledged.filter(({ key, number }) => found.get(key)?.includes(number) !== true);
  assert.deepEqual(lost, []);
}

test('killed members lose none of the concurrent writes', TIMEOUT, async (t) => {
  const dir = await temporaryDir();
  const members = new Map<Name, RunningMember>();
  const at = (name: Name): RunningMember => members.get(name)!;
  const start = async (name: Name, args = samePlace(at(name))): Promise<void> =>
    void members.set(name, await startMember(join(dir, name), name, args));
  const killAll = () => Promise.all([...members.values()].map((member) => member.kill()));
  t.after(() => killAll().then(() => removeDir(dir)));

  await start('dan', ['--create-team', 'Test', '--partitions', '32']);
  // Without fallbacks, the last reads must find each write at once.
  const settings = { body: JSON.stringify({ sloppy: false }), headers: { 'content-type': 'application/json' } };
  assert.equal((await at('dan').ask('PUT', `/v1/buckets/${BUCKET}`, settings)).status, 200);
  for (const name of NAMES.slice(1))
    await start(name, ['--join', (await at('dan').ask('POST', '/v1/invites')).json().invite]);
  await allSeeAll(NAMES.map(at));
  const clients = new Map<Name, Client>();
  for (const name of NAMES) clients.set(name, await connect({ locate: () => at(name), retryForMs: PATIENCE_MS }));
  const load = new Load(clients);
  t.after(() => load.stop());

  await load.untilAcknowledgedBy(NAMES);
  for (const victim of NAMES) {
    await at(victim).kill();
    await load.untilAcknowledgedBy(NAMES.filter((name) => name !== victim));
    await start(victim);
    await load.untilAcknowledgedBy(NAMES);
  }
  await killAll();
  await load.stop();

  // Ada stays off, so a write that she acknowledged without a second copy would be missing.
  await Promise.all([start('dan'), start('ben'), start('cleo')]);
  await assertNoneLost(at('ben'), load);
  await assertNoneLost(at('dan'), load);
  t.diagnostic(`${load.acknowledged.length} acknowledged writes`);
});
