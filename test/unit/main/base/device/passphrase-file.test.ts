import assert from 'node:assert/strict';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { takePassphrase } from '../../../../../main/base/device/passphrase.ts';

test('a passphrase file is always decoded as UTF-8, because existing keys are derived from that text', (t) => {
  const dir = mkdtempSync(join(tmpdir(), 'ringleaf-passphrase-'));
  t.after(() => rmSync(dir, { recursive: true }));
  const file = join(dir, 'secret');
  for (const [bytes, passphrase] of [
    [Buffer.from('\uFEFFTür\r\n'), 'Tür'],
    [Buffer.from('Tür\r\n', 'latin1'), 'T\uFFFDr'],
    [Buffer.from('\uFEFFab', 'utf16le'), '\uFFFD\uFFFDa\0b\0'],
  ] as const) {
    writeFileSync(file, bytes);
    assert.equal(takePassphrase({ RINGLEAF_PASSPHRASE_FILE: file }), passphrase);
  }
});
