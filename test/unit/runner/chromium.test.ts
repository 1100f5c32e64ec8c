import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import {
  DISABLED_FEATURES,
  fasterPackages,
  installLocations,
  missingBrowser,
  NO_PREPAINT,
} from '../../provide/chromium.ts';

const PLAYWRIGHT = readFileSync(
  new URL('lib/coreBundle.js', import.meta.resolve('playwright-core/package.json')),
  'utf8',
);

test('the tests disable every Chromium feature that Playwright disables', () => {
  const list = /\bdisabledFeatures = \[([^\]]+)\]/.exec(PLAYWRIGHT)?.[1] ?? '';
  const features = [...list.matchAll(/^\s*"(\w+)"/gm)].map(([, name = '']) => name);
  assert.ok(features.length > 10);
  assert.deepEqual(
    features.filter((name) => !DISABLED_FEATURES.includes(name)),
    [],
  );
});

test('the tests enable every Chromium feature that Playwright enables', () => {
  const list = /\benabledFeatures = \(\) => \[([^\]]+)\]/.exec(PLAYWRIGHT)?.[1] ?? '';
  const features = [...list.matchAll(/"(\w+)"/g)].map(([, name = '']) => name);
  assert.ok(features.length > 0);
  assert.deepEqual(
    features.filter((name) => !NO_PREPAINT.split(/[=,]/).includes(name)),
    [],
  );
});

test('Chromium is requested from Debian, but not from Ubuntu or other systems', () => {
  assert.ok(missingBrowser('NAME="Debian GNU/Linux"\nID=debian\n').packages.includes('chromium-headless-shell'));
  for (const release of ['ID=ubuntu\nID_LIKE=debian\n', 'ID=pop\nID_LIKE="ubuntu debian"\n', 'ID=fedora\n', ''])
    assert.deepEqual(missingBrowser(release).packages, []);
});

test("the headless shell is recommended only beside Debian's Chromium", () => {
  assert.deepEqual(fasterPackages('/usr/bin/chromium', 'ID=debian\n'), ['chromium-headless-shell']);
  assert.deepEqual(fasterPackages('/usr/bin/chromium', 'ID=fedora\n'), []);
  for (const path of ['/usr/bin/chromium-headless-shell', '/usr/bin/google-chrome'])
    assert.deepEqual(fasterPackages(path, 'ID=debian\n'), []);
});

test('browsers are sought where their installers put them', () => {
  const windows = installLocations('win32', {
    LOCALAPPDATA: 'C:\\Users\\a\\AppData\\Local',
    'PROGRAMFILES(X86)': 'C:\\Program Files (x86)',
  });
  assert.ok(windows.includes('C:\\Users\\a\\AppData\\Local\\Google\\Chrome\\Application\\chrome.exe'));
  assert.ok(windows.includes('C:\\Program Files (x86)\\Microsoft\\Edge\\Application\\msedge.exe'));
  const mac = installLocations('darwin', { HOME: '/Users/a' });
  assert.ok(mac.includes('/Applications/Google Chrome.app/Contents/MacOS/Google Chrome'));
  assert.ok(mac.includes('/Users/a/Applications/Microsoft Edge.app/Contents/MacOS/Microsoft Edge'));
});
