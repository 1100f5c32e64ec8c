/** Help's pages as the build collects them and the window parses them. */
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { helpFiles, helpPages } from '../../../../main/scripts/help-files.ts';
import {
  anchorsOf,
  CONTENTS,
  OUTLINES_FILE,
  resolveHelpLink,
  type HelpOutline,
} from '../../../../main/shared/help-pages.ts';
import { piecesOf, type Piece } from '../../../../renderer/content/notes/pieces.ts';
import { ROOT } from '../../house/documents.ts';

const flatten = (part: Piece | string): Piece[] =>
  typeof part === 'string' ? [] : [part, ...part.in.flatMap(flatten)];
const textOf = (part: Piece | string): string => (typeof part === 'string' ? part : part.in.map(textOf).join(''));

const pages = new Map(
  [...helpPages(ROOT)].map(([path, { title, body }]) => {
    const pieces = piecesOf(body).flatMap(flatten);
    const headings = [title, ...pieces.filter(({ tag }) => /^h\d$/.test(tag)).map(textOf)];
    return [path, { pieces, headings, links: pieces.flatMap(({ target }) => target?.target ?? []) }];
  }),
);

test('the contents of the guide lead to each of its pages', () => {
  const led = pages.get(CONTENTS)!.links.map((target) => resolveHelpLink(target, CONTENTS)?.page);
  const files = readdirSync(join(ROOT, 'docs/guide')).map((file) => `docs/guide/${file}`);
  assert.deepEqual(new Set([CONTENTS, ...led]), new Set(files));
});

test('every link in Help leads to a bundled page and its heading, or to the web', () => {
  const links = [...pages].flatMap(([from, page]) => page.links.map((target) => ({ from, target })));
  assert.ok(links.length > 1_000);
  const dead = links.filter(({ from, target }) => {
    const to = resolveHelpLink(target, from);
    if (to === null) return !target.startsWith('https://');
    const page = pages.get(to.page);
    return page === undefined || (to.anchor !== undefined && !anchorsOf(page.headings).includes(to.anchor));
  });
  assert.deepEqual(dead, []);
});

test('a page has a title, and neither pictures nor comments', () => {
  for (const [path, { headings, pieces }] of pages) {
    assert.match(headings[0]!, /^\w[^#`]+$/, path);
    assert.deepEqual(
      pieces.filter((piece) => piece.tag === 'img' || (piece.tag === 'pre' && textOf(piece).startsWith('<!--'))),
      [],
      path,
    );
  }
});

test('a file that users are sent to is shown as code, and a cited source file is not bundled', () => {
  assert.deepEqual(
    pages.get('monitoring/alerts.yml')?.pieces.map(({ tag }) => tag),
    ['pre'],
  );
  assert.ok(pages.has('docs/limits.md') && !pages.has('p2p/bounds.ts'));
});

test('each page has a file of its own, and the palette has the headings that the window shows', () => {
  const files = helpFiles(ROOT);
  assert.equal(new Set([...files.keys()].map((name) => name.toLowerCase())).size, pages.size + 1);
  const outlines = JSON.parse(files.get(OUTLINES_FILE)!) as readonly HelpOutline[];
  assert.ok(outlines.length > 70);
  for (const { page, headings } of outlines) assert.deepEqual(headings, pages.get(page)?.headings);
});

test('a repeated heading gets a numbered anchor', () => {
  assert.deepEqual(anchorsOf(['Keys', 'What’s new?', 'Keys']), ['keys', 'whats-new', 'keys-1']);
});
