import assert from 'node:assert/strict';
import { test } from 'node:test';
import { notComparedText, failedLineText, exportGapsText } from '../../../../renderer/client/offline-text.ts';

const nameOf = (member: string): string => ({ a: 'Attic', b: 'Barn' })[member] ?? 'a device';

test('a backup names the devices whose work it may lack', () => {
  assert.equal(exportGapsText({}, nameOf), '');
  assert.equal(
    exportGapsText({ maybeStale: true, away: ['a', 'b'] }, nameOf),
    'Attic and Barn aren’t connected, so their recent changes may be missing.',
  );
  assert.equal(
    exportGapsText({ maybeStale: true, withoutContents: 2 }, nameOf),
    'Recent changes from offline devices may be missing. 2 files were exported without their contents.',
  );
  assert.equal(exportGapsText({ withoutContents: 1 }, nameOf), '1 file was exported without its contents.');
});

test('an import names the devices that it was not compared with', () => {
  assert.equal(notComparedText(undefined, nameOf), '');
  assert.match(
    notComparedText(['a'], nameOf),
    /^Attic is not connected\. Unsynced changes will be kept and may cause conflicts/,
  );
});

test('a failed import line names the offline devices that hold it', () => {
  const refused = { code: 'QUORUM_UNREACHABLE', message: '1 answers were needed, 0 came.' } as const;
  assert.equal(
    failedLineText({ ...refused, silent: ['a', 'b'] }, nameOf),
    'This item is stored on Attic and Barn. Import the file again when one of them is online.',
  );
  assert.equal(failedLineText(refused, nameOf), refused.message);
});
