import assert from 'node:assert/strict';
import { test } from 'node:test';
import { readText } from '../../../../../main/base/formats/charset.ts';
import { summarizeValue } from '../../../../../main/data/records/summaries.ts';
import { scanNote } from '../../../../../main/shared/links/scan.ts';

const NOTE = '---\ntags: [work]\n---\n# Größe\n\nSee [[Tools]].\n';

test('a note has the same summary, tags and links however it was saved', () => {
  for (const lineEnd of ['\n', '\r\n', '\r'])
    for (const encoding of ['utf8', 'utf16le'] as const) {
      const bytes = Buffer.from(`\uFEFF${NOTE.replaceAll('\n', lineEnd)}`, encoding);
      const { tags, links } = scanNote(readText(bytes, 'text/markdown')?.value ?? '');
      const { line } = summarizeValue('a.md', bytes, 'text/markdown');
      assert.deepEqual([line, tags, links.map(({ target }) => target)], ['Größe', ['work'], ['Tools']]);
    }
});
