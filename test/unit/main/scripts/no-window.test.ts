import assert from 'node:assert/strict';
import { test } from 'node:test';
import { diagnoseCrash } from '../../../../main/scripts/no-window.ts';

/** Electron 33's output in a user namespace that forbids nested namespaces. */
const CLOSED =
  "[32301:1221/053831.935706:FATAL:setuid_sandbox_host.cc(163)] The SUID sandbox helper binary was found, but is not configured correctly. Rather than run without sandboxing I'm aborting now. You need to make sure that /x/chrome-sandbox is owned by root and has mode 4755.\n";

test('disabled user namespaces are reported, with a command that fixes it', () => {
  const why = diagnoseCrash(CLOSED, '/home/ada/My Projects/electron/chrome-sandbox');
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
