/** When a read of siblings asks its peers for their base. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Lab } from '../world/lab.ts';

const NOTE = { bucket: 'notes', key: 'plan' };

function setUp(isWithout: boolean) {
  const lab = new Lab({ up: ['ada', 'ben', 'cleo'] });
  const write = (text: string, context?: string): string => {
    const value = new TextEncoder().encode(text);
    const outcome = lab.ask('ada', {
      kind: 'put',
      ...NOTE,
      value,
      contentType: '',
      w: 'all',
      ...(context && { context }),
    });
    assert.ok(outcome?.kind === 'written');
    return outcome.context;
  };
  if (isWithout) lab.ask('ada', { kind: 'set-bucket', bucket: NOTE.bucket, settings: { historyVersions: 0 } });
  lab.run(1_000);
  // Two of three siblings share v2, so the base of all is old.
  const first = write('v1');
  const second = write('v2', first);
  for (const [text, context] of [
    ['a', second],
    ['b', second],
    ['c', first],
  ] as const)
    write(text, context);
  lab.run(1_000);
  const read = (options: { readonly base?: boolean } = {}) => {
    let asked = 0;
    lab.onMessage = (_from, _to, { kind }) => (asked += Number(kind === 'history'));
    const outcome = lab.ask('ben', { kind: 'get', ...NOTE, ...options });
    assert.ok(outcome?.kind === 'read' && outcome.siblings.length === 3);
    const base = outcome.base && new TextDecoder().decode(outcome.base.value);
    return { base, isOld: outcome.isBaseOld, rounds: outcome.rounds?.length, asked };
  };
  return read;
}

test('a member that keeps the latest common ancestor asks no peer, even if the base is old', () => {
  assert.deepEqual(setUp(false)(), { base: 'v1', isOld: true, rounds: 2, asked: 0 });
});

test('a member that lacks the base asks its peers, unless the read declines the base', () => {
  const read = setUp(true);
  assert.equal(read().asked, 2);
  assert.deepEqual(read({ base: false }), { base: undefined, isOld: undefined, rounds: undefined, asked: 0 });
});
