/** Throttling of file parts during interactive requests. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { EMPTY_CONTEXT } from '../../../../p2p/causality/causal-context.ts';
import { encodeObject } from '../../../../p2p/causality/object-codec.ts';
import type { Command } from '../../../../p2p/kernel/commands.ts';
import type { Effect } from '../../../../p2p/kernel/events.ts';
import type { Node } from '../../../../p2p/node/node.ts';
import { PartPacer } from '../../../../p2p/node/part-pacer.ts';
import { PARTS_BUCKET } from '../../../../p2p/buckets.ts';
import { Lab } from '../../../sim/world/lab.ts';
import { testNode } from './test-node.ts';

const BYTES = 100_000;
const STEP_MS = 5;
const NOTE: Command = { kind: 'get', bucket: 'notes', key: 'k' };

/** A node with a clock, and parts that each take a given time. */
class World {
  readonly node: Node = testNode({ others: ['ben'] });
  readonly pace = new PartPacer(this.node.core.kernel, 1);
  /** When each part began. */
  readonly begun: number[] = [];
  readonly #ends: { readonly atMs: number; readonly done: () => void }[] = [];
  nowMs = 10_000;

  constructor() {
    this.node.start(this.now);
  }

  get now(): { readonly nowMs: number; readonly wallMs: number } {
    return { nowMs: this.nowMs, wallMs: this.nowMs };
  }

  ask(): void {
    this.node.step({ kind: 'client', token: this.nowMs, command: NOTE }, this.now);
  }

  bring(count: number, tookMs: number): void {
    this.node.core.kernel.now = this.now;
    for (let index = 0; index < count; index += 1) {
      this.pace.take(BYTES, (done) => {
        this.begun.push(this.nowMs);
        this.#ends.push({ atMs: this.nowMs + tookMs, done });
      });
    }
  }

  /** @param asks Whether interactive requests arrive throughout. */
  wait(ms: number, asks: boolean): void {
    for (const endMs = this.nowMs + ms; this.nowMs < endMs;) {
      this.nowMs += STEP_MS;
      if (asks) this.ask();
      this.node.step({ kind: 'wake' }, this.now);
      while ((this.#ends[0]?.atMs ?? Infinity) <= this.nowMs) this.#ends.shift()?.done();
    }
  }
}

test('interactive requests get half of the time', () => {
  const world = new World();
  world.ask();
  world.bring(4, 100);
  assert.equal(world.begun.length, 1);
  world.wait(900, true);
  const [first = 0, ...others] = world.begun;
  assert.equal(others.length, 3);
  others.reduce((before, atMs) => {
    assert.ok(atMs - before >= 200, `the parts were only ${atMs - before} ms apart`);
    return atMs;
  }, first);
});

test('a quick part is followed by a short pause', () => {
  const world = new World();
  world.ask();
  world.bring(10, 10);
  world.wait(200, true);
  assert.equal(world.begun.length, 10);
});

test('parts are not throttled without interactive requests', () => {
  const world = new World();
  world.bring(4, 100);
  assert.equal(world.begun.length, 4);
  world.wait(200, false);
  world.ask();
  world.bring(4, 10_000);
  assert.equal(world.begun.length, 5);
  world.wait(300, false);
  assert.equal(world.begun.length, 8, 'all queued parts must start once interactive requests end');
});

test('a stalled part does not delay others for long', () => {
  const world = new World();
  world.ask();
  world.bring(50, 1e9);
  world.wait(1_100, true);
  assert.equal(world.begun.length, 50);
});

const NOW = { nowMs: 10_000, wallMs: 10_000 };

/** Counts the disk reads of parts. Dot leases are granted immediately. */
function partsIn(node: Node, effects: readonly Effect[]): number {
  return effects.reduce((sum, effect) => {
    if (effect.kind === 'lease')
      return sum + partsIn(node, node.step({ kind: 'leased', through: effect.through }, NOW));
    return sum + Number(effect.kind === 'read' && effect.ref.bucket === PARTS_BUCKET);
  }, 0);
}

/** A node that has just received an interactive request. */
function askedNode(others: readonly string[]): Node {
  const node = testNode({ others });
  partsIn(node, node.start(NOW));
  node.step({ kind: 'client', token: 1, command: NOTE }, NOW);
  return node;
}

test('local part reads and writes are throttled', () => {
  const node = askedNode([]);
  const begun = (token: number, command: Command): number =>
    partsIn(node, node.step({ kind: 'client', token, command }, NOW));
  const put = (token: number): number =>
    begun(token, {
      kind: 'put',
      bucket: PARTS_BUCKET,
      key: `part/${token}`,
      value: new Uint8Array(BYTES),
      contentType: 'x/y',
    });
  const get = (token: number): number =>
    begun(token, { kind: 'get', bucket: PARTS_BUCKET, key: `part/${token}`, r: 'one' });
  assert.deepEqual([put(2), put(3)], [1, 0]);
  assert.deepEqual([get(4), get(5), get(6)], [1, 1, 0]);
});

test("a peer's parts are throttled too", () => {
  const node = askedNode(['ben']);
  const dot = { actor: node.core.kernel.identity.actor, counter: 1 };
  const sibling = {
    dot,
    value: new Uint8Array(BYTES),
    contentType: 'x/y',
    writtenBy: 'ben',
    writtenAt: 1,
    writeId: '',
    seen: EMPTY_CONTEXT,
  };
  const object = encodeObject({ context: { upper: new Map([[dot.actor, 1]]), except: [] }, siblings: [sibling] });
  const begun = (id: number): number => {
    const message = {
      kind: 'replicate',
      id,
      bucket: PARTS_BUCKET,
      key: `part/${id}`,
      object,
      standsFor: undefined,
      asPrimary: true,
      readEpoch: 0,
    } as const;
    return partsIn(node, node.step({ kind: 'message', from: 'ben', message }, NOW));
  };
  assert.deepEqual([begun(1), begun(2)], [1, 0]);
});

// @tier ci, portable
test('members that upload at once do not wait for each other', () => {
  const lab = new Lab({ up: ['ada', 'ben'], buckets: { notes: 2, [PARTS_BUCKET]: 2 } });
  const uploaded = { ada: 0, ben: 0 };
  const upload = (name: 'ada' | 'ben', index: number): void => {
    lab
      .member(name)
      .execute(
        {
          kind: 'put',
          bucket: PARTS_BUCKET,
          key: `${name}/${index}`,
          value: new Uint8Array(BYTES),
          contentType: 'x/y',
          timeoutMs: 60_000,
        },
        () => {
          uploaded[name] += 1;
          upload(name, index + 2);
        },
      );
  };
  for (const name of ['ada', 'ben'] as const) for (const index of [0, 1]) upload(name, index);
  for (let times = 0; times < 100; times += 1) {
    for (const name of ['ada', 'ben']) lab.member(name).execute(NOTE, () => undefined);
    lab.run(50);
  }
  assert.ok(uploaded.ada > 50 && uploaded.ben > 50, JSON.stringify(uploaded));
});
