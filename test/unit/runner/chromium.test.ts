import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import { DISABLED_FEATURES } from '../../provide/chromium.ts';

test('the tests disable every Chromium feature that Playwright disables', () => {
  const bundle = readFileSync(
    new URL('lib/coreBundle.js', import.meta.resolve('playwright-core/package.json')),
    'utf8',
  );
  const list = /\bdisabledFeatures = \[([^\]]+)\]/.exec(bundle)?.[1] ?? '';
  const features = [...list.matchAll(/^\s*"(\w+)"/gm)].map(([, name = '']) => name);
  assert.ok(features.length > 10);
  assert.deepEqual(
    features.filter((name) => !DISABLED_FEATURES.includes(name)),
    [],
  );
});
