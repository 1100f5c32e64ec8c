/** Hints with full replication and many members offline. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { Lab } from '../../../sim/world/lab.ts';

const TEAM = ['ada', 'ben', 'cleo', 'dan', 'eve', 'fay'];

/** Ada writes one key while all others are offline. */
function aloneWithOneKey(): { readonly lab: Lab; readonly hinted: readonly string[] } {
  const lab = new Lab({ up: TEAM, buckets: { notes: 'all' } });
  for (const name of TEAM.slice(1)) lab.member(name).crash();
  lab.until("ada's peers are offline", () => lab.core('ada').team.alivePeers().length === 0);
  assert.equal(lab.put('notes', 'k', 'v', 'ada', { w: 'any' })?.kind, 'written');
  lab.run(10_000);
  const hinted = [...lab.member('ada').disk.hints].filter(([, hints]) => hints.size > 0).map(([target]) => target);
  return { lab, hinted };
}

test('HH-30 three offline owners get a hint, and the rest use anti-entropy', () => {
  const { lab, hinted } = aloneWithOneKey();
  assert.equal(hinted.length, 3);
  for (const name of TEAM.slice(1)) lab.member(name).start();
  lab.until('all replicas have the write', () => lab.difference() === undefined, 10_000);
});

test('copies that came without a hint make a write safe', () => {
  const { lab, hinted } = aloneWithOneKey();
  const unconfirmed = (): number | undefined => lab.member('ada').node?.handoff.confirmations.snapshot().unconfirmed;
  assert.equal(unconfirmed(), 1);
  const others = TEAM.slice(1).filter((name) => !hinted.includes(name));
  // Four other copies are needed, and only two of them come from hints.
  for (const name of [...others, ...hinted.slice(0, 2)]) lab.member(name).start();
  lab.until('all writes are confirmed', () => unconfirmed() === 0, 20_000);
});
