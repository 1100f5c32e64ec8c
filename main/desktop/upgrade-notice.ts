/** A package manager on Linux replaces the app's files while the old version keeps running. */
import { statSync, watch } from 'node:fs';
import { dirname } from 'node:path';
import { app, dialog } from 'electron';
import { t } from './messages.ts';

/** An upgrade counts as complete once the app's folder has not changed for this long. */
const SETTLE_MS = 2_000;

/** Offers a restart after each upgrade. dpkg renames a new file over the executable, which changes its inode. */
export function offerRestartAfterUpgrade(restart: () => void, onError: (error: unknown) => void): void {
  if (process.platform !== 'linux' || !app.isPackaged) return;
  let known = executableInode();
  let isAsking = false;
  const check = async (): Promise<void> => {
    const inode = executableInode();
    if (isAsking || inode === undefined || inode === known) return;
    known = inode;
    isAsking = true;
    if (await confirmRestart()) restart();
    isAsking = false;
  };
  const timer = setTimeout(() => void check().catch(onError), SETTLE_MS).unref();
  try {
    watch(dirname(process.execPath), { persistent: false }, () => timer.refresh()).on('error', onError);
  } catch (error) {
    onError(error);
  }
}

function executableInode(): number | undefined {
  return statSync(process.execPath, { throwIfNoEntry: false })?.ino;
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
