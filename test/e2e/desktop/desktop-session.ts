/** A Linux desktop around the app: a panel on a private session bus, a default text editor, and the X clipboard. */
import { execFile, spawn } from 'node:child_process';
import { mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { assertDeclared } from '../../provide/need.ts';
import { checkDesktopSession } from '../../provide/session.ts';
import { soon } from '../harness/polling.ts';
import { startPrivateBus } from './private-bus.ts';

/**
 * Appends each line of the pipe `keys` to its file, and saves by a rename, as most editors do. It exits when the pipe
 * is closed.
 */
const EDITOR = `#!/bin/sh
while read -r line; do
  { cat "$1"; echo "$line"; } > "$1.tmp" && mv "$1.tmp" "$1"
done < "$(dirname "$0")/keys"
`;

export interface DesktopSession {
  /** The environment of a program in this session. */
  readonly env: Readonly<Record<string, string>>;
  /** The pipe from which the editor of text and CSV reads. No other type of file has a program. */
  readonly editorKeys: string;
  /** The values that `fake-panel.py` has reported, oldest first. */
  readonly reported: (kind: 'notify' | 'tooltip' | 'reveal') => readonly unknown[];
  readonly clickNotification: (id: number) => void;
  readonly stop: () => Promise<void>;
}

export async function startDesktopSession(home: string): Promise<DesktopSession> {
  assertDeclared('session');
  checkDesktopSession();
  const editor = join(home, 'editor');
  const editorKeys = join(home, 'keys');
  await mkdir(join(home, 'applications'), { recursive: true });
  await writeFile(editor, EDITOR, { mode: 0o755 });
  await promisify(execFile)('mkfifo', [editorKeys]);
  await writeFile(
    join(home, 'applications/editor.desktop'),
    `[Desktop Entry]\nType=Application\nName=Editor\nExec=${editor} %f\n`,
  );
  await writeFile(
    join(home, 'mimeapps.list'),
    '[Default Applications]\ntext/plain=editor.desktop\ntext/csv=editor.desktop\n',
  );
  // `xdg-open` prefers this database to `file` if Perl's `mimetype` is installed.
  await mkdir(join(home, 'mime'));
  await writeFile(join(home, 'mime/globs'), 'text/csv:*.csv\n');
  const bus = await startPrivateBus(home, 'fake-panel.py');
  return {
    env: {
      DBUS_SESSION_BUS_ADDRESS: bus.address,
      XDG_CONFIG_HOME: home,
      XDG_DATA_HOME: home,
      // These keep `xdg-open` from the programs of the machine that runs the tests.
      XDG_CURRENT_DESKTOP: 'X-Generic',
      XDG_CONFIG_DIRS: home,
      XDG_DATA_DIRS: home,
      MAILCAPS: '/dev/null',
      BROWSER: 'false',
    },
    editorKeys,
    reported: (kind) =>
      bus.events.filter((line) => line.startsWith(`${kind} `)).map((line) => JSON.parse(line.slice(kind.length))),
    clickNotification: (id) => bus.send(String(id)),
    stop: bus.stop,
  };
}

/** Copies as another program does. That program exits when it loses the clipboard or the display. */
export async function writeClipboard(display: string, type: string, content: Buffer | string): Promise<void> {
  const args = ['-display', display, '-selection', 'clipboard', '-target', type, '-quiet'];
  spawn('xclip', args, { stdio: ['pipe', 'ignore', 'ignore'] }).stdin.end(content);
  await soon(async () => {
    if (!(await readClipboard(display, type)).equals(Buffer.from(content))) throw new Error('xclip has not copied');
  });
}

export async function readClipboard(display: string, type: string): Promise<Buffer> {
  const args = ['-display', display, '-selection', 'clipboard', '-target', type, '-out'];
  return (await promisify(execFile)('xclip', args, { encoding: 'buffer' })).stdout;
}
