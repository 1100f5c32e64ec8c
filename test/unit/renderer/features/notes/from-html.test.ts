import assert from 'node:assert/strict';
import { test } from 'node:test';
import { fromHtml as readHtml } from '../../../../../renderer/features/notes/from-html.ts';
import { piecesOf } from '../../../../../renderer/features/notes/pieces.ts';
import { skippedPicturesText, separateBlocks } from '../../../../../renderer/features/notes/pasting.ts';

const fromHtml = (html: string): string | null => readHtml(html)?.markdown ?? null;

test('NT-9 the HTML of a web page is converted to Markdown', () => {
  assert.equal(
    fromHtml(
      '<meta charset=utf-8><h2><b>Rounds</b></h2><p>Call <b>Ben </b>at <a href="https://example.org/a(b)">the desk</a>,<br>or <i>Cleo</i>.</p><ul><li>one<ol start=3><li>two</li></ol></li><li><input type=checkbox checked> three</li></ul><blockquote><p>four</p><p>five</p></blockquote><pre><code>a *b*\n  c</code></pre><hr>',
    ),
    '## Rounds\n\nCall **Ben** at [the desk](https://example.org/a%28b%29),\nor *Cleo*.\n\n- one\n  3. two\n- [x] three\n\n> four\n>\n> five\n\n```\na *b*\n  c\n```\n\n---',
  );
});

test('NT-9 cells of a spreadsheet are a table', () => {
  const html =
    '<html><head><style>td {color: red}</style></head><body><!--StartFragment--><table><tr><td>Item</td><td>a|b</td></tr><tr><td colspan=2>Lamp<br>old</td></tr></table><!--EndFragment--></body></html>';
  assert.equal(fromHtml(html), '| Item | a\\|b |\n| --- | --- |\n| Lamp<br>old |  |');
});

test('NT-9 row spans do not shift the cells below them', () => {
  const html =
    '<table><caption>Without <b>tax</b></caption><tr><th>Region</th><th>Item</th><th>Price</th></tr><tr><td rowspan="2">North</td><td>Apple</td><td rowspan=0>3</td></tr><tr><td>Pear</td></tr><tr><td>South</td><td>Plum</td></tr></table>';
  assert.equal(
    fromHtml(html),
    'Without **tax**\n\n| Region | Item | Price |\n| --- | --- | --- |\n| North | Apple | 3 |\n|  | Pear |  |\n| South | Plum |  |',
  );
  assert.equal(fromHtml('<table><tr>loose<td>a</td><td>b</td></tr></table>'), 'loose\n\n| a | b |\n| --- | --- |');
  const wide = `<table>${'<tr><td colspan=100 rowspan=9999>a</td></tr>'.repeat(300)}</table>`;
  assert.equal(fromHtml(wide)?.match(/a/g)?.length, 300);
});

test('NT-9 no word of a page is left out', () => {
  const cases: readonly (readonly [string, string])[] = [
    ['<h3><button>How do I sign in?</button></h3>', '### How do I sign in?'],
    [
      '<b>Name</b> <input value="Anna"> <select><option>one<option selected>two</select> <textarea>three</textarea><input type=hidden value=x>',
      '**Name** Anna two three',
    ],
    ['<ul>Loose<li>one</li></ul>', 'Loose\n- one'],
    ['<ol><li value=5>five</li><li>six</li></ol>', '5. five\n6. six'],
    ['<b>He</b> said <q>no</q>', '**He** said “no”'],
    [
      '<span style="white-space: pre-wrap">2 milk\n3 bread\n</span><a href="https://example.org/">eggs</a>',
      '2 milk\n3 bread\n[eggs](https://example.org/)',
    ],
    ['<b>a</b> <span style="display:none">b</span>c', '**a** c'],
  ];
  for (const [html, markdown] of cases) assert.equal(fromHtml(html), markdown);
});

test('NT-9 superscripts and formulas keep their meaning', () => {
  const cases: readonly (readonly [string, string])[] = [
    ['10<sup>6</sup> m<sup>2</sup>, H<sub>2</sub>O, x<sup>a/b</sup>', '10⁶ m², H₂O, x^(a/b)'],
    ['<b>1<sup>st</sup></b> word<sup>[1]</sup>', '**1st** word\\[1\\]'],
    ['word<sup><a href="https://example.org/">2</a></sup>', 'word[2](https://example.org/)'],
    [
      '<math><mi>a</mi><mo>=</mo><mfrac><mrow><mi>b</mi><mo>+</mo><mn>1</mn></mrow><msup><mi>c</mi><mn>2</mn></msup></mfrac><annotation>a=</annotation></math>',
      'a=(b+1)/c²',
    ],
    ['<b>a</b> <span class="katex"><math><mi>x</mi></math><span class="katex-html">x</span></span>', '**a** x'],
  ];
  for (const [html, markdown] of cases) assert.equal(fromHtml(html), markdown);
  assert.equal(fromHtml('the 1<sup>st</sup>'), null);
});

test('NT-9 a line that looks like Markdown is escaped', () => {
  const lines = ['>5 kg', '> 5 kg', 'Total', '-', 'Sum', '===', 'a | b', '--- | :-:', '#', '1.', '+'];
  const markdown = fromHtml(`<b>x</b><p>${lines.map((line) => line.replace('>', '&gt;')).join('<br>')}</p>`) ?? '';
  const [, text] = piecesOf(markdown);
  assert.deepEqual([piecesOf(markdown).length, text?.tag], [2, 'p'], markdown);
  assert.equal(fromHtml('<h2>Learn C #</h2>'), '## Learn C \\#');
});

test('NT-9 lists, headings and emphasis of word processors are found', () => {
  const item = (level: number, mark: string, text: string): string =>
    `<p class=MsoListParagraph style='mso-list:l0 level${level} lfo1'><span style='mso-list:Ignore'>${mark}<span>&nbsp;&nbsp; </span></span>${text}<o:p></o:p></p>`;
  assert.equal(
    fromHtml(
      `<p class=MsoHeading1>Plan</p>${item(1, '·', 'one')}${item(2, '1.', 'two')}${item(1, '·', 'three')}<p class=MsoNormal>End</p>`,
    ),
    '# Plan\n\n- one\n  1. two\n- three\n\nEnd',
  );
  const steps = [
    item(1, '9.', 'Turn off'),
    item(1, '10.', 'See step 9'),
    item(2, 'a)', 'first'),
    item(3, 'o', 'sign'),
    item(2, 'b)', 'second'),
    item(1, '11.', 'Turn on'),
  ].join('\n');
  assert.equal(
    fromHtml(`${steps}<p>Then</p>${item(1, '12.', 'Go')}${item(1, '2.1.', 'Rules')}`),
    '9. Turn off\n10. See step 9\n    - a) first\n      - sign\n    - b) second\n11. Turn on\n\nThen\n\n12. Go\n\n- 2.1. Rules',
  );
  assert.equal(
    fromHtml(
      '<b style="font-weight:normal" id="docs-internal-guid"><p><span style="font-weight:700">Bold</span><span> not</span></p></b>',
    ),
    '**Bold** not',
  );
});

test('NT-9 task lists keep their checkboxes', () => {
  const box = (ticked: boolean, text: string): string =>
    `<li role="checkbox" aria-checked="${ticked}"><img src="data:image/png;base64,AAAA" width="17.6px" height="17.6px" alt="${ticked ? '' : 'un'}checked"><p>${text}</p></li>`;
  assert.equal(
    fromHtml(`<ul>${box(true, 'milk')}${box(false, 'eggs')}<li>[ ] bread</li><li>[x] salt</li><li>[y] rye</li></ul>`),
    '- [x] milk\n- [ ] eggs\n- [ ] bread\n- [x] salt\n- \\[y\\] rye',
  );
});

test('NT-9 links and emphasis around paragraphs apply to each paragraph', () => {
  const cases = [
    [
      '<a href="https://example.org/"><h3>Lamp</h3><div>12 €</div></a>',
      '### [Lamp](https://example.org/)\n\n[12 €](https://example.org/)',
    ],
    ['<b><p>one</p>\n<p>two <i>more</i></p></b>', '**one**\n\n**two *more***'],
    [
      '<a href="https://example.org/"><div>Read the <b>whole</b> story</div></a>',
      '[Read the **whole** story](https://example.org/)',
    ],
    ['<b><p>Total: <span>12</span><span>50</span> EUR</p></b>', '**Total: 1250 EUR**'],
    ['<del>a<span>b</span><p>c</p>d</del>', '~~ab~~\n\n~~c~~\n\n~~d~~'],
    ['<b><ul><li>one</li><li>two</li></ul></b>', '- **one**\n- **two**'],
    ['<b><table><tr><td>one</td><td>two</td></tr></table></b>', '| **one** | **two** |\n| --- | --- |'],
    ['<h2><div>one</div><div>two</div></h2>', '## one two'],
    ['<center>one</center><b>two</b>', 'one\n\n**two**'],
  ] as const;
  for (const [html, markdown] of cases) assert.equal(fromHtml(html), markdown);
});

test('NT-9 pasted lists and tables do not absorb the adjacent text', () => {
  const [table, empty] = ['| a |\n| --- |\n| 1 |', { before: '', behind: '', next: '' }];
  assert.deepEqual(separateBlocks(table, empty), [table, '']);
  assert.deepEqual(separateBlocks(table, { ...empty, next: 'Call Ben' }), [table, '\n']);
  assert.deepEqual(separateBlocks(table, { before: 'Call', behind: ' Ben', next: 'x' }), [`\n\n${table}`, '\n\n']);
  assert.deepEqual(separateBlocks('words\n\n```\na\n\nb\n```', { ...empty, behind: 'Ben' })[1], '\n\n');
  assert.deepEqual(separateBlocks('- a\n\n**b** ', { ...empty, behind: 'Ben', next: 'x' }), ['- a\n\n**b** ', '']);
});

test('NT-9 HTML without formatting is pasted as plain text', () => {
  for (const html of [
    '',
    'a',
    '<span style="color:red">a * b</span>',
    '<div>a</div><div>b</div>',
    '<div style="font-family: monospace"><span>const</span> a;</div>',
    '<a name=x>a</a>',
  ])
    assert.equal(fromHtml(html), null, html);
});

test('NT-9 special characters are escaped, and unsafe content is dropped', () => {
  assert.equal(
    fromHtml('<p># 1 * 2 [a] snake_case _b_ `c` &lt;b&gt; 3.</p><p>1. x</p><b>d</b>'),
    '\\# 1 \\* 2 \\[a\\] snake_case \\_b\\_ \\`c\\` \\<b> 3.\n\n1\\. x\n\n**d**',
  );
  assert.equal(
    fromHtml(
      '<b>a</b><script>alert(1)</script><a href="javascript:alert(1)">b</a><img src="https://example.org/x.png" alt="c"><svg><b>d</b></svg>',
    ),
    '**a**b![c](https://example.org/x.png)',
  );
  assert.equal(typeof fromHtml('<b>'.repeat(50_000) + 'deep'), 'string');
});

test('NT-9 pictures are pasted, linked or counted as missing', () => {
  const bytes = Buffer.alloc(300, 7);
  const data = `<img src="data:image/png;base64,${bytes.toString('base64')}" alt="Lamp">`;
  const pasted = readHtml(
    `<h2>Shop</h2><p>Before ${data} after</p><a href="https://example.org/lamps"><img src="https://example.org/lamp(1).jpg" alt="A lamp">More</a><p><img src="blob:x" alt="gone"><img src="https://example.org/i.png" width=16 height=16 alt="icon"></p>`,
  );
  assert.equal(
    pasted?.markdown,
    '## Shop\n\nBefore  after\n\n![A lamp](https://example.org/lamp%281%29.jpg)[More](https://example.org/lamps)\n\ngoneicon',
  );
  assert.deepEqual(
    pasted.pictures.map(({ at, type }) => [pasted.markdown.slice(0, at), type]),
    [['## Shop\n\nBefore ', 'image/png']],
  );
  assert.deepEqual([...(pasted.pictures[0]?.bytes ?? [])], [...bytes]);
  assert.deepEqual([pasted.linked, pasted.missing], [1, 1]);
  assert.equal(
    skippedPicturesText(pasted),
    'One picture stays on its web page, with a link in the note. One picture did not come along with the text. To keep one here, copy the picture by itself.',
  );
  assert.equal(skippedPicturesText({ linked: 0, missing: 0 }), '');
});

test('NT-9 a word processor’s pictures are taken from its RTF', () => {
  const html = '<p>a<img src="file:///C:/clip_1.png">b<img src="file:///C:/clip_2.jpg"></p>';
  const picture = (kind: string, hex: string): string =>
    `{\\*\\shppict{\\pict{\\*\\picprop{\\sp{\\sn x}{\\sv 1}}}\\picw10\\pich10\\${kind}blip\\bliptag-12{\\*\\blipuid 00ff}\r\n${hex}}}{\\nonshppict{\\pict\\wmetafile8 0102}}`;
  const rtf = `{\\rtf1 a${picture('png', '8950\r\n4e')}b${picture('jpeg', 'ffd8')}}`;
  const pasted = readHtml(html, rtf);
  assert.deepEqual(
    pasted?.pictures.map(({ at, type, bytes }) => [at, type, [...bytes]]),
    [
      [1, 'image/png', [0x89, 0x50, 0x4e]],
      [2, 'image/jpeg', [0xff, 0xd8]],
    ],
  );
  const some = readHtml(html, rtf.replace('jpegblip', 'emfblip'));
  assert.deepEqual([some?.markdown, some?.pictures, some?.missing], ['ab', [], 2], 'which one it is is not known');
});
