import assert from 'node:assert/strict';
import { test } from 'node:test';
import { attachmentsOf, backlinksOf } from '../../../../../main/shared/links/graph.ts';
import { newNameOf, resolveWrittenTarget } from '../../../../../main/shared/links/resolve.ts';
import { scanLinks } from '../../../../../main/shared/links/scan.ts';
import { graphOf, nameOf, SHED, shown, type Vault } from './vault.ts';

const scanned = (text: string, contentType = 'text/markdown') => scanLinks([{ text, contentType }]);
const empty = (...names: readonly string[]): Vault => Object.fromEntries(names.map((name) => [name, '']));

/** Where each link of `text` leads, as `key` or `key › fragment`. */
function destinations(vault: Vault, note: string, text = vault[note] ?? ''): readonly (string | null)[] {
  return scanned(text).links.map((link) => {
    const found = resolveWrittenTarget(link, nameOf(note), graphOf(vault));
    return found === undefined ? null : [shown(found), found.fragment].filter(Boolean).join(' › ');
  });
}

test('every link and picture of a vault finds its target, also inside a folder', () => {
  for (const folder of ['', 'Import/Shed/']) {
    const vault = Object.fromEntries(Object.entries(SHED).map(([key, text]) => [folder + key, text]));
    const from = (note: string) => destinations(vault, folder + note).map((key) => key?.slice(folder.length));
    const [tools, roof] = ['Tools.md', 'Projects/Roof/Plan.md'];
    assert.deepEqual(from('Links.md'), [
      ...[tools, tools, `${tools} › Saws`, 'Links.md › Below', roof, roof],
      ...['Release 1.2.md', tools, roof, 'Links.md › below', tools, undefined],
    ]);
    const [green, blue] = ['Attachments/green.png', 'Attachments/blue plan.png'];
    assert.deepEqual(from('Pictures.md'), [green, 'beside.png', green, green, blue, blue, tools]);
  }
});

test('the exact path comes first, then the folder, an ending and an alias', () => {
  const order = ['Plan.md', 'a/Plan.md', 'a/b/c/Plan.md', 'x/Plan.md', 'y/Plan.md', 'a2/b/Plan.md', 'alias.md'];
  for (const [at, key] of order.entries()) {
    const vault = { ...empty(...order.slice(at).toReversed()), 'alias.md': '---\nalias: plan\n---\n' };
    assert.deepEqual(destinations(vault, 'a/note', '[[Plan]]'), [key]);
  }
  assert.deepEqual(destinations(empty('Masterplan.md', 'desk:Plan.md'), 'note', '[[Plan]]'), [null]);
});

test('an address prefers the note’s folder, and takes an ending only if it is unique', () => {
  const from = (...names: readonly string[]) => destinations(empty(...names), 'a/note', '![](p.png)');
  assert.deepEqual(from('p.png', 'a/p.png'), ['a/p.png']);
  assert.deepEqual(from('x/p.png'), ['x/p.png']);
  assert.deepEqual(from('x/p.png', 'y/p.png'), [null]);
});

test('the closest spelling wins; # may be part of a title; other buckets are named', () => {
  const vault = empty('plan', 'plan.md', 'Plan.md', 'C# notes.md', 'C.md', 'Müll.md', 'desk:a/b.md', 'x/y.md');
  assert.deepEqual(destinations(vault, 'x/note', '[[plan]] [[plan.md]] [[Plan]] [[C# notes#a#b]] [[c#^id]]'), [
    ...['plan', 'plan.md', 'Plan.md', 'C# notes.md › a#b', 'C.md › ^id'],
  ]);
  assert.deepEqual(
    destinations(vault, 'x/note', '[[MU\u0308LL]] [[/desk/A/b]] [](/desk/a/b.md#c%20d) [[../C]] [](/x/y.md)'),
    ['Müll.md', 'desk:a/b.md', 'desk:a/b.md › c d', 'C.md', 'x/y.md'],
  );
});

test('a missing note is created without the link’s heading', () => {
  const targets = ['Budget#May', 'C# notes', 'Bill #12', './near', '/desk/far', '#here'];
  const names = targets.map((target) => newNameOf({ kind: 'name', target }, nameOf('a/note')));
  assert.deepEqual(
    names.map((name) => name && shown(name)),
    ['Budget', 'C# notes', 'Bill #12', 'a/near', 'desk:far', undefined],
  );
});

test('links, aliases and tags come from text, front matter and fields, but not from code', () => {
  const note = [
    '\uFEFF---\ntags: [Oak, "#ash elm", 2026]\naliases:\n  - "Saw, hand"\n  - It\'s\nsee: "[[Front]]"\n# comment\n---',
    '# Title #inline\n\n#oak #12 `#code [[code]]` [web](https://example.org) [plain] [Used] ![x][used]',
    '```\n#fenced [[fenced]]\n```\n\n[used]: <a b.md> "title"\n[unused]: c.md',
  ].join('\n');
  for (const text of [note, note.replaceAll('\n', '\r\n')])
    assert.deepEqual(scanned(text), {
      links: [
        { kind: 'name', target: 'Front', embed: false },
        { kind: 'address', target: 'a b.md', embed: false },
        { kind: 'address', target: 'a b.md', embed: true },
      ],
      aliases: ['Saw, hand', "It's"],
      tags: ['Oak', 'ash', 'elm', 'inline'],
    });
  assert.deepEqual(scanned('{"Photo": "![a](a.png) #no"}', 'application/json'), {
    links: [{ kind: 'address', target: 'a.png', embed: true }],
    aliases: [],
    tags: [],
  });
  assert.deepEqual(scanned('[[plain]] #text', 'text/plain'), { links: [], aliases: [], tags: [] });
});

test('front matter is read as YAML', () => {
  for (const [front, tags, aliases = []] of [
    ['tags: [oak, pine] # later', ['oak', 'pine']],
    ['tags:\nRäume:\n  - Halle\n  - Lager', []],
    ['tags:\nsee also:\n- one', []],
    ['tags: [oak,\n  pine,\n  ash]', ['oak', 'pine', 'ash']],
    ['tags:\n  - oak # hard\n  # - pine\n  - "#ash"', ['oak', 'ash']],
    ['"Tags": oak, pine ash\nalias: Saw, Drill', ['oak', 'pine', 'ash'], ['Saw', 'Drill']],
    ['tags: null\naliases: [1.10, true, "A\\u00e9, b"]', [], ['1.10', 'true', 'Aé, b']],
    ['shelf:\n  tags: [inner]\nnote: |\n  tags: text', []],
    ['woods: &woods [oak]\ntags: *woods', ['oak']],
    ['title: Saw: a manual\ntags: [oak]\nprice: "12\naliases:\n- Saw', ['oak'], ['Saw']],
    [`deep: ${'['.repeat(5_000)}\ntags: [oak]`, ['oak']],
  ] as const)
    for (const lineEnd of ['\n', '\r\n']) {
      const found = scanned(`---\n${front}\n---\nText`.replaceAll('\n', lineEnd));
      assert.deepEqual([found.tags, found.aliases], [tags, aliases], front.slice(0, 80));
    }
});

// @tier ci
test('a line of thousands of links is scanned whole, and unclosed ones take linear time', () => {
  const line = Array.from({ length: 3_000 }, (_, at) => `![[a ${at}]] [b](c${at})`).join(' ');
  assert.equal(scanned(line).links.length, 6_000);
  const before = process.cpuUsage();
  scanned('[a]('.repeat(25_000));
  // The undivided line takes over 9 s.
  assert.ok(process.cpuUsage(before).user < 4e6);
});

test('backlinks are the other keys whose links lead to a key', () => {
  const graph = graphOf({ ...SHED, 'desk:far': '[[/shed/tools]]', 'desk:near': '[[Tools]]', alias: '[[toolbox]]' });
  const backlinks = (name: string) => backlinksOf(graph, nameOf(name)).map(shown);
  assert.deepEqual(backlinks('Tools.md'), ['desk:far', 'Links.md', 'Pictures.md', 'alias']);
  assert.deepEqual(backlinks('Projects/Door/Plan.md'), []);
  assert.deepEqual(backlinks('Links.md'), []);
});

test('attachments are the files below a note’s folder that nothing else links to', () => {
  const graph = graphOf({
    ...empty('a/own.png', 'a/b/deep.png', 'a/shared.png', 'a/both.png', 'far.png', 'a/other'),
    'a/one': '![](own.png) ![[own.png]] ![[deep.png]] ![[shared.png]] ![[both.png]] ![[far.png]] [[other]]',
    'a/two': '![[both.png]]',
    'x.json': '{"Photo": "![](a/shared.png)"}',
  });
  const of = (...notes: readonly string[]) => attachmentsOf(graph, notes.map(nameOf)).map((files) => files.map(shown));
  assert.deepEqual(of('a/one'), [['a/own.png', 'a/b/deep.png']]);
  assert.deepEqual(of('a/two', 'a/one'), [['a/both.png'], ['a/own.png', 'a/b/deep.png']]);
});
