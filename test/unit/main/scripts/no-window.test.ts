import assert from 'node:assert/strict';
import { test } from 'node:test';
import { diagnoseCrash, isCrash } from '../../../../main/scripts/no-window.ts';

/** Electron 33's output in a user namespace that forbids nested namespaces. */
const CLOSED =
  "[32301:1221/053831.935706:FATAL:setuid_sandbox_host.cc(163)] The SUID sandbox helper binary was found, but is not configured correctly. Rather than run without sandboxing I'm aborting now. You need to make sure that /x/chrome-sandbox is owned by root and has mode 4755.\n";

test('disabled user namespaces are reported, with a command that fixes it', () => {
  const why = diagnoseCrash(CLOSED, '/home/ada/My Projects/electron');
  assert.match(why, /user namespaces/);
  assert.ok(
    why.endsWith(
      "sudo chown root:root '/home/ada/My Projects/electron/chrome-sandbox' && sudo chmod 4755 '/home/ada/My Projects/electron/chrome-sandbox'",
    ),
  );
  assert.match(
    diagnoseCrash(
      '[1:1:FATAL:zygote_host_impl_linux.cc(128)] No usable sandbox! If you are running on Ubuntu 23.10+',
      '/s',
    ),
    /user namespaces/,
  );
});

test('a missing library is reported by name', () => {
  assert.match(
    diagnoseCrash(
      '/x/electron: error while loading shared libraries: libnss3.so: cannot open shared object file: No such file or directory\n',
      '/s',
    ),
    /the library libnss3\.so\. /,
  );
  assert.match(diagnoseCrash('', '/s'), /^Electron failed to start/);
});

test('a folder that the sandbox of Windows cannot read is reported, with a command that fixes it', () => {
  const folder = 'C:\\Users\\Ada Lovelace\\electron';
  const output = `[1:0110/020000.000:FATAL:install_dir_access.cc:50] Sandboxed processes cannot read ${folder}: …`;
  assert.ok(diagnoseCrash(output, folder).endsWith(`icacls "${folder}" /grant "*S-1-15-2-1:(OI)(CI)(RX)"`));
});

test('a crash is recognized on every system, and an exit or an interruption is none', () => {
  const windows = {
    breakpoint: 0x8000_0003,
    accessViolation: 0xc000_0005,
    noDll: 0xc000_0135,
    noCrashpad: 0xffff_7003,
  };
  for (const code of [127, ...Object.values(windows)]) assert.ok(isCrash({ code, signal: null }), String(code));
  for (const signal of ['SIGTRAP', 'SIGBUS'] as const) assert.ok(isCrash({ code: null, signal }), signal);
  const stopped = { ctrlC: 0xc000_013a, stopProcess: 0xffff_ffff };
  for (const code of [0, 1, 5, ...Object.values(stopped)]) assert.ok(!isCrash({ code, signal: null }), String(code));
  for (const signal of ['SIGINT', 'SIGTERM'] as const) assert.ok(!isCrash({ code: null, signal }), signal);
});
