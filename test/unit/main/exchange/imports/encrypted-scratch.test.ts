// @tier ci, portable
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { test } from 'node:test';
import { gzipSync } from 'node:zlib';
import { VALUE_BYTES_MAX } from '../../../../../p2p/bounds.ts';
import { TEST_KEY } from '../../../../contract/store-formats.ts';
import { findPlainText } from '../../../../plain-text.ts';
import { tarOf, zipOf } from './archives.ts';
import { folderWith } from './folders.ts';
import { at, setUp } from './set-up.ts';

const NAME = 'Salaries of the board.txt';
const [OLD, NEW] = ['The earlier salaries', 'The salaries of this year'];
const LARGE = NEW + randomBytes(VALUE_BYTES_MAX / 2).toString('hex');

for (const [upload, bytesOf] of Object.entries({
  [NAME]: () => Promise.resolve(Buffer.from(LARGE)),
  'all.zip': () => Promise.resolve(zipOf([{ name: NAME, content: LARGE }])),
  'all.tgz': async () => gzipSync(await tarOf({ [NAME]: LARGE })),
}))
  test(`an encrypted data folder hides the upload, plan and journal of ${upload}`, async (t) => {
    const { office, imports, texts } = await setUp(t, TEST_KEY);
    const leaks = () => findPlainText(office.dataDir, [NAME, OLD, NEW]);
    await office.benWrites(OLD, at(NAME));
    const bytes = await bytesOf();
    const job = imports.create({ bucket: 'b' });
    for (const piece of [bytes.subarray(0, 70_000), bytes.subarray(70_000)]) await job.upload(upload, [piece]);
    job.preview({ onConflict: 'overwrite' });
    assert.deepEqual([(await job.ended()).state, leaks()], ['preview', []]);
    job.run();
    assert.deepEqual([(await job.ended()).state, leaks()], ['done', []]);
    assert.ok((await texts(NAME))[0]?.includes(LARGE));
    await job.undo();
    await job.ended();
    assert.deepEqual(await texts(NAME), [OLD]);
  });

test('an import into an encrypted data folder reads the plain files of the user', async (t) => {
  const { start, texts } = await setUp(t, TEST_KEY);
  await start(join(folderWith(t, { [NAME]: LARGE }), NAME)).ended();
  assert.ok((await texts(NAME))[0] === LARGE);
});
