/** Tests hints that are stored late: a write times out after the same key has been written again. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { decodeObject } from '../../../p2p/causality/object-codec.ts';
import type { Outcome } from '../../../p2p/kernel/commands.ts';
import { keyRef } from '../../../p2p/ring/position.ts';
import { Lab, PARTITIONS } from '../world/lab.ts';

const KEY = { bucket: 'notes', key: 'k' };
const TIMEOUT_MS = 6_000;

test('HH-2 a late hint holds the current object', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo'], config: { exchangeIntervalMs: 600_000 } });
  const { id } = keyRef(KEY.bucket, KEY.key, PARTITIONS);
  const hint = (): readonly string[] | undefined => {
    const kept = lab.member('ada').disk.hints.get('cleo')?.get(id);
    return kept && decodeObject(kept.object).siblings.map(({ value }) => new TextDecoder().decode(value));
  };
  lab.network.mute('ada', 'cleo');
  const put = (text: string, context?: string): (() => Outcome | undefined) => {
    let answer: Outcome | undefined;
    const command = {
      kind: 'put',
      ...KEY,
      value: new TextEncoder().encode(text),
      contentType: 't',
      timeoutMs: TIMEOUT_MS,
    } as const;
    lab.member('ada').execute(context === undefined ? command : { ...command, context }, (outcome) => {
      answer = outcome;
    });
    return () => answer;
  };
  const first = put('v1');
  lab.run(3_000);
  const written = first();
  assert.ok(written?.kind === 'written');
  assert.equal(hint(), undefined, 'no hint may be stored before the timeout');
  const second = put('v2', written.context);
  lab.run(200);
  assert.ok(second()?.kind === 'written');
  assert.deepEqual(hint(), ['v2'], 'the hint must hold the current value');
  lab.run(TIMEOUT_MS);
  assert.deepEqual(hint(), ['v2']);
});

test('HH-24 a local-only write stores its hints immediately', () => {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo'], config: { exchangeIntervalMs: 600_000 } });
  for (const name of ['ben', 'cleo']) lab.network.mute('ada', name);
  let answer: Outcome | undefined;
  lab
    .member('ada')
    .execute(
      { kind: 'put', ...KEY, value: new Uint8Array([1]), contentType: 't', timeoutMs: TIMEOUT_MS, w: 'any' },
      (outcome) => {
        answer = outcome;
      },
    );
  lab.run(1_000);
  assert.ok(answer?.kind === 'written' && answer.hereOnly);
  assert.deepEqual(
    [...lab.member('ada').disk.hints.keys()].toSorted(),
    ['ben', 'cleo'],
    'the hints must be on disk before the reply',
  );
});
