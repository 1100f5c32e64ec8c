import { homedir } from 'node:os';
import { app } from 'electron';
import { autostartDir, HIDDEN_SWITCH, isAutostartOn, setAutostart, windowsArgument } from './autostart.ts';
import { t } from './messages.ts';

/** The command that starts this very app again, as it was installed. */
function ownCommand(dataDirArgs: readonly string[]): readonly string[] {
  // An AppImage runs from a folder that is gone at the next login.
  const program = process.env['APPIMAGE'] ?? process.execPath;
  return [program, ...(app.isPackaged ? [] : [app.getAppPath()]), ...dataDirArgs, HIDDEN_SWITCH];
}

/** Electron joins them by blanks, as they are; it finds its entry again by the same ones. */
function entryArgs(dataDirArgs: readonly string[]): string[] {
  return [...dataDirArgs, HIDDEN_SWITCH].map(windowsArgument);
}

/** @param dataDirArgs Names the data folder when it is not the usual one. */
export function startsAtLogin(dataDirArgs: readonly string[]): boolean {
  if (process.platform === 'linux') return isAutostartOn(autostartDir(process.env, homedir()));
  return app.getLoginItemSettings({ args: entryArgs(dataDirArgs) }).openAtLogin;
}

/** @throws when the system refuses, and on macOS for another data folder than the usual one. */
export function setStartsAtLogin(on: boolean, dataDirArgs: readonly string[]): void {
  if (process.platform === 'linux')
    return setAutostart(autostartDir(process.env, homedir()), on ? ownCommand(dataDirArgs) : null);
  // macOS starts an app without arguments: it would open the usual folder.
  if (process.platform === 'darwin' && on && dataDirArgs.length > 0) throw new Error(t('loginNeedsDefaultFolder'));
  app.setLoginItemSettings({ openAtLogin: on, args: entryArgs(dataDirArgs) });
}
