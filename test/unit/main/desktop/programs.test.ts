import assert from 'node:assert/strict';
import { join } from 'node:path';
import { test } from 'node:test';
import { isWorkingCopy, openWithProgram } from '../../../../main/desktop/programs.ts';

test('the page can hand only a working copy to the system', () => {
  const isAllowed = (path: string): boolean => isWorkingCopy(join('/data', path), '/data');
  assert.ok(isAllowed('editing/0a1b/Plan.odt'));
  for (const path of ['names.json', 'editing/0a1b.json', 'editing/0a1b/../../a.txt', 'editing/0a1b/deeper/a.txt'])
    assert.equal(isAllowed(path), false, path);
});

test('drawings are opened; programs, scripts and unknown types are only revealed', async () => {
  const drawings = ['Plan.DWG', 'Plan.dxf', 'Logo.psd', 'Bracket.step', 'Network.vsdx'];
  const others = ['Plan.dwg.exe', 'acad.lsp', 'Resize.jsx', 'Budget.xlsm', 'Page.html', 'Plan.unknown', 'dwg'];
  const opened: string[] = [];
  const revealed: string[] = [];
  const open = (path: string): Promise<string> => {
    opened.push(path);
    return Promise.resolve('');
  };
  for (const name of [...drawings, ...others])
    await openWithProgram(name, { open, showInFolder: (path) => void revealed.push(path) });
  assert.deepEqual([opened, revealed], [drawings, others]);
});
