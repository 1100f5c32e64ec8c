import assert from 'node:assert/strict';
import { test } from 'node:test';
import * as v from 'valibot';
import { columns } from '../../../../../../main/data/columns/validation.ts';
import { typedColumn } from '../../../../../../main/exchange/imports/readers/notion/columns.ts';
import { appOf, imported } from './app-exports.ts';

const id = (number: number): string => String(number).padStart(32, 'a');
const EXPORT = 'Export-12345678-1234-1234-1234-123456789abc';

function html(title: string, body: string, properties: readonly (readonly string[])[] = []): string {
  const rows = properties.map(
    ([name, type, value]) => `<tr class="property-row property-row-${type}"><th>${name}</th><td>${value}</td></tr>`,
  );
  const header = `<h1 class="page-title">${title}</h1><table class="properties">${rows.join('')}</table>`;
  return `<html><body><article class="page sans"><header>${header}</header><div class="page-body">${body}</div></article>`;
}

test('Notion is recognized, but not a vault that holds some of its pages', async () => {
  const page = { [`Plan ${id(1)}.md`]: '# Plan', 'Plan/notes.md': 'An attachment' };
  assert.equal(await appOf(page), 'notion');
  assert.equal(await appOf({ [`Plan ${id(1)}.html`]: html('Plan', ''), 'index.html': '' }), 'notion');
  assert.equal(await appOf({ ...page, 'Own.md': '' }), 'files');
  assert.equal(await appOf({ ...page, 'Photos/a.png': '' }), 'files');
  assert.equal(await appOf({ [`Plan ${id(1)}.md`]: '---\ntags: [a]\n---' }), 'files');
  assert.equal(await appOf({ [`Page ${id(1)}.html`]: '<html>' }), 'files');
});

test('pages lose their ids, and their links and pictures resolve', async () => {
  const folder = `Gru%CC%88%C3%9Fe%20${id(1)}`;
  const { keys, links, text, leftOut } = await imported({
    [`${EXPORT}-Part-1/${EXPORT}/Gru\u0308ße ${id(1)}.md`]: [
      '# Grüße',
      `[1) a/b [c #d | e](${folder}/1)%20a%20b%20${id(2)}.md)`,
      `![${folder}/a_(1).png](${folder}/a_(1).png) [web](https://www.notion.so/Same-${id(4)}?pvs=21)`,
      `[gone](${folder}/gone.pdf) [far](https://www.notion.so/${id(99)}) \`[code](Same%20${id(3)}.md)\``,
    ].join('\n\n'),
    [`${EXPORT}-Part-1/${EXPORT}/Grüße ${id(1)}/1) a b ${id(2)}.md`]: `# 1) a/b [c #d | e\n\n[up](../${folder}.md)`,
    [`${EXPORT}-Part-2/${EXPORT}/Grüße ${id(1)}/a_(1).png`]: 'png',
    [`${EXPORT}/Same ${id(3)}.md`]: '# Same\n\n![](Same/a.png)',
    [`${EXPORT}/Same ${id(4)}.md`]: '# Same\n\n![](Same%20aaaa-aaa4/a.png)',
    [`${EXPORT}/Same/a.png`]: 'first',
    [`${EXPORT}/Same aaaa-aaa4/a.png`]: 'second',
    [`${EXPORT}/${id(5)}.md`]: '#\n\n<aside>\n💡 Mind\n\n- [x]  this\n\n</aside>\n\nAfter',
  });
  const odd = 'Grüße/1) a-b (c #d - e.md';
  assert.equal(keys.length, 8);
  assert.deepEqual(links('Grüße.md'), [odd, '!Grüße/a_(1).png', 'Same (2).md', `?${folder}/gone.pdf`]);
  assert.deepEqual(links(odd), ['Grüße.md']);
  assert.deepEqual([links('Same.md'), links('Same (2).md')], [['!Same/a.png'], ['!Same (2)/a.png']]);
  assert.equal(text('Same (2)/a.png'), 'second');
  assert.ok(text('Grüße.md').includes(`(https://www.notion.so/${id(99)}) \`[code](Same%20${id(3)}.md)\``));
  assert.equal(text('Untitled.md'), '> [!note]\n> 💡 Mind\n>\n> - [x]  this\n\nAfter\n');
  assert.deepEqual(leftOut, [`missing Grüße.md: Gru\u0308ße ${id(1)}/gone.pdf`]);
});

test('a column gets a kind only if no value is lost', () => {
  const typed = (cells: string[], name = 'A', type?: string) => {
    const { proposal, valueOf } = typedColumn(name, type, cells);
    return [proposal.currency ?? proposal.kind, ...cells.slice(0, 2).map(valueOf)];
  };
  assert.deepEqual(typed(['1', '-2.5']), ['number', 1, -2.5]);
  assert.deepEqual(typed(['1,250', '3'], 'A', 'number'), ['number', 1250, 3]);
  assert.deepEqual(typed(['€1,234.50', '€2.00']), ['EUR', 1234.5, 2]);
  assert.deepEqual(typed(['Yes', 'No']), ['boolean', true, false]);
  assert.deepEqual(typed(['March 1, 2026', '@2026/04/02']), ['date', '2026-03-01', '2026-04-02']);
  assert.deepEqual(typed(['a', 'b', 'a', 'b', 'a']), ['choice', 'a', 'b']);
  assert.deepEqual(typed(['a, b', 'b', 'a, b']), ['choices', ['a', 'b'], ['b']]);
  assert.deepEqual(typed(['May 1, 2026 12:05 AM → 1:00 PM', 'May 2, 2026 → May 3, 2026']), [
    'text',
    '2026-05-01 00:05 → 13:00',
    '2026-05-02 → 2026-05-03',
  ]);
  for (const cells of [
    ['007', '8'],
    ['1.9', '1.10'],
    ['12345678901234567890', '1'],
    ['15%', '20%'],
    ['€1.00', '$2.00'],
    ['03/04/2026', '05/06/2026'],
    ['Yes', 'Maybe'],
  ])
    assert.deepEqual(typed(cells), ['text', ...cells]);
  assert.deepEqual(typed(['1', '2'], 'A', 'text'), ['text', '1', '2']);
});

const TASKS = {
  [`Tasks ${id(1)}.csv`]: 'Name\nPaint',
  [`Tasks ${id(1)}_all.csv`]:
    '\uFEFFName,Hours,Tags,Remark,Plan\nPaint,1,"a, b c",,\nPaint,2,a,"one\n\ntwo",Tasks/Paint/a%20b.pdf\n,3,,,',
  [`Tasks/Paint ${id(2)}.md`]: '# Paint\n\nHours: 2\nTags: a\nRemark: one\n\ntwo\nPlan: Paint/a%20b.pdf\n\nHours: text',
  [`Tasks/Paint ${id(3)}.md`]: '# Paint\n\nHours: 1\nTags: a, b c',
  [`Tasks/Stray ${id(4)}.md`]: '# Stray\n\nHours: 9',
  'Tasks/Paint/a b.pdf': 'pdf',
  [`Home ${id(5)}.md`]: `# Home\n\n[Tasks](Tasks%20${id(1)}.csv) [a](Tasks/Paint%20${id(2)}.md) [b](Tasks/Paint%20${id(3)}.md)`,
};

test("a single database becomes the table of the import's bucket, and its rows keep their text", async () => {
  const { tables, record, links, text, leftOut } = await imported(TASKS);
  assert.deepEqual(
    v.parse(columns, tables.get('b')).map(({ field, kind }) => `${field} ${kind}`),
    ['Name text', 'Hours number', 'Tags choices', 'Remark text', 'Plan file', 'Page file'],
  );
  assert.deepEqual(record('Paint'), {
    Name: 'Paint',
    Hours: 1,
    Tags: ['a', 'b c'],
    Remark: '',
    Plan: null,
    Page: null,
  });
  assert.deepEqual(links('Paint (2)'), ['Tasks/Paint/a b.pdf', 'Tasks/Paint.md']);
  assert.equal(text('Tasks/Paint.md'), '---\ntags: [a]\n---\n[Tasks › Paint (2)](../Paint%20%282%29)\n\nHours: text\n');
  assert.equal(text('Tasks/Stray.md'), 'Hours: 9\n');
  assert.deepEqual(links('Home.md'), ['Tasks.md', 'Tasks/Paint.md', 'Paint']);
  assert.deepEqual(links('Tasks.md'), ['Paint', 'Tasks/Paint.md', 'Untitled']);
  assert.deepEqual(leftOut, [`system Tasks ${id(1)}.csv`]);
});

test('the text of a row becomes its body, unless it is too long or was imported as a note', async () => {
  const page = `Tasks/Paint ${id(3)}.md`;
  const files = { ...TASKS, [page]: `${TASKS[page]}\n\nSee **[the plan](Paint/a%20b.pdf)**` };
  const { tables, keys, record, links } = await imported(files, { bodies: true });
  assert.deepEqual(record('Paint'), {
    Name: 'Paint',
    Hours: 1,
    Tags: ['a', 'b c'],
    Remark: '',
    Plan: null,
    ringleaf_body: 'See **[the plan](Tasks/Paint/a%20b.pdf)**\n',
  });
  assert.equal(tables.get('b')?.at(-1)?.role, 'body');
  assert.deepEqual(
    keys.filter((key) => key.endsWith('.md')),
    ['Home.md', 'Tasks.md', 'Tasks/Stray.md'],
  );
  assert.deepEqual(links('Home.md'), ['Tasks.md', 'Paint (2)', 'Paint']);

  const withNotes = await imported(files);
  assert.deepEqual((await imported(files, { bodies: true, tables: withNotes.tables })).keys, withNotes.keys);
  const long = await imported({ ...files, [page]: `${TASKS[page]}\n\n${'word '.repeat(60_000)}` }, { bodies: true });
  assert.deepEqual(long.links('Paint'), ['Tasks/Paint (2).md']);
});

test('each of several databases gets a bucket, and relations lead to their rows', async () => {
  const relations = `Paint (Tasks/Paint%20${id(3)}.md), Paint, (twice) (https://www.notion.so/Paint-${id(2)}?pvs=21)`;
  const { tables, links } = await imported({
    ...TASKS,
    [`Tasks ${id(6)}.csv`]: `Name,Does\nAda,"${relations}"\nBo,Tasks/Paint%20${id(3)}.md`,
  });
  assert.deepEqual([...tables.keys()], ['b - Tasks', 'b - Tasks (2)']);
  assert.deepEqual(links('b - Tasks (2):Ada'), ['b - Tasks:Paint', 'Tasks/Paint.md']);
  assert.deepEqual(links('b - Tasks (2):Bo'), ['b - Tasks:Paint']);
  assert.deepEqual(links('b - Tasks:Paint (2)'), ['Tasks/Paint/a b.pdf', 'Tasks/Paint.md']);
  assert.deepEqual(links('Tasks/Paint.md'), ['b - Tasks:Paint (2)']);
});

test('the HTML export keeps ticks, pictures and the stated types of columns', async () => {
  const task = (state: string, words: string): string =>
    `<div style="display:contents"><ul class="to-do-list"><li><div class="checkbox checkbox-${state}"></div> ${words}</li></ul></div>`;
  const table = `<table class="collection-content"><tr><th>Name</th><th>Code</th><th>Done</th></tr>
    <tr><td class="cell-title"><a href="Tools/Saw%20${id(3)}.html">Saw</a></td><td>12</td>
    <td><div class="checkbox checkbox-on"></div></td></tr></table>`;
  const { text, record, links, tables } = await imported({
    [`Home ${id(1)}.html`]: html(
      'Home',
      `${task('on', 'a')}${task('off', 'b')}<figure><a href="Home/a.png"><img src="Home/a.png"/></a></figure>
      <div id="${id(2)}" class="collection-content"><h4 class="collection-title">Tools</h4>${table}</div>`,
    ),
    'Home/a.png': 'png',
    [`Home/Tools ${id(2)}.html`]: html('Tools', table),
    [`Home/Tools/Saw ${id(3)}.html`]: html('Saw', '<img src="../a.png"/>', [
      ['Code', 'text', '12'],
      ['Room', 'select', '<span class="selected-value">Shed</span>'],
      ['Near', 'relation', `<a href="../../Home%20${id(1)}.html"><span class="icon">🏠</span>Home</a>`],
    ]),
  });
  assert.equal(text('Home.md'), '- [x] a\n- [ ] b\n\n![](Home/a.png)\n\n[Tools](Home/Tools.md)\n');
  assert.deepEqual(record('Saw'), {
    Name: 'Saw',
    Code: '12',
    Done: true,
    Room: 'Shed',
    Near: '[Home](Home.md)',
    Page: '[Saw](Home/Tools/Saw.md)',
  });
  assert.deepEqual(tables.get('b')?.[3], { field: 'Room', label: 'Room', kind: 'choice', choices: ['Shed'] });
  assert.deepEqual(links('Home/Tools/Saw.md'), ['Saw', '!Home/a.png']);
});

test('a database that a spreadsheet saved again has the same columns and rows', async () => {
  const { keys, tables } = await imported({ [`A ${id(1)}.csv`]: 'Name;Hours;\r\nSa\u0308ge;1;\r\n  \r\n' });
  assert.deepEqual(keys, ['A.md', 'Säge']);
  assert.deepEqual(tables.get('b'), [
    { field: 'Name', label: 'Name', kind: 'text', hidden: true },
    { field: 'Hours', label: 'Hours', kind: 'number', inferredKind: 'number' },
  ]);
});

test('a linked view lists the records of its source, and makes no table', async () => {
  const named = (name: string, digit: number): string => `${name} ${String(digit).repeat(32)}`;
  const view = `${named('House', 5)}/${named('Tasks', 6)}.csv`;
  const files = {
    [`${named('Tasks', 1)}_all.csv`]: 'Name,Job\nPaint,House\nMow,Garden\n',
    [`${named('Tasks', 1)}/${named('Paint', 2)}.md`]: '# Paint\n\nJob: House',
    [`${named('Tasks', 1)}/${named('Mow', 3)}.md`]: '# Mow\n\nJob: Garden',
    [`${named('House', 5)}.md`]: `# House\n\n[Tasks](${encodeURI(view)})`,
    [view]: 'Job,Name\nHouse,Paint\n',
  };
  const fresh = await imported(files);
  assert.deepEqual(fresh.keys, ['House.md', 'House/Tasks.md', 'Mow', 'Paint', 'Tasks.md']);
  assert.deepEqual([fresh.links('House.md'), fresh.links('House/Tasks.md')], [['House/Tasks.md'], ['Paint']]);
  assert.deepEqual([[...fresh.tables.keys()], fresh.leftOut], [['b'], ['view House/Tasks.md']]);

  const afterRelease = await imported(files, {
    tables: new Map(['b - Tasks', 'b - Tasks (2)'].map((name) => [name, []])),
  });
  assert.deepEqual([...afterRelease.tables.keys()], ['b - Tasks (2)']);
  assert.equal((await imported({ ...files, [view]: 'Name,Job\nPaint,Shed\n' })).tables.size, 2);
});
