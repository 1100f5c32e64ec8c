import assert from 'node:assert/strict';
import { test } from 'node:test';
import { testPackages } from '../../provide/apt.ts';

test('the tests request Chromium from Debian, but not from Ubuntu or its derivatives', () => {
  const debian = testPackages('NAME="Debian GNU/Linux"\nID=debian\n');
  assert.ok(debian.includes('chromium-headless-shell'));
  for (const release of ['NAME="Ubuntu"\nID=ubuntu\nID_LIKE=debian\n', 'ID=pop\nID_LIKE="ubuntu debian"\n'])
    assert.deepEqual(
      testPackages(release),
      debian.filter((name) => !name.startsWith('chromium')),
    );
});
