/** Exports random teams with awkward keys, follows every link as Obsidian does, and imports the files again. */
import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as fc from 'fast-check';
import { catalogueOf, resolveWrittenTarget } from '../../main/shared/links/resolve.ts';
import { scanNote } from '../../main/shared/links/scan.ts';
import { addressTo } from '../../main/shared/links/targets.ts';
import {
  exported,
  imported,
  JSON_TYPE,
  MARKDOWN,
  sorted,
  type Stored,
} from '../unit/main/exchange/exports/memory-team.ts';
import { openedBy } from '../unit/main/exchange/exports/obsidian.ts';

const NAMES = [
  ...['a', 'A', 'a.md', 'a (2)', 'a (conflict).md', 'a.json', 'a.png', 'xa', 'b c', 'Why?', 'Whyʔ', 'C# x', 'C♯ x'],
  ...['', '.', '..', 'end.', 'end ', 'CON', 'a:b', 'a\\b', 'a|b', 'a[1]', 'R&D, 50%', 'www.x', 'ß', 'SS', 'é', '😀'],
  ...['.git', '.DS_Store', '.ringleaf-export.json', 'Not exported.txt', 'shed.csv', '__proto__', 'ü'.repeat(120)],
  ...['a ~0123456789ab', 'a ~0123456789ab.png', 'a\u2215b', 'a-b'],
];
const CHECKLIST = '{"items":[{"id":1,"text":"Milk","done":false}]}';
const bucket = fc.constantFrom('shed', 'shed', 'shed', 'Shed', 'a/b', '..', 'a');
const key = fc
  .array(fc.oneof(fc.constantFrom(...NAMES), fc.constantFrom('a', 'x')), { minLength: 1, maxLength: 3 })
  .map((names) => names.join('/') || '/');
const type = fc.constantFrom(MARKDOWN, MARKDOWN, `${MARKDOWN}; charset=utf-8`, JSON_TYPE, 'text/plain', 'image/png');
const link = fc.record({ to: fc.nat(), style: fc.nat(5), fragment: fc.constantFrom('', '', '#Top') });

/** Each text begins with its number, by which a file is recognized. */
const teams = fc
  .array(fc.record({ bucket, key, type, links: fc.array(link, { maxLength: 4 }) }), { minLength: 1, maxLength: 10 })
  .map((all) =>
    all.map(({ links, ...value }, at): Stored => {
      const written = links.map(({ to, style, fragment }) => {
        const target = all[to % all.length]!;
        const title = target.key.split('/').at(-1)!;
        const names = [title, target.key, `/${target.bucket}/${target.key}`];
        const addresses = [encodeURIComponent(title), `./${encodeURIComponent(title)}`, addressTo(target)];
        return style < 3 ? `[[${names[style]}${fragment}]]` : `[w](<${addresses[style - 3]}${fragment}>)`;
      });
      const json = `{"n":${at}${at % 2 === 0 ? '}' : `,${CHECKLIST.slice(1)}`}`;
      return { ...value, text: value.type === JSON_TYPE ? json : `${at}\r\n\r\n${written.join(' ')}` };
    }),
  );
const scopes = fc.constantFrom('shed', undefined);
const within = (values: readonly Stored[], only: string | undefined): readonly Stored[] =>
  values.filter((one) => one.bucket === (only ?? one.bucket));

test('every path is valid on every system, and distinct under case folding', async () => {
  await fc.assert(
    fc.property(teams, scopes, fc.boolean(), async (values, only, titles) => {
      const paths = [...(await exported(values, only, {}, titles)).keys()].map((path) => path.toUpperCase());
      assert.equal(new Set(paths).size, paths.length);
      for (const path of paths) assert.ok(!paths.some((other) => other.startsWith(`${path}/`)), path);
      for (const name of paths.flatMap((path) => path.split('/'))) {
        assert.doesNotMatch(name, /^$|[. ]$|[<>:"\\|?*]|^CON(?:\.|$)/);
        assert.ok(Buffer.byteLength(name) <= 255);
      }
    }),
  );
});

// @tier ci
test('an export that is imported again has the same keys, bytes, types, columns and views', async () => {
  const schema = {
    columns: [{ field: 'n', label: 'N', kind: 'number' }],
    views: [{ id: 'v', name: 'V', layout: 'table' }],
  } as const;
  await fc.assert(
    fc.property(teams, scopes, fc.boolean(), fc.boolean(), async (values, only, hasSchema, titles) => {
      const isDeclared = hasSchema && values.some((one) => one.bucket === 'shed');
      const back = await imported(
        await exported(values, only, isDeclared ? { shed: schema } : {}, titles),
        only ?? 'other',
      );
      assert.deepEqual(back.values, sorted(within(values, only)));
      assert.deepEqual(back.others, isDeclared ? [{ kind: 'table', bucket: 'shed', ...schema }] : []);
    }),
    { numRuns: 300 },
  );
});

// @tier ci
test('every link that works in Ringleaf opens the same note or file in Obsidian', async () => {
  await fc.assert(
    fc.property(teams, scopes, fc.boolean(), async (all, only, titles) => {
      const values = within(all, only);
      const tree = await exported(values, only, {}, titles);
      const paths = [...tree.keys()];
      const pathOf = ({ text, type: stored }: Stored): string =>
        paths.find((path) => String(tree.get(path)).startsWith(stored === JSON_TYPE ? text : /^\d+\r/.exec(text)![0]))!;
      const catalogue = catalogueOf(values);
      for (const note of values.filter((one) => one.type.startsWith(MARKDOWN))) {
        const before = scanNote(note.text).links;
        const after = scanNote(String(tree.get(pathOf(note)))).links;
        assert.equal(after.length, before.length);
        for (const [at, written] of before.entries()) {
          const was = resolveWrittenTarget(written, note, catalogue);
          if (was === undefined || was.written === '' || (!was.isUnique && only !== undefined)) continue;
          const target = values.find((one) => one.bucket === was.bucket && one.key === was.key)!;
          const opened = openedBy(after[at]!, pathOf(note), paths);
          // A note that is an older sibling of a record is written before some task lists, and links to their JSON.
          const newest = values.find((one) => one.bucket === note.bucket && one.key === note.key)!;
          if (!newest.type.startsWith(MARKDOWN) && opened.join() === pathOf(target)) continue;
          const found = opened.map((path) => (String(tree.get(path)).startsWith('- [ ]') ? 'task list' : path));
          assert.deepEqual(found, [target.text.includes('"items"') ? 'task list' : pathOf(target)]);
        }
      }
    }),
    { numRuns: 300 },
  );
});
