import assert from 'node:assert/strict';
import { test } from 'node:test';
import { frontMatter, formatRelativeLink, Titles } from '../../../../../../main/exchange/imports/readers/notes.ts';
import { catalogueOf, resolveWrittenTarget } from '../../../../../../main/shared/links/resolve.ts';
import { scanNote } from '../../../../../../main/shared/links/scan.ts';

const TITLES = ['Plan', 'plan', 'Plan (2)', 'Plan', '', '..', 'a/b [c]', 'C# 100%', 'Re: x', 'a@b', 'www.x', 'Grüße'];

test('titles become distinct keys', () => {
  const titles = new Titles();
  assert.deepEqual(
    TITLES.slice(0, 7).map((title) => titles.claim('A', title, '.md')),
    ['Plan', 'plan (2)', 'Plan (2) (2)', 'Plan (3)', 'Untitled', 'Untitled (2)', 'a-b (c)'].map((one) => `A/${one}.md`),
  );
});

test('a link between imported notes resolves below a prefix', () => {
  const titles = new Titles();
  const keys = ['', 'A', 'A/B'].flatMap((folder) => TITLES.map((title) => titles.claim(folder, title, '.md')));
  const catalogue = catalogueOf([...keys, ...keys.map((key) => `in/${key}`)].map((key) => ({ bucket: 'b', key })));
  for (const from of ['x.md', 'A/x.md', 'C/D/x.md'])
    for (const to of keys) {
      const [link] = scanNote(formatRelativeLink(from, to, 'a ] b')).links;
      assert.equal(link && resolveWrittenTarget(link, { bucket: 'b', key: `in/${from}` }, catalogue)?.key, `in/${to}`);
    }
});

test('front matter quotes what YAML would misread', () => {
  assert.equal(frontMatter({ tags: [], source: '' }), '');
  assert.equal(
    frontMatter({ tags: ['work', 'a, b', 'no'], created: new Date(0) }),
    '---\ntags: [work, "a, b", "no"]\ncreated: 1970-01-01T00:00:00Z\n---\n',
  );
});
