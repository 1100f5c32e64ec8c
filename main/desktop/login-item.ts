import { homedir } from 'node:os';
import { app } from 'electron';
import { autostartDir, HIDDEN_SWITCH, isAutostartOn, setAutostart } from './autostart.ts';
import { t } from './messages.ts';

/** The command that starts this installation of the app. */
function ownCommand(dataDirArgs: readonly string[]): readonly string[] {
  // An AppImage runs from a temporary mount, which will not exist at the next login.
  const program = process.env['APPIMAGE'] ?? process.execPath;
  return [program, ...entryArgs(dataDirArgs)];
}

/** Electron quotes the arguments itself. It also uses them to look up its entry. */
function entryArgs(dataDirArgs: readonly string[]): string[] {
  return [...(app.isPackaged ? [] : [app.getAppPath()]), ...dataDirArgs, HIDDEN_SWITCH];
}

/** @param dataDirArgs Arguments that select a non-default data folder. */
export function startsAtLogin(dataDirArgs: readonly string[]): boolean {
  if (process.platform === 'linux') return isAutostartOn(autostartDir(process.env, homedir()));
  const { openAtLogin } = app.getLoginItemSettings({ args: entryArgs(dataDirArgs) });
  if (process.platform !== 'win32' || !openAtLogin) return openAtLogin;
  // Task Manager can disable the entry. Electron finds a path with spaces only in quotes (electron/electron#53911).
  return app.getLoginItemSettings({ path: `"${process.execPath}"` }).executableWillLaunchAtLogin;
}

/** Replaces `--hidden` on macOS, which passes no arguments to login items. Call this after the app is ready. */
export function wasOpenedAtLogin(): boolean {
  return process.platform === 'darwin' && app.getLoginItemSettings().wasOpenedAtLogin;
}

/** @throws if the system refuses, or on macOS if the data folder is not the default. */
export function setStartsAtLogin(on: boolean, dataDirArgs: readonly string[]): void {
  if (process.platform === 'linux')
    return setAutostart(autostartDir(process.env, homedir()), on ? ownCommand(dataDirArgs) : null);
  // macOS passes no arguments to login items, so the app would open the default folder.
  if (process.platform === 'darwin' && on && dataDirArgs.length > 0) throw new Error(t('loginNeedsDefaultFolder'));
  app.setLoginItemSettings({ openAtLogin: on, args: entryArgs(dataDirArgs) });
}
