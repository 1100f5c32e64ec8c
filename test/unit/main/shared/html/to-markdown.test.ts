import assert from 'node:assert/strict';
import { test } from 'node:test';
import { htmlToMarkdown } from '../../../../../main/shared/html/to-markdown.ts';

test('the HTML of a web page is converted to Markdown', () => {
  assert.equal(
    htmlToMarkdown(
      '<meta charset=utf-8><h2><b>Rounds</b></h2><p>Call <b>Ben </b>at <a href="https://example.org/a(b)">the desk</a>,<br>or <i>Cleo</i>.</p><ul><li>one<ol start=3><li>two</li></ol></li><li><input type=checkbox checked> three</li></ul><blockquote><p>four</p><p>five</p></blockquote><pre><code>a *b*\n  c</code></pre><hr>',
    ),
    '## Rounds\n\nCall **Ben** at [the desk](https://example.org/a%28b%29),\nor *Cleo*.\n\n- one\n  3. two\n- [x] three\n\n> four\n>\n> five\n\n```\na *b*\n  c\n```\n\n---',
  );
});

test('cells of a spreadsheet are a table', () => {
  const html =
    '<html><head><style>td {color: red}</style></head><body><!--StartFragment--><table><tr><td>Item</td><td>a|b</td></tr><tr><td colspan=2>Lamp<br>old</td></tr></table><!--EndFragment--></body></html>';
  assert.equal(htmlToMarkdown(html), '| Item | a\\|b |\n| --- | --- |\n| Lamp<br>old |  |');
});

// @tier ci, portable
test('row spans do not shift the cells below them', () => {
  const html =
    '<table><caption>Without <b>tax</b></caption><tr><th>Region</th><th>Item</th><th>Price</th></tr><tr><td rowspan="2">North</td><td>Apple</td><td rowspan=0>3</td></tr><tr><td>Pear</td></tr><tr><td>South</td><td>Plum</td></tr></table>';
  assert.equal(
    htmlToMarkdown(html),
    'Without **tax**\n\n| Region | Item | Price |\n| --- | --- | --- |\n| North | Apple | 3 |\n|  | Pear |  |\n| South | Plum |  |',
  );
  assert.equal(
    htmlToMarkdown('<table><tr>loose<td>a</td><td>b</td></tr></table>'),
    'loose\n\n| a | b |\n| --- | --- |',
  );
  const wide = `<table>${'<tr><td colspan=100 rowspan=9999>a</td></tr>'.repeat(300)}</table>`;
  assert.equal(htmlToMarkdown(wide).match(/a/g)?.length, 300);
});

test('no word of a page is left out', () => {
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
  for (const [html, markdown] of cases) assert.equal(htmlToMarkdown(html), markdown);
});

test('superscripts and formulas keep their meaning', () => {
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
  for (const [html, markdown] of cases) assert.equal(htmlToMarkdown(html), markdown);
});

test('lists, headings and emphasis of word processors are found', () => {
  const item = (level: number, mark: string, text: string): string =>
    `<p class=MsoListParagraph style='mso-list:l0 level${level} lfo1'><span style='mso-list:Ignore'>${mark}<span>&nbsp;&nbsp; </span></span>${text}<o:p></o:p></p>`;
  assert.equal(
    htmlToMarkdown(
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
    htmlToMarkdown(`${steps}<p>Then</p>${item(1, '12.', 'Go')}${item(1, '2.1.', 'Rules')}`),
    '9. Turn off\n10. See step 9\n    - a) first\n      - sign\n    - b) second\n11. Turn on\n\nThen\n\n12. Go\n\n- 2.1. Rules',
  );
  assert.equal(
    htmlToMarkdown(
      '<b style="font-weight:normal" id="docs-internal-guid"><p><span style="font-weight:700">Bold</span><span> not</span></p></b>',
    ),
    '**Bold** not',
  );
});

test('task lists keep their checkboxes', () => {
  const box = (ticked: boolean, text: string): string =>
    `<li role="checkbox" aria-checked="${ticked}"><img src="data:image/png;base64,AAAA" width="17.6px" height="17.6px" alt="${ticked ? '' : 'un'}checked"><p>${text}</p></li>`;
  assert.equal(
    htmlToMarkdown(
      `<ul>${box(true, 'milk')}${box(false, 'eggs')}<li>[ ] bread</li><li>[x] salt</li><li>[y] rye</li></ul>`,
    ),
    '- [x] milk\n- [ ] eggs\n- [ ] bread\n- [x] salt\n- \\[y\\] rye',
  );
});

test('links and emphasis around paragraphs apply to each paragraph', () => {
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
  for (const [html, markdown] of cases) assert.equal(htmlToMarkdown(html), markdown);
});

// @tier ci, portable
test('special characters are escaped, and unsafe content is dropped', () => {
  assert.equal(
    htmlToMarkdown('<p># 1 * 2 [a] snake_case _b_ `c` &lt;b&gt; 3.</p><p>1. x</p><b>d</b>'),
    '\\# 1 \\* 2 \\[a\\] snake_case \\_b\\_ \\`c\\` \\<b> 3.\n\n1\\. x\n\n**d**',
  );
  assert.equal(
    htmlToMarkdown(
      '<b>a</b><script>alert(1)</script><a href="javascript:alert(1)">b</a><img src="https://example.org/x.png" alt="c"><svg><text>d</text></svg>',
    ),
    '**a**b![c](https://example.org/x.png)',
  );
  // As in a browser, an HTML element ends the picture.
  assert.equal(htmlToMarkdown('<svg><b>d</b><script>alert(1)</script></svg>'), '**d**');
  assert.equal(htmlToMarkdown('Go!<a href="https://example.org/">on</a>'), 'Go\\![on](https://example.org/)');
  assert.equal(typeof htmlToMarkdown('<b>'.repeat(50_000) + 'deep'), 'string');
});

test('hooks write pictures and links, and leave the others to the default', () => {
  const markdown = htmlToMarkdown(
    '<p>See<a href="plan.html"> the <b>plan</b> </a>or <a href="https://example.org/">this</a><a href="x">.</a></p><img src="a.png" alt="A [lamp]"><img src="b.png" alt="b">',
    {
      picture: ({ src }, words) => (src === 'a.png' ? `![${words}](a.png)` : undefined),
      link: (href, words) => (href === 'plan.html' ? `[${words}](Plan.md)` : undefined),
    },
  );
  assert.equal(markdown, 'See [the **plan**](Plan.md) or [this](https://example.org/).\n\n![A \\[lamp\\]](a.png)b');
});
