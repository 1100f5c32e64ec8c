/** The window shows the pages of `docs/guide`. */
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { piecesOf, type Piece } from '../../../../renderer/content/notes/pieces.ts';
import { CONTENTS, pagesByName, resolveGuideLink, splitTitle } from '../../../../renderer/app/help/guide-pages.ts';

const FOLDER = join(import.meta.dirname, '../../../../docs/guide');
const pages = pagesByName(
  Object.fromEntries(
    readdirSync(FOLDER).map((file) => [`../../../docs/guide/${file}`, readFileSync(join(FOLDER, file), 'utf8')]),
  ),
);

function linksIn(parts: readonly (Piece | string)[]): readonly string[] {
  return parts.flatMap((part) =>
    typeof part === 'string'
      ? []
      : [...(part.tag === 'a' && part.target !== undefined ? [part.target.target] : []), ...linksIn(part.in)],
  );
}

test('the contents of the guide lead to each of its pages', () => {
  const led = linksIn(piecesOf(splitTitle(pages.get(CONTENTS) ?? '').body)).map(
    (target) => resolveGuideLink(target, CONTENTS)?.page,
  );
  assert.deepEqual([...new Set(led)].sort(), [...pages.keys()].filter((name) => name !== CONTENTS).sort());
});

test('a page of the guide has a title, and text without pictures', () => {
  for (const [name, text] of pages) {
    const { title, body } = splitTitle(text);
    assert.match(title, /^[A-Z][^#]+$/, name);
    assert.doesNotMatch(body.replaceAll(/`[^`]*`/g, ''), /!\[/, name);
  }
});

test('a link leads to a page and a heading of the guide, or out of it', () => {
  assert.deepEqual(resolveGuideLink('joining.md#invite', 'people'), { page: 'joining', anchor: 'invite' });
  assert.deepEqual(resolveGuideLink('#phones', 'people'), { page: 'people', anchor: 'phones' });
  assert.equal(resolveGuideLink('../limits.md', 'people'), null);
  assert.equal(resolveGuideLink('https://example.org/joining.md', 'people'), null);
});
