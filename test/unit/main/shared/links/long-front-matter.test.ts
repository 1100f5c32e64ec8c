import assert from 'node:assert/strict';
import { test } from 'node:test';
import { summarizeValue } from '../../../../../main/data/records/summaries.ts';
import { scanNote } from '../../../../../main/shared/links/scan.ts';

for (const lines of [112, 3_000])
  test(`front matter of ${lines} lines keeps its tags, and is no part of the summary`, () => {
    const fields = Array.from({ length: lines - 1 }, (_, at) => `field${at}: value\n`).join('');
    const note = `---\n${fields}tags: [oak]\n---\nText`;
    for (const text of [note, note.replaceAll('\n', '\r\n')]) {
      assert.deepEqual(scanNote(text).tags, ['oak']);
      assert.equal(summarizeValue('a.md', Buffer.from(text), 'text/markdown').line, 'Text');
    }
  });
