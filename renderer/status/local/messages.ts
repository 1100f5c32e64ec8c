import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('localFiles', {
  here: 'Downloaded',
  kept: 'Kept offline',
  keptFolder: 'Kept offline',
  fetching: 'Downloading',
  partly: 'Incomplete',
  elsewhere: 'Online only',
  hereText: 'Downloaded to this device and available offline.',
  keptText: 'Kept on this device and updated automatically.',
  keptWithFolderText: 'Kept on this device with its folder.',
  fetchingText: 'Downloading to this device…',
  fetchingSizeText: 'Downloading { $done } of { $total }…',
  partlyText: '{ $done } of { $total } downloaded. The rest is on other devices.',
  elsewhereText: 'Stored on other devices. Available while they’re online.',
  diskFull: 'Not enough disk space to keep these files on this device.',
  offlineDevices: 'Downloads will resume when more devices are online.',
  keep: 'Keep on this device',
  stopKeeping: 'Stop keeping on this device',
  keptWithFolder: 'Kept with its folder',
  nowKept: 'Kept on this device. Files will download in the background.',
  noLongerKept: 'No longer kept on this device. Downloads stay until the space is needed.',
  keptByFolder: 'A parent folder is kept on this device. Change the setting on that folder.',
  everything: 'Keep everything on this device',
  everythingHint:
    'Best for a computer that’s always on. Downloads all files so they’re available when other devices are offline.',
  heading: 'Files kept on this device',
  explanation:
    'Files you add or open are cached on this device up to a limit, and other files fill any remaining space. Files you choose to keep are never removed.',
  storesAll: 'In a team of this size, this device already stores all large files.',
  usage: 'Kept: { $kept }. Cached: { $other }.',
  limit: 'Cache limit (GB)',
  saveLimit: 'Save limit',
  nothingKept: 'No kept files yet. Choose “Keep on this device” from a file or folder’s menu.',
  stop: 'Stop keeping',
  stopNamed: 'Stop keeping { $name }',
  waiting: `{ $count ->
  [one] Checking or downloading 1 item…
 *[other] Checking or downloading { $count } items…
}`,
});
