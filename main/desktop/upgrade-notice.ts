/** A package manager on Linux replaces the app's files while the old version keeps running. */
import { watchFile } from 'node:fs';
import { app, dialog } from 'electron';
import { t } from './messages.ts';

/** Offers a restart after each upgrade. dpkg renames a new file over the executable, which changes its inode. */
export function offerRestartAfterUpgrade(restart: () => void): void {
  if (process.platform !== 'linux' || !app.isPackaged) return;
  let isAsking = false;
  watchFile(process.execPath, { persistent: false }, (now, before) => {
    if (isAsking || !now.isFile() || now.ino === before.ino) return;
    isAsking = true;
    void confirmRestart().then((isConfirmed) => {
      isAsking = false;
      if (isConfirmed) restart();
    });
  });
}

async function confirmRestart(): Promise<boolean> {
  const { response } = await dialog.showMessageBox({
    type: 'info',
    message: t('upgraded'),
    detail: t('upgradedDetail'),
    buttons: [t('restartNow'), t('later')],
    // The dialog can appear while the user is typing.
    defaultId: 1,
    cancelId: 1,
  });
  return response === 0;
}
