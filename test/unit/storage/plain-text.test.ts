/** The search that the tests of encryption rely on. */
import assert from 'node:assert/strict';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { createLevel } from '../../../storage/level/level.ts';
import { findPlainText } from '../../plain-text.ts';
import { storeDir } from './parts/part-samples.ts';

const WORD = 'quincequincequince';

test('a marker is found in a name, and in every encoding at every alignment', (t) => {
  const dir = storeDir(t);
  mkdirSync(join(dir, WORD), { recursive: true });
  const files = ['', '-', '--'].flatMap((before) => {
    const text = `${before}${WORD}.`;
    const encoded = (['hex', 'base64', 'base64url'] as const).map((encoding) => Buffer.from(text).toString(encoding));
    return [text, Buffer.from(text, 'utf16le'), Buffer.from(text, 'utf16le').swap16(), gzipSync(text), ...encoded];
  });
  for (const [index, bytes] of [...files, 'other'].entries()) writeFileSync(join(dir, WORD, String(index)), bytes);
  assert.deepEqual(
    new Set(findPlainText(dir, [WORD]).map(({ path }) => path)),
    new Set([WORD, ...files.map((_, index) => `${WORD}/${index}`)]),
  );
});

test('a marker is found in a compressed table', async (t) => {
  const dir = storeDir(t);
  const level = createLevel(dir);
  await level.put(Buffer.from('key'), Buffer.from(WORD.repeat(50)));
  await level.compactRange(Buffer.of(0), Buffer.of(0xff));
  await level.close();
  assert.deepEqual(
    findPlainText(dir, [WORD]).map(({ path }) => readFileSync(join(dir, path)).includes(WORD)),
    [false],
  );
});
