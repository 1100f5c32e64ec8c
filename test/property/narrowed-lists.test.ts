/** Checks that a list which skips unwanted keys shows the same as one that reads them, and reads few rows. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { isFile } from '../../main/shared/content-type.ts';
import { mayHoldFile } from '../../p2p/product/file-keys.ts';
import type { Command, ListOutcome } from '../../p2p/kernel/commands.ts';
import type { IndexEntry } from '../../p2p/ports.ts';
import { makeRow, writtenOver } from '../sim/disk/row-store.ts';
import { CoverageTeam } from '../sim/reports/coverage-team.ts';

const PARTITIONS = 8;
const BUCKET = 'notes';
const PAGES_MAX = 500;
const nameOf = (index: number): string => `k${String(index).padStart(5, '0')}`;

function listAll(team: CoverageTeam, query: Partial<Extract<Command, { readonly kind: 'list' }>>) {
  const entries: IndexEntry[] = [];
  let rows = 0;
  for (let pages = 0, after: string | undefined; pages < PAGES_MAX; pages += 1) {
    const list = { kind: 'list', bucket: BUCKET, prefix: '', limit: 100, ...query } as const;
    const { outcome, cost } = team.ask('m1', { ...list, ...(after !== undefined && { after }) });
    const page = outcome as ListOutcome;
    assert.ok(page.entries.length <= list.limit);
    assert.deepEqual(page.partial, []);
    entries.push(...page.entries);
    rows += cost.rows;
    after = page.next;
    if (after === undefined) return { entries, rows };
  }
  throw new Error('pagination did not terminate');
}

/** Gives ten keys the other state, and has the members greet each other. */
function teamWith(members: number, keys: number, live: number): CoverageTeam {
  const team = new CoverageTeam({ members, partitions: PARTITIONS });
  for (let index = 0; index < keys; index += 1)
    team.put(makeRow(BUCKET, nameOf(index), PARTITIONS, index % (keys / 10) === 0 ? 1 - live : live));
  listAll(team, { withDeleted: true, forTrash: true, prefix: 'none' });
  return team;
}

for (const members of [1, 3, 6])
  // @tier ci, portable
  test(`CQ-172 the rows that a team of ${members} reads do not grow with the keys that a list omits`, () => {
    for (const [live, query] of [
      [0, {}],
      [1, { withDeleted: true, forTrash: true }],
    ] as const) {
      const [small, large] = [500, 5_000].map((keys) => listAll(teamWith(members, keys, live), query));
      assert.deepEqual([small!.entries.length, large!.entries.length], [10, 10]);
      assert.ok(
        large!.rows <= 1.5 * small!.rows && large!.rows < 500,
        `the rows read grew from ${small!.rows} to ${large!.rows}`,
      );
    }
  });

test('the engine and the member agree on the content types of files', async () => {
  const { entry } = makeRow(BUCKET, 'key', PARTITIONS);
  const words = ['application/json', 'text/Markdown', 'text/plain', 'image/png', '+json', ';', ' ', 'x'];
  await fc.assert(
    fc.property(fc.string({ unit: fc.constantFrom(...words), maxLength: 4 }), (contentType) => {
      assert.equal(mayHoldFile({ ...entry, contentType }), isFile(contentType));
    }),
    { numRuns: 2_000 },
  );
});

// @tier ci, portable
test('CQ-172 a stale owner or fallback changes nothing that a list of all rows shows', async () => {
  const type = fc.constantFrom('text/plain', 'image/png');
  /** Each member has the key's old state, its new one, or its usual share of the new one. */
  const change = fc.record({
    index: fc.nat(299),
    was: fc.nat(2),
    live: fc.nat(1),
    types: fc.tuple(type, type),
    copies: fc.array(fc.constantFrom('old', 'new', 'usual'), { minLength: 6, maxLength: 6 }),
  });
  const changes = fc.uniqueArray(change, { selector: ({ index }) => index, minLength: 5, maxLength: 30 });
  const limit = fc.constantFrom(9, 30, 100);
  await fc.assert(
    fc.property(fc.integer({ min: 3, max: 6 }), changes, limit, (members, all, rows) => {
      const team = teamWith(members, 300, 0);
      // All members are queried while one is offline.
      team.takeAway(`m${members}`);
      for (const { index, was, live, types, copies } of all) {
        const old = makeRow(BUCKET, nameOf(index), PARTITIONS, was, types[0]);
        const now = writtenOver(old, live, types[1]);
        team.put(now);
        for (const [at, name] of team.names.entries())
          if (copies[at] !== 'usual') team.store(name).put(copies[at] === 'old' ? old : now);
      }
      const { entries } = listAll(team, { withDeleted: true });
      const deleted = (some: readonly IndexEntry[]) => some.filter(({ live }) => live === 0);
      assert.deepEqual(
        listAll(team, { limit: rows }).entries,
        entries.filter(({ live }) => live > 0),
      );
      assert.deepEqual(listAll(team, { limit: rows, forFiles: true }).entries, entries.filter(mayHoldFile));
      assert.deepEqual(deleted(listAll(team, { withDeleted: true, forTrash: true }).entries), deleted(entries));
    }),
    { numRuns: 20 },
  );
});
