import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { piecesOf, type Piece } from '../../../../../renderer/content/notes/pieces.ts';

/** Serializes pieces as `<tag>…</tag>` for comparison. */
function written(pieces: readonly (Piece | string)[]): string {
  return pieces
    .map((piece) =>
      typeof piece === 'string'
        ? piece
        : `<${piece.tag}${piece.isDone === undefined ? '' : ` ${piece.isDone ? '☑' : '☐'}`}>${written(piece.in)}</${piece.tag}>`,
    )
    .join('');
}

test('a printed note has the formatted content without markers', () => {
  const note =
    '---\na: b\n---\n## Rounds ##\nMon *and* `Tue`\nWed\n\n- [x] one\n  two\n  1. three\n\n> four\n> five\n\n```js\nsix\nseven\n```\n\n| a | b |\n| - | - |\n| **c** | d\\|e |\n';
  assert.equal(
    written(piecesOf(note)),
    '<pre>---\na: b\n---\n</pre><h2>Rounds</h2><p>Mon <em>and</em> <code>Tue</code>\nWed</p><ul><li ☑>one\ntwo<ol><li>three</li></ol></li></ul><blockquote><p>four\nfive</p></blockquote><pre>six\nseven</pre><table><tr><th>a</th><th>b</th></tr><tr><td><strong>c</strong></td><td>d|e</td></tr></table>',
  );
  assert.equal(
    written(piecesOf('[a *b*](c.md) [[d/e]] ![f](g.png) ![[h.png]] \\* <b>i</b> <br>j')),
    '<p><a>a <em>b</em></a> <a>e</a> <img>f</img> <img></img> * <b>i</b> \nj</p>',
  );
});

test('a printed note loses no words', () => {
  const root = new URL('../../../../../', import.meta.url);
  for (const name of ['README.md', 'CONTRIBUTING.md', 'docs/reference/http.md', 'docs/limits.md']) {
    const text = readFileSync(new URL(name, root), 'utf8');
    const wordsIn = (of: string): ReadonlySet<string> => new Set(of.match(/[\p{L}\p{N}]{2,}/gu));
    const shown = wordsIn(written(piecesOf(text)));
    const addresses = wordsIn([...text.matchAll(/\]\([^)]*\)|^```\w+/gm)].join(' '));
    assert.deepEqual(
      [...wordsIn(text)].filter((word) => !shown.has(word) && !addresses.has(word)),
      [],
      name,
    );
  }
});

test('print and table cells show callouts, footnotes, highlights, entities and reference links', () => {
  const note = [
    '> [!warning] Wet *paint*\n> Do not touch.\n>\n> Really.',
    '> [!note]',
    'Oak.[^1] ==Wet== #shed &copy; [plan] ^ab12',
    '| a |\n| - |\n| [[Tools\\|saw]]<br>[b][plan][^1] ==&amp;== |',
    '[^1]: Spring.',
    '[plan]: plan.md',
  ].join('\n\n');
  assert.deepEqual(
    piecesOf(note).map((piece) => written([piece])),
    [
      '<blockquote><p>Wet <em>paint</em></p><p>Do not touch.</p><p>Really.</p></blockquote>',
      '<blockquote><p>Note</p></blockquote>',
      '<p>Oak.<sup>1</sup> <mark>Wet</mark> <span>#shed</span> © <a>plan</a> </p>',
      '<table><tr><th>a</th></tr><tr><td><a>saw</a>\n<a>b</a><sup>1</sup> <mark>&</mark></td></tr></table>',
      '<p><sup>1</sup> Spring.</p>',
    ],
  );
});
