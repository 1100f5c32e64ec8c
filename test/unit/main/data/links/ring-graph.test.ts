import assert from 'node:assert/strict';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test, type TestContext } from 'node:test';
import * as v from 'valibot';
import { LinkOwners, type LinkOwnersInit } from '../../../../../main/data/links/link-owners.ts';
import { RingGraph } from '../../../../../main/data/links/ring-graph.ts';
import { openIndex } from '../../../../../main/data/search/index-file.ts';
import type { LinkIndex } from '../../../../../main/data/search/search.ts';
import { nameOf, shown, typeOf } from '../../shared/links/vault.ts';

const KNOWN = { keys: [], folders: [] };
const { bucket } = nameOf('any');

/** @param vaults The texts at each owner, or `null` for a deleted key. The first owner asks. */
function setUp(t: TestContext, vaults: readonly Record<string, string | null>[]) {
  const dir = mkdtempSync(join(tmpdir(), 'ringleaf-ring-graph-'));
  const indexes = vaults.map((vault, at) => {
    const index = openIndex(join(dir, String(at), 'team.sqlite'));
    for (const [name, text] of Object.entries(vault)) {
      const values = text === null ? [] : [{ bytes: Buffer.from(text), contentType: typeOf(name) }];
      index.add([{ ...nameOf(name), partition: 0, leaf: 0, hash: new Uint8Array(8), values }]);
    }
    t.after(() => index.close());
    return index as unknown as LinkIndex;
  });
  t.after(() => rmSync(dir, { recursive: true }));
  const ring = { uncovered: [] as string[], exists: undefined as boolean | undefined, largestReply: 0 };
  let answering = indexes[0]!;
  const asked = {
    share: { partitions: new Map([[bucket, [0]]]), withOthers: false },
    scope: undefined,
    isLocal: false,
  };
  const indexQueries: LinkOwnersInit['indexQueries'] = {
    notHeldWhole: async () => [bucket],
    register: (question, answer) => async (params) => {
      const replies = indexes.map(async (index) => {
        answering = index;
        const json = JSON.stringify(await answer(v.parse(question.params, params), asked));
        ring.largestReply = Math.max(ring.largestReply, json.length);
        return v.parse(question.result, JSON.parse(json));
      });
      const [own, ...others] = await Promise.all(replies);
      return { own: own!, others, uncovered: ring.uncovered };
    },
  };
  const owners = new LinkOwners({ search: { linkIndex: () => answering }, indexQueries });
  const graph = new RingGraph({
    index: indexes[0]!,
    owners,
    mode: 'proof',
    partitioned: [bucket],
    off: [],
    hasSwitched: () => false,
    exists: async () => ring.exists,
  });
  const backlinks = async (name: string) =>
    (await graph.query('backlinks', KNOWN, (all) => [nameOf(name), all])).map(shown);
  return { ring, graph, backlinks };
}

test('a lagging owner hides no link, neither by an old version nor by a deleted namesake', async (t) => {
  const { ring, graph, backlinks } = setUp(t, [
    { 'a/Plan.md': '', 'Plan.md': null, 'Note.md': '[[Plan]]' },
    { 'Plan.md': '', 'Note.md': '[[b/Plan]]' },
  ]);
  ring.exists = false;
  assert.deepEqual([await backlinks('a/Plan.md'), graph.isPartial], [['Note.md'], false]);
  ring.exists = true;
  assert.deepEqual([await backlinks('a/Plan.md'), graph.isPartial], [[], false]);
  ring.exists = undefined;
  assert.deepEqual([await backlinks('a/Plan.md'), graph.isPartial], [[], true]);
});

test('a plan rewrites only paths while a namesake may be missing', async (t) => {
  const { ring, graph } = setUp(t, [{ 'a/New.md': '' }, { 'Note.md': '[[Old]] [[a/Old]]' }]);
  const moves = [{ from: nameOf('a/Old.md'), to: nameOf('a/New.md') }];
  const plan = async () =>
    (await graph.query('planRelink', KNOWN, (all) => [moves, all]))[0]?.rewrites.map(({ to }) => to);
  assert.deepEqual(await plan(), ['New', 'a/New']);
  ring.uncovered = [bucket];
  assert.deepEqual(await plan(), ['a/New']);
});

// @tier ci
test('a large answer arrives whole, in pages', async (t) => {
  const names = Array.from({ length: 30 }, (_, at) => `Note ${at}.md`).sort();
  const text = `[[Hub]] [long](${'x'.repeat(50_000)})`;
  const { ring, graph, backlinks } = setUp(t, [
    { 'Hub.md': '' },
    Object.fromEntries(names.map((name) => [name, text])),
  ]);
  assert.deepEqual([await backlinks('Hub.md'), graph.isPartial], [names, false]);
  assert.ok(
    ring.largestReply > 900_000 && ring.largestReply < 1_100_000,
    `the largest reply had ${ring.largestReply} bytes`,
  );
});
