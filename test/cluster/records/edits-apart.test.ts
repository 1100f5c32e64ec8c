// @tier ci
import assert from 'node:assert/strict';
import { test } from 'node:test';
import { TIMEOUT } from '../../patience.ts';
import { contentAt, play, SCRIPTS, settle, startTrio } from '../harness/edit-scripts.ts';
import { soon } from '../harness/member-harness.ts';

test('no order of changes made apart loses an edit', TIMEOUT, async (t) => {
  const nodes = await startTrio(t);

  async function assertEnding(name: keyof typeof SCRIPTS, expected: Record<string, string[]>): Promise<void> {
    await play(nodes, name, SCRIPTS[name]);
    await soon(async () => {
      await settle(nodes);
      for (const node of nodes) assert.deepEqual(await contentAt(node, name), expected);
    });
  }

  await t.test('a note that survives its deletion through a rename has the edit that the deletion covered', () =>
    assertEnding('deleted-and-renamed', { 'M.md': ['ONE\n\ntwo\n\nthree\n\nfour\n'] }),
  );

  await t.test('a note that is kept in a conflict with its deletion has every edit', () =>
    assertEnding('deleted-and-resolved', { 'N.md': ['ONE\n\nTWO\n\nTHREE\n\nFOUR\n'] }),
  );

  await t.test('an edit that was undone stays undone after two moves', () =>
    assertEnding('lent-and-returned', { 'b/M.json': ['{"state":"in"}'] }),
  );

  await t.test('different rows that were created over one deletion keep their own counts', () =>
    assertEnding('created-twice', {
      'Drill.json': ['{"name":"Drill","stock":9}'],
      'Saw.json': ['{"name":"Saw","stock":7}'],
    }),
  );
});
