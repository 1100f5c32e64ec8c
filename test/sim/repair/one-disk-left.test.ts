/** The README's first guarantee: a write survives as long as one disk that acknowledged it does. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { WriteQuorumSpec } from '../../../p2p/types.ts';
import { Lab } from '../world/lab.ts';

const TEAM = ['ada', 'ben', 'cleo'];

/**
 * Writes, then wipes every disk but that of `survivor` (default: the first to acknowledge). @returns The members that
 * acknowledged.
 */
function writeAndLose(w: WriteQuorumSpec, survivor: string | undefined, isAlone: boolean): readonly string[] {
  const lab = new Lab({ up: TEAM });
  const undo = isAlone ? lab.isolate('ada') : undefined;
  if (isAlone) lab.until("ada's peers are offline", () => lab.core('ada').team.alivePeers().length === 0);
  const written = lab.put('notes', 'k', 'kept', 'ada', { w });
  assert.ok(written?.kind === 'written', written?.kind);
  const acknowledged = written.copies.map(({ member }) => member);
  const kept = survivor ?? acknowledged[0] ?? assert.fail('no disk has the write');
  const lost = TEAM.filter((name) => name !== kept);
  for (const name of lost) lab.wipe(name);
  undo?.();
  for (const name of lost) lab.member(name).start();
  lab.until(
    'all replicas have the write',
    () => lab.holders(lab.keys.values().next().value ?? assert.fail()).length === TEAM.length,
  );
  for (const name of TEAM) {
    const read = lab.ask(name, { kind: 'get', bucket: 'notes', key: 'k', r: 'all' });
    assert.deepEqual(
      read?.kind === 'read' && read.siblings.map(({ value }) => new TextDecoder().decode(value)),
      ['kept'],
      `${name} must read the write that survived on ${kept}`,
    );
  }
  return acknowledged;
}

test('QP-24 any one disk that acknowledged a write keeps it', () => {
  const [, ...others] = writeAndLose('quorum', undefined, false);
  assert.ok(others.length > 0, 'a majority must have the write');
  for (const survivor of others) writeAndLose('quorum', survivor, false);
});

test('QP-24 a write made alone outlives all other disks', () => {
  assert.deepEqual(writeAndLose('any', undefined, true), ['ada']);
});
