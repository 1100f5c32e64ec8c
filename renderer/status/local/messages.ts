import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('localFiles', {
  here: 'Here',
  kept: 'Kept here',
  keptFolder: 'Kept',
  fetching: 'Fetching',
  partly: 'Partly here',
  elsewhere: 'Elsewhere',
  hereText: 'On this device. It opens without the others.',
  keptText: 'Kept on this device, with every new version.',
  keptWithFolderText: 'Kept on this device with its folder.',
  fetchingText: 'Being fetched to this device.',
  fetchingSizeText: 'Being fetched to this device: { $done } of { $total }.',
  partlyText: 'Partly on this device: { $done } of { $total }. The rest needs other devices.',
  elsewhereText: 'On other devices. It opens while they are online.',
  diskFull: 'The disk of this device is too full for the files that it keeps.',
  offlineDevices: 'Fetching continues when more devices are online.',
  keep: 'Keep on this device',
  stopKeeping: 'Stop keeping on this device',
  keptWithFolder: 'Kept with its folder',
  nowKept: 'Kept on this device. Missing files are fetched in the background.',
  noLongerKept: 'No longer kept. Copies stay until the space is needed.',
  keptByFolder: 'A folder above it is kept. Stop keeping that folder instead.',
  everything: 'Keep everything on this device',
  everythingHint:
    'For a computer that stays on. It fetches all files, and serves them while the other devices are off.',
  heading: 'Files kept on this device',
  explanation:
    'Files that you add or open stay on this device up to a limit, and other files fill what is left of it. Kept files always stay.',
  storesAll: 'In a team of this size, this device stores the contents of all large files anyway.',
  usage: 'Kept: { $kept }. Other copies: { $other }.',
  limit: 'Limit for other copies, in GB',
  saveLimit: 'Save limit',
  nothingKept: 'Nothing is kept. Choose “Keep on this device” in the menu of a file or folder.',
  stop: 'Stop keeping',
  stopNamed: 'Stop keeping { $name }',
  waiting: `{ $count ->
  [one] One item is still being checked or fetched.
 *[other] { $count } items are still being checked or fetched.
}`,
});
