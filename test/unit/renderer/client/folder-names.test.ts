import assert from 'node:assert/strict';
import { test, type TestContext } from 'node:test';
import { errorText } from '../../../../renderer/client/error-text.ts';
import {
  asLinked,
  bucketOfTyped,
  folderName,
  folderNamesOf,
  provideFolderNames,
} from '../../../../renderer/client/folder-names.ts';
import { t as mirrorText } from '../../../../main/shared/messages/mirror.ts';

const TITLES = { a: 'Jobs', b: 'Jobs', c: 'Tools', d: 'In/Out', 'Stock~2': 'Stock' };
const ALL = [...Object.keys(TITLES), 'Stock'];

function provide(t: TestContext): void {
  const titles = Object.entries(TITLES).map(([bucket, title]) => ({ bucket, title, formerTitles: [] }));
  provideFolderNames(() => folderNamesOf(titles, Object.keys(TITLES), ALL));
  t.after(() => provideFolderNames(() => folderNamesOf([], [], [])));
}

test('folders with one title can be told apart, and typed', async (t) => {
  provide(t);
  assert.deepEqual(ALL.map(folderName), ['Jobs (a)', 'Jobs (b)', 'Tools', 'In/Out', 'Stock', 'Stock (earlier)']);
  const find = async () => ({ existing: ['a', 'b'], bucket: 'a', isBucketName: false });
  assert.equal(await bucketOfTyped('Jobs (b)', find), 'b');
  await assert.rejects(bucketOfTyped('Jobs', find), /Jobs \(a\), Jobs \(b\)/);
});

test('a new link uses a title only if it leads nowhere else', (t) => {
  provide(t);
  assert.deepEqual(
    ALL.map((bucket) => asLinked({ bucket, key: 'k' }, 'desk').bucket),
    ['a', 'b', 'Tools', 'd', 'Stock~2', 'Stock'],
  );
  assert.equal(asLinked({ bucket: 'c', key: 'k' }, 'c').bucket, 'c');
});

test('an error of the member names a folder by its title', (t) => {
  provide(t);
  assert.match(
    errorText({ code: 'NOT_FOUND', message: '', phrase: mirrorText.phrase('none', { bucket: 'c' }) }),
    /Tools/,
  );
});
