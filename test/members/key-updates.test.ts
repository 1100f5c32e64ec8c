/** Overwrites, conditions, patches and additions of one key at one member, with stalls, aborts and repeats. */
import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import * as fc from 'fast-check';
import { ApiError } from '../../main/contract/api-error.ts';
import type { Params, ReadResult, WriteResult } from '../../main/contract/index.ts';
import { REPLACED_MAX } from '../../p2p/index.ts';
import { type Device, formTeam, type VirtualTeam } from './virtual-team.ts';

const bucket = 'stock';
const RESERVE_MS = 500;
/** Of a request's own reads and writes, with a network that delays nothing. */
const WORK_MS = 100;
/** An overwrite that is repeated can make two versions, and a retry is recognized for only so many. */
const PROGRAMS = REPLACED_MAX / 2;

const program = fc.record({
  kind: fc.constantFrom('overwrite', 'overwrite', 'condition', 'patch', 'addition'),
  /** When the first request arrives. The program has read the key at the start of the round. */
  startMs: fc.constantFrom(0, 0, 5, 100, 300),
  /** How long an overwrite takes to send its offered context. */
  thinkMs: fc.constantFrom(0, 50, 400, 700),
  /** `silent` never sends the offered context, and keeps its connection. */
  fate: fc.constantFrom('stays', 'leaves', 'silent'),
  leavesAfterMs: fc.nat(600),
  /** The last request is sent again after this time, as by a client that has lost the answer. */
  repeatMs: fc.option(fc.nat(900), { freq: 2 }),
});
type Program = typeof program extends fc.Arbitrary<infer Value> ? Value : never;
const round = fc.record({
  programs: fc.array(program, { minLength: 2, maxLength: PROGRAMS }),
  stall: fc.option(fc.record({ atMs: fc.nat(800), forMs: fc.constantFrom(600, 3_000) }), { freq: 2 }),
});

interface Row {
  readonly total: number;
  /** The write that made this version. An addition keeps it. */
  readonly by: string;
}

class Programs {
  /** The ids of the writes that the member has acknowledged. */
  readonly acknowledged: string[] = [];
  readonly #team: VirtualTeam;
  readonly #device: Device;
  readonly #name: { readonly bucket: string; readonly key: string };

  constructor(team: VirtualTeam, device: Device, key: string) {
    this.#team = team;
    this.#device = device;
    this.#name = { bucket, key };
  }

  async run(id: string, plan: Program): Promise<void> {
    const { clock } = this.#team;
    const connection = new AbortController();
    const read = await this.#device.member.dispatch.call('get', this.#name);
    await clock.sleep(plan.startMs);
    if (plan.fate === 'leaves') clock.after(plan.leavesAfterMs, () => connection.abort());
    const repeat = await this.#write(id, plan, read, connection.signal);
    if (repeat === undefined) return;
    this.acknowledged.push(id);
    if (plan.repeatMs === null) return;
    await clock.sleep(plan.repeatMs);
    await repeat();
  }

  /** Returns a function that repeats the request, or `undefined` if nothing was written. */
  async #write(
    id: string,
    plan: Program,
    { context, etag = '' }: ReadResult,
    signal: AbortSignal,
  ): Promise<(() => Promise<unknown>) | undefined> {
    const { dispatch } = this.#device.member;
    const common = { ...this.#name, writeId: id };
    if (plan.kind === 'patch' || plan.kind === 'addition') {
      const changes: Pick<Params<'patch'>, 'fields' | 'add'> = plan.kind === 'patch'
        ? { fields: [{ field: 'by', to: JSON.stringify(id) }] }
        : { fields: [], add: [{ field: 'total', amount: '1' }] };
      const send = () => dispatch.call('patch', { ...common, ...changes }, undefined, undefined, signal);
      await send();
      return send;
    }
    const value = JSON.stringify({ total: 0, by: id } satisfies Row);
    const put = (options: Partial<Params<'put'>>): Promise<WriteResult> =>
      dispatch.call(
        'put',
        { ...common, value, encoding: 'utf8', contentType: 'application/json', ...options },
        undefined,
        undefined,
        signal,
      );
    let options: Partial<Params<'put'>> = plan.kind === 'condition' ? { ifMatch: etag } : { context, widen: true };
    for (let attempt = 0; attempt < 32; attempt += 1) {
      const refusal = await put(options).then(() => undefined, toRefusal);
      if (refusal === undefined) return () => put(options);
      if (refusal.facts.context === undefined || plan.fate === 'silent') return undefined;
      await this.#team.clock.sleep(plan.thinkMs, signal);
      if (signal.aborted) return undefined;
      options = { context: refusal.facts.context, widen: true };
    }
    return assert.fail(`${id} was overtaken every time`);
  }
}

function toRefusal(error: unknown): ApiError {
  if (error instanceof ApiError && error.code === 'PRECONDITION_FAILED') return error;
  throw error;
}

async function check(t: TestContext, seed: number, numRuns: number): Promise<void> {
  const { team, ada } = await formTeam(t, ['ada', 'ben', 'cleo', 'dan'], { partitions: 8 });
  await ada.call('setBucket', { bucket, merging: 'auto', historyVersions: 50 });
  const rounds = await fc.sample(fc.noBias(round), { seed: seed * Number(process.env['TEST_SEED'] ?? 1), numRuns });
  for (const [index, { programs, stall }] of rounds.entries()) {
    const name = { bucket, key: `key-${index}` };
    const label = `round ${index}: ${JSON.stringify({ programs, stall })}`;
    const first = { value: '{"total":0,"by":"first"}', encoding: 'utf8', contentType: 'application/json' } as const;
    await ada.call('put', { ...name, ...first, w: 'all' });
    const running = new Programs(team, ada, name.key);
    const cancelStall = stall && team.clock.after(stall.atMs, () => team.clock.jump(stall.forMs));
    const kinds = new Map(programs.map(({ kind }, at) => [`${kind}-${at}`, kind]));
    await team.run(Promise.all(programs.map((plan, at) => running.run(`${plan.kind}-${at}`, plan))));
    cancelStall?.();

    // Every caller has finished or gone. Only a silent one can still hold the key, and only once.
    const startMs = team.clock.nowMs();
    const held = ada.member.dispatch.engine().keyOrder.run(name, async () => team.clock.nowMs() - startMs);
    const isSilent = programs.some(({ kind, fate }) => kind === 'overwrite' && fate === 'silent');
    assert.ok((await team.run(held)) <= (isSilent ? RESERVE_MS + WORK_MS : 0), `a reservation remains, ${label}`);

    const { siblings } = await ada.call('get', { ...name, r: 'all' });
    assert.equal(siblings.length, 1, `siblings, ${label}`);
    const { versions } = await ada.call('history', { ...name, r: 'all' });
    const rows = [...siblings, ...versions].map(({ value }) => JSON.parse(value ?? '') as Row).reverse();
    // Each version follows from the one before it by exactly one acknowledged write.
    const found = rows.slice(1).flatMap(({ total, by }, at) => {
      const before = rows[at]!;
      if (by === before.by) {
        assert.ok(total === before.total || total === before.total + 1, `an addition, ${label}`);
        return total === before.total ? [] : 'addition';
      }
      assert.equal(total, kinds.get(by) === 'patch' ? before.total : 0, `${by}, ${label}`);
      return by;
    });
    const expected = running.acknowledged.map((id) => (kinds.get(id) === 'addition' ? 'addition' : id));
    assert.deepEqual(found.toSorted(), expected.toSorted(), label);
    for (const [at, { kind, fate }] of programs.entries())
      if (kind === 'overwrite' && fate === 'stays') assert.ok(expected.includes(`${kind}-${at}`), label);
  }
}

test('no write of a key is lost or doubled, and no reservation outlasts its caller', (t) => check(t, 1, 40));

// @tier full: many rounds
test('the same holds in 400 further rounds', (t) => check(t, 2, 400));

test('the retry of a patch changes nothing, even if its read misses the first attempt', async (t) => {
  const { team, ada, ben } = await formTeam(t, ['ada', 'ben', 'cleo'], { partitions: 8 });
  const name = { bucket, key: 'k' };
  await ada.call('put', { ...name, value: '{}', encoding: 'utf8', contentType: 'application/json', w: 'all' });
  const engine = ada.member.dispatch.engine();
  const before = await team.run(engine.execute({ kind: 'get', ...name }));
  const patch = { ...name, fields: [{ field: 'a', to: '1' }], writeId: 'patch', w: 'all' } as const;
  await ben.call('patch', { ...name, fields: [{ field: 'b', to: '1' }], w: 'all' });
  await ben.call('patch', patch);
  await ben.call('patch', { ...name, fields: [{ field: 'a', to: '2' }], w: 'all' });

  t.mock.method(engine, 'execute', () => Promise.resolve(before), { times: 1 });
  assert.equal((await ada.call('patch', patch)).write?.acks, 0);
  const { siblings } = await ada.call('get', { ...name, r: 'all' });
  assert.deepEqual(
    siblings.map(({ value }) => JSON.parse(value ?? '') as unknown),
    [{ a: 2, b: 1 }],
  );
});
