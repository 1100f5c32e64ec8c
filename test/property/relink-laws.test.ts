// @tier ci
/** Moves random keys among notes with random links, and follows every link before and after. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { resolveWrittenTarget } from '../../main/shared/links/resolve.ts';
import { scanNote } from '../../main/shared/links/scan.ts';
import { graphOf, moved, nameOf, shown, type Vault } from '../unit/main/shared/links/vault.ts';

const joined = (...parts: readonly (readonly string[])[]): fc.Arbitrary<string> =>
  fc.tuple(...parts.map((part) => fc.constantFrom(...part))).map((chosen) => chosen.join(''));

const TITLES = ['a', 'A', 'b c', 'c', 'c#d'];
const FOLDERS = ['', '', 'x/', 'y/', 'x/y/'];
/** There is no `c.md`: beside `c` and `c#d`, it would leave no way to write the heading `d` of `c`. */
const key = joined(['', '', '', 'desk:'], FOLDERS, [...TITLES, 'a.md', 'A.md', 'b c.md', 'a[1].md']);
const path = joined([...FOLDERS, './', '../', '/shed/', '/desk/x/'], [...TITLES, 'also'], ['', '.md'], ['', '', '#h']);
const link = fc.oneof(
  path.map((target) => `[[${target}]]`),
  path.map((target) => `[w](<${target}>)`),
);
const note = fc
  .tuple(fc.constantFrom('', '', '---\naliases: also\n---\n'), fc.array(link, { maxLength: 6 }))
  .map(([front, links]) => front + links.join(' '));

function destinations(vault: Vault, name: string): readonly ReturnType<typeof resolveWrittenTarget>[] {
  const graph = graphOf(vault);
  return scanNote(vault[name] ?? '').links.map((one) => resolveWrittenTarget(one, nameOf(name), graph));
}

test('after any move each link leads to the same note, and a second rewrite changes nothing', async () => {
  const vaults = fc.dictionary(key, note, { minKeys: 4, maxKeys: 12 });
  await fc.assert(
    fc.property(vaults, fc.uniqueArray(key, { minLength: 1, maxLength: 4 }), (vault, wanted) => {
      const names = Object.keys(vault);
      const targets = wanted.filter((name) => !names.slice(wanted.length).includes(name));
      fc.pre(targets.length === wanted.length);
      const moves = Object.fromEntries(targets.map((to, at) => [names[at] ?? '', to]));
      const after = moved(vault, moves);
      for (const name of names) {
        const now = destinations(after, moves[name] ?? name);
        for (const [at, was] of destinations(vault, name).entries()) {
          if (was === undefined) continue;
          const found = now[at] ?? assert.fail(`link ${at} of ${name} is dead`);
          assert.deepEqual([shown(found), found.fragment], [moves[shown(was)] ?? shown(was), was.fragment]);
          assert.ok(found.isUnique || !was.isUnique);
        }
      }
      assert.deepEqual(moved(vault, moves, 2), after);
    }),
    { numRuns: 200 },
  );
});
