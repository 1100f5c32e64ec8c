// @tier ci
/**
 * Tests `npm start` on a system where Electron's sandbox is unavailable, using a script that crashes as Electron does
 * there.
 */
import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { test } from 'node:test';
import { PROJECT_ROOT } from '../../../main/scripts/build.ts';
import { TIMEOUT } from '../../patience.ts';

const ELECTRON = `#!/bin/sh
echo "FATAL:setuid_sandbox_host.cc(163)] The SUID sandbox helper binary was found, but is not configured correctly." >&2
kill -TRAP $$
`;

test('if Electron cannot start, the launcher explains and offers the browser', TIMEOUT, async () => {
  const dir = mkdtempSync(join(tmpdir(), 'ringleaf-no-window-'));
  writeFileSync(join(dir, 'electron'), ELECTRON, { mode: 0o755 });
  writeFileSync(join(dir, 'xdg-open'), '#!/bin/sh\nexit 3\n', { mode: 0o755 });
  const env = {
    ...process.env,
    DISPLAY: ':0',
    ELECTRON_OVERRIDE_DIST_PATH: dir,
    PATH: `${dir}${delimiter}${process.env['PATH'] ?? ''}`,
  };
  const args = ['--data-dir', join(dir, 'data'), '--no-mdns', '--no-dht', '--listen', '/ip4/127.0.0.1/tcp/0'];
  const child = spawn(process.execPath, [join(PROJECT_ROOT, 'main/scripts/start.ts'), ...args], {
    env,
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  const exited = once(child, 'exit');
  try {
    let said = '';
    for await (const chunk of child.stderr) {
      said += String(chunk);
      if (/go to http:\/\/127\.0\.0\.1:\d+\/\?token=TOKEN with the token in .*http-token\n/.test(said)) break;
    }
    assert.match(
      said,
      /instead of a window: Electron's sandbox needs user namespaces, which are disabled.*run: sudo chown root:root '.*chrome-sandbox'/,
    );
    assert.match(said, /no browser could be opened; go to http.*token=TOKEN with/);
  } finally {
    // The launcher forwards SIGTERM to the member; SIGKILL would orphan the member.
    child.kill('SIGTERM');
    assert.deepEqual(await exited, [0, null]);
    rmSync(dir, { recursive: true, force: true });
  }
});

test('if the system refuses to run Electron, the launcher explains and offers the browser', TIMEOUT, (t) => {
  const dir = mkdtempSync(join(tmpdir(), 'ringleaf-no-window-'));
  t.after(() => rmSync(dir, { recursive: true, force: true }));
  writeFileSync(join(dir, 'electron'), '', { mode: 0o644 });
  // The unknown option ends the browser's member before it starts.
  const { stderr } = spawnSync(process.execPath, [join(PROJECT_ROOT, 'main/scripts/start.ts'), '--unknown'], {
    env: { ...process.env, DISPLAY: ':0', ELECTRON_OVERRIDE_DIST_PATH: dir },
    encoding: 'utf8',
  });
  assert.match(stderr, /instead of a window: the system refused to run Electron \(.*EACCES\)[^]*--unknown/);
});
