/** The send window on a simulated path with a rate, a delay and an unlimited queue. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { SendWindow } from '../../../../p2p/libp2p/framing/send-window.ts';

const MBIT = 125;

interface Flow {
  readonly window: SendWindow;
  isSending: boolean;
  answers: { readonly atMs: number; readonly answered: () => void }[];
  sentBytes: number;
}

/** One bottleneck that all flows share, in steps of 1 ms. */
class Path {
  bytesPerMs: number;
  roundTripMs: number;
  /** The receiver is busy, and answers only this often. */
  answersEveryMs = 1;
  #nowMs = 0;
  #freeMs = 0;
  readonly #flows: Flow[] = [];

  constructor(mbit: number, roundTripMs: number) {
    this.bytesPerMs = mbit * MBIT;
    this.roundTripMs = roundTripMs;
  }

  add(isBounded = true, clockOffsetMs = 0): Flow {
    const ping = (answered: () => void): void =>
      void flow.answers.push({ atMs: this.#freeMs + this.roundTripMs, answered });
    const window = new SendWindow({
      ping,
      nowMs: () => this.#nowMs,
      wallMs: () => this.#nowMs + clockOffsetMs,
      isBounded,
    });
    const flow: Flow = { window, isSending: true, answers: [], sentBytes: 0 };
    this.#flows.push(flow);
    return flow;
  }

  /** @returns the share of the rate that was used, and the longest wait in the queue. */
  run(ms: number): { readonly share: number; readonly queueMs: number } {
    let [busyMs, queueMs] = [0, 0];
    for (let step = 0; step < ms; step += 1) {
      this.#nowMs += 1;
      for (const flow of this.#nowMs % this.answersEveryMs === 0 ? this.#flows : []) {
        while ((flow.answers[0]?.atMs ?? Infinity) <= this.#nowMs) flow.answers.shift()?.answered();
        while (flow.isSending && flow.window.nextPieceBytes() > 0) this.send(flow, flow.window.nextPieceBytes());
      }
      busyMs += Math.min(1, Math.max(0, this.#freeMs - this.#nowMs));
      queueMs = Math.max(queueMs, this.#freeMs - this.#nowMs);
    }
    return { share: busyMs / ms, queueMs };
  }

  send(flow: Flow, bytes: number): void {
    this.#freeMs = Math.max(this.#freeMs, this.#nowMs) + bytes / this.bytesPerMs;
    flow.sentBytes += bytes;
    flow.window.sent(bytes, () => undefined);
  }
}

function assertFullAndShort(path: Path, queueMaxMs = 250): void {
  const { share, queueMs } = path.run(20_000);
  assert.ok(share > 0.97 - path.roundTripMs / 3_000, `${share} of the rate was used`);
  assert.ok(queueMs < queueMaxMs, `the queue reached ${queueMs} ms`);
}

for (const [mbit, roundTripMs] of [
  [2, 1],
  [2, 100],
  [20, 300],
  [100, 30],
  [1_000, 1],
] as const) {
  test(`a transfer fills ${mbit} Mbit/s with a round trip of ${roundTripMs} ms, and keeps the queue short`, () => {
    const path = new Path(mbit, roundTripMs);
    path.add();
    assert.ok(path.run(30 * roundTripMs + 20).queueMs < 300);
    assertFullAndShort(path);
  });
}

for (const [mbit, roundTripMs, senders] of [
  [2, 100, 2],
  [2, 1, 2],
  [2, 100, 5],
  [50, 10, 3],
] as const) {
  test(`${senders} senders share ${mbit} Mbit/s with a round trip of ${roundTripMs} ms, and the queue stays short`, () => {
    const path = new Path(mbit, roundTripMs);
    const flows = Array.from({ length: senders }, () => {
      const flow = path.add();
      path.run(5_000);
      return flow;
    });
    path.run(60_000);
    for (const flow of flows) flow.sentBytes = 0;
    assertFullAndShort(path);
    for (const { sentBytes } of flows)
      assert.ok(sentBytes > (0.5 * 20_000 * path.bytesPerMs) / senders, 'each sender must get a fair share');
  });
}

test('senders whose clocks differ do not drive the queue up', () => {
  const path = new Path(2, 100);
  for (const clockOffsetMs of [0, 3_000, 7_000]) path.add(true, clockOffsetMs);
  path.run(120_000);
  assertFullAndShort(path, 400);
});

for (const answersEveryMs of [60, 110, 170]) {
  test(`a receiver that answers every ${answersEveryMs} ms gets most of the rate`, () => {
    const path = new Path(2, 100);
    path.answersEveryMs = answersEveryMs;
    path.add();
    const { share, queueMs } = path.run(60_000);
    assert.ok(share > 0.88 && queueMs < 450, `${share} of the rate was used, and the queue reached ${queueMs} ms`);
  });
}

test('pieces leave apart on a slow link, and together on a fast one', () => {
  const pauseMs = (mbit: number, roundTripMs: number): number => {
    const path = new Path(mbit, roundTripMs);
    const { window } = path.add();
    path.run(3_000);
    return window.pauseAfterMs(6 * 1024);
  };
  assert.ok(
    pauseMs(2, 100) > 5 && pauseMs(2, 100) < (6 * 1024) / (2 * MBIT),
    "pieces must be paced, but faster than the link's rate",
  );
  assert.equal(pauseMs(1_000, 1), 0);
});

test('the window follows a link that becomes slower', () => {
  const path = new Path(50, 10);
  path.add();
  path.run(2_000);
  path.bytesPerMs = 2 * MBIT;
  path.run(10_000);
  assertFullAndShort(path);
});

test('a transfer does not trust the window of an earlier one', () => {
  const path = new Path(1_000, 1);
  const flow = path.add();
  path.run(1_000);
  flow.isSending = false;
  path.run(2_000);
  path.bytesPerMs = 2 * MBIT;
  flow.isSending = true;
  assertFullAndShort(path);
});

for (const roundTripMs of [100, 130, 300]) {
  test(`a round trip that grows to ${roundTripMs} ms does not starve a transfer`, () => {
    const path = new Path(20, 5);
    path.add();
    path.run(2_000);
    path.roundTripMs = roundTripMs;
    path.run(15_000);
    assertFullAndShort(path);
  });
}

test('a window that shrinks below the bytes without a ping stays open', () => {
  const path = new Path(100, 1);
  const flow = path.add();
  path.run(1_000);
  flow.isSending = false;
  path.roundTripMs = 100_000;
  for (let piece = 0; piece < 4; piece += 1) path.send(flow, 256 * 1024);
  path.send(flow, 200 * 1024);
  path.run(100_500);
  assert.deepEqual(flow.answers, []);
  assert.ok(flow.window.nextPieceBytes() > 0);
});

test('small writes share a ping, and an unbounded window reports slow acknowledgements', () => {
  const path = new Path(2, 100);
  const flow = path.add(false);
  flow.isSending = false;
  for (let write = 0; write < 1_024; write += 1) path.send(flow, 1_024);
  assert.equal(flow.answers.length, 16);
  assert.ok(flow.window.nextPieceBytes() > 0);
  path.run(1_000);
  assert.ok(flow.window.takeLongestDelayMs() > 800);
  assert.equal(flow.window.takeLongestDelayMs(), 0);
});
