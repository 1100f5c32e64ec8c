import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { Kernel } from '../../../../p2p/kernel/kernel.ts';
import type { TeamState } from '../../../../p2p/membership/team-state.ts';
import type { Hedged, ResponseState } from '../../../../p2p/quorum/hedging.ts';
import { Hedging } from '../../../../p2p/quorum/hedging.ts';
import { Tally } from '../../../../p2p/quorum/tally.ts';
import { keyRef } from '../../../../p2p/ring/position.ts';
import { PARTS_BUCKET } from '../../../../p2p/buckets.ts';

/** A request from Ada to three owners, with Dan, Eve and Fay as fallbacks. */
function hedged({ sloppy = true, wantsAll = false, bucket = 'b' } = {}) {
  const timers: { readonly afterMs: number; readonly run: () => void }[] = [];
  const asked: string[] = [];
  const kernel = {
    config: { hedgeAfterMs: 400 },
    after: (afterMs: number, run: () => void) => timers.push({ afterMs, run }),
  } as unknown as Kernel;
  const team = {
    self: 'ada',
    preferenceList: () => ({ primaries: ['ada', 'ben', 'cleo'], fallbacks: ['dan', 'eve', 'fay'] }),
    liveness: (member: string) => (member === 'dan' ? 'suspect' : 'alive'),
    prober: { probe: () => undefined },
  } as unknown as TeamState;
  const tally = new Tally(
    ['ada', 'ben', 'cleo'].map((member) => ({ member, role: 'primary', standsFor: undefined })),
    2,
  );
  const request: Hedged & { response: ResponseState } = {
    request: { ref: keyRef(bucket, 'k', 8), sloppy },
    tally,
    requestIds: [],
    timers: [],
    response: 'pending',
    isHedged: false,
  };
  const hedging = new Hedging<typeof request>(kernel, team, {
    send: (_, { member, standsFor }) => asked.push(`${member} for ${standsFor}`),
    hedged: () => undefined,
    advance: () => undefined,
    wantsAll,
  });
  return { hedging, request, tally, asked, timers };
}

test('QP-12 each silent primary has one active fallback at a time', () => {
  const { hedging, request, tally, asked, timers } = hedged();
  hedging.begin(request);
  tally.answer('ada');
  hedging.failed(request, 'ben');
  hedging.failed(request, 'ben');
  timers[0]?.run();
  assert.deepEqual(asked, ['eve for ben', 'fay for cleo']);
  timers[1]?.run();
  assert.equal(asked.length, 2, 'no further fallback is available');
  assert.deepEqual(
    timers.map(({ afterMs }) => afterMs),
    [400, 800, 1_600],
  );
});

test('QP-12 a strict request never calls in fallbacks', () => {
  const { hedging, request, asked, timers } = hedged({ sloppy: false });
  hedging.begin(request);
  hedging.failed(request, 'ben');
  timers[0]?.run();
  assert.deepEqual(asked, []);
});

test('QP-12 only a write keeps calling fallbacks after its reply', () => {
  for (const wantsAll of [false, true]) {
    const { hedging, request, asked, timers } = hedged({ wantsAll });
    hedging.begin(request);
    request.response = 'sent';
    timers[0]?.run();
    assert.equal(asked.length, wantsAll ? 2 : 0);
    assert.equal(timers.length, 1, 'the hedging timer must be rearmed only while a client waits');
  }
});

test('QP-12 a file part has a longer hedge delay', () => {
  const { hedging, request, timers } = hedged({ bucket: PARTS_BUCKET });
  hedging.begin(request);
  assert.deepEqual(
    timers.map(({ afterMs }) => afterMs),
    [2_000],
  );
});
