/** CV-21: which earlier versions are fetched again after a restart. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import type { CommitResult, Kernel } from '../../../../p2p/kernel/kernel.ts';
import type { Mutation } from '../../../../p2p/ports.ts';
import { PendingVersions } from '../../../../p2p/repair/pending-versions.ts';
import type { KeyRef } from '../../../../p2p/types.ts';
import { testNode } from '../node/test-node.ts';

const FULL: CommitResult = { ok: false, readOnly: true, message: 'no space' };

interface Made {
  readonly owed: PendingVersions;
  /** The names of the rows on disk. */
  readonly rows: Set<string>;
  readonly write: (result?: CommitResult) => void;
  readonly ref: (key: string) => KeyRef;
}

function made(): Made {
  const { team, kernel } = testNode({ others: ['ben', 'cleo'] }).core;
  const rows = new Set<string>();
  return {
    owed: new PendingVersions(kernel, team),
    rows,
    write: (result = { ok: true }) => write(kernel, rows, result),
    ref: (key) => team.keyRef('notes', key),
  };
}

function write(kernel: Kernel, rows: Set<string>, result: CommitResult): void {
  for (const effect of kernel.takeEffects()) {
    if (effect.kind !== 'commit') continue;
    for (const row of result.ok ? effect.batch : []) {
      if (row.kind === 'meta' && row.bytes === undefined) rows.delete(row.name);
      else if (row.kind === 'meta') rows.add(row.name);
    }
    kernel.finishCommit(effect.token, result);
  }
}

test('CV-21 a row that a full disk refused is written later', () => {
  const { owed, rows, write: answer, ref } = made();
  owed.add('ben', [ref('k')]);
  answer(FULL);
  owed.add('ben', [ref('k')]);
  answer();
  assert.equal(rows.size, 1);
});

test("CV-21 a peer that never replies does not crowd out other peers' rows", () => {
  const { owed, rows, write: answer, ref } = made();
  owed.add(
    'ben',
    Array.from({ length: 10_000 }, (_, number) => ref(`k${number}`)),
  );
  answer();
  assert.equal(rows.size, 10_000);
  owed.add('cleo', [ref('k')]);
  answer();
  assert.equal([...rows].filter((name) => name.includes('cleo')).length, 1);
  assert.equal(rows.size, 10_000);
});

test("CV-21 a former member's rows are deleted in one commit", () => {
  const { team, kernel } = testNode({ others: ['ben'] }).core;
  const batches = (): readonly (readonly Mutation[])[] =>
    kernel.takeEffects().flatMap((effect) => (effect.kind === 'commit' ? [effect.batch] : []));
  new PendingVersions(kernel, team).add(
    'dan',
    ['a', 'b', 'c'].map((key) => team.keyRef('notes', key)),
  );
  const remembered = batches()
    .flat()
    .flatMap((row) => (row.kind === 'meta' && row.bytes !== undefined ? [{ name: row.name, bytes: row.bytes }] : []));
  assert.deepEqual(new PendingVersions(kernel, team).start(remembered), []);
  assert.deepEqual(batches(), [remembered.map(({ name }) => ({ kind: 'meta', name, bytes: undefined }))]);
});
