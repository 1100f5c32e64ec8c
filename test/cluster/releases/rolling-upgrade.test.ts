// @tier ci
// @needs history
/** Updates a team of 0.11 one member at a time, while every member is given writes. */
import assert from 'node:assert/strict';
import { randomBytes, randomUUID } from 'node:crypto';
import { test } from 'node:test';
import { setTimeout as delay } from 'node:timers/promises';
import type { ReadResult } from '../../../main/contract/index.ts';
import { TIMEOUT } from '../../patience.ts';
import { provideReleasedLauncher } from '../../provide/release.ts';
import {
  type Answer,
  type AskOptions,
  removeDir,
  type RunningMember,
  samePlace,
  soon,
  startMember,
  startTeam,
  temporaryDir,
  until,
} from '../harness/member-harness.ts';
import { allSeeAll, answered, writeToAll } from '../harness/team-steps.ts';

const NOTES = '/v1/buckets/notes/keys';
const CART = '/v1/buckets/carts/keys/shared';
const BELLS = '/v1/buckets/stock/keys/Bell.json';
const AS_JSON = { accept: 'application/json' };
/** Each member completes this many rounds of writes in each state of the team. */
const ROUNDS_PER_STATE = 2;
const ROUNDS_MAX = 2_000;
/** The pause between further rounds, which leaves the processor to the member that is restarting. */
const PAUSE_MS = 1_000;
const POLL_MS = 50;
/** Every so many rounds, the value is a file in parts. */
const ROUNDS_PER_FILE = 6;

/** Writes through one member, and repeats each request until it is acknowledged, also across a restart. */
class Writer {
  readonly values = new Map<string, Buffer>();
  readonly items: string[] = [];
  /** The number of rounds that the test waits for. */
  goal = 0;
  isRunning = true;
  member: RunningMember;

  constructor(member: RunningMember) {
    this.member = member;
  }

  async run(name: string): Promise<void> {
    for (let round = 0; this.isRunning && round < ROUNDS_MAX; round += 1) {
      const item = `${name}-${round}`;
      const body = randomBytes(round % ROUNDS_PER_FILE === 0 ? 1_100_000 : 100);
      await this.#send('PUT', `${NOTES}/${item}`, { body });
      this.values.set(`${NOTES}/${item}`, body);
      const cart = await this.#send('GET', CART, { headers: AS_JSON });
      const headers = { 'x-causal-context': cart.json().context };
      await this.#send('PUT', CART, { headers, body: [...itemsOf(cart), item].join(' ') });
      await this.#send('PATCH', BELLS, { body: '{"add":{"count":1}}' });
      this.items.push(item);
      for (let ms = 0; ms < PAUSE_MS && this.#mayPause; ms += POLL_MS) await delay(POLL_MS);
    }
  }

  get #mayPause(): boolean {
    return this.isRunning && this.items.length >= this.goal;
  }

  async #send(method: string, path: string, { headers, ...options }: AskOptions): Promise<Answer> {
    const request = { ...options, headers: { ...headers, 'idempotency-key': randomUUID() } };
    let answer: Answer | undefined;
    await until(`${method} ${path} is acknowledged`, async () => {
      answer = await this.member.ask(method, path, request).catch(() => undefined);
      return answer?.status === 200 || answer?.status === 300;
    });
    return answer ?? assert.fail();
  }
}

function itemsOf(answer: Answer): readonly string[] {
  const { siblings }: ReadResult = answer.json();
  return [...new Set(siblings.flatMap(({ value }) => value?.split(' ') ?? []))].toSorted();
}

test('a rolling upgrade from 0.11 under writes loses nothing', TIMEOUT, async (t) => {
  const dir = await temporaryDir();
  const released = await provideReleasedLauncher();
  const argsOf = (index: number): string[] => (index === 0 ? ['--partitions', '16'] : []);
  const writers = (await startTeam(dir, 3, 'Test', argsOf, released)).map((member) => new Writer(member));
  const members = (): RunningMember[] => writers.map(({ member }) => member);
  t.after(async () => {
    for (const writer of writers) writer.isRunning = false;
    await Promise.all(members().map((member) => member.kill()));
    await removeDir(dir);
  });
  const [first = assert.fail()] = writers;
  assert.equal((await first.member.ask('PUT', '/v1/buckets/stock', { body: '{"merging":"auto"}' })).status, 200);
  await writeToAll(first.member, BELLS, { body: '{"count":0}', headers: { 'content-type': 'application/json' } });
  await writeToAll(first.member, CART, { body: 'basket' });

  const writing = Promise.all(writers.map((writer, index) => writer.run(`m${index + 1}`)));
  const allHaveWritten = async (some = writers): Promise<void> => {
    for (const writer of some) writer.goal = writer.items.length + ROUNDS_PER_STATE;
    for (const { items, goal } of some)
      await Promise.race([writing, until('the member has taken more writes', async () => items.length >= goal)]);
  };
  const restart = async (writer: Writer): Promise<void> => {
    const { member } = writer;
    // No writer pauses while the member shuts down.
    for (const one of writers) one.goal = Infinity;
    const rounds = writer.items.length;
    await Promise.race([writing, until('the writer has resumed', async () => writer.items.length > rounds)]);
    await member.stop();
    for (const one of writers) one.goal = 0;
    await allHaveWritten(writers.filter((one) => one !== writer));
    const name = `m${writers.indexOf(writer) + 1}`;
    writer.member = await startMember(member.dataDir, name, samePlace(member));
    await allSeeAll(members());
    await allHaveWritten();
  };
  await allHaveWritten();
  for (const writer of writers) await restart(writer);
  for (const writer of writers) writer.isRunning = false;
  await writing;

  const items = writers.flatMap((writer) => writer.items);
  for (const member of members()) {
    for (const [path, value] of writers.flatMap(({ values }) => [...values]))
      assert.ok((await answered(() => member.ask('GET', path))).bytes.equals(value), path);
    const cart = await answered(() => member.ask('GET', CART, { headers: AS_JSON }));
    assert.deepEqual(itemsOf(cart), ['basket', ...items].toSorted());
    await soon(async () => assert.equal((await member.ask('GET', BELLS)).json().count, items.length));
  }
  t.diagnostic(`${3 * items.length} acknowledged writes`);
});
