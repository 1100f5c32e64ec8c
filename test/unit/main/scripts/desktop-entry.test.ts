import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { desktopEntry } from '../../../../main/scripts/deb-files.ts';

test('the desktop entry names the window class that Electron derives from desktopName', () => {
  const config = readFileSync(new URL('../../../../electron-builder.yml', import.meta.url), 'utf8');
  assert.match(config, /^extraMetadata: .*\bdesktopName: ringleaf\.desktop\b/m);
  assert.match(desktopEntry(), /^StartupWMClass=ringleaf$/m);
});
