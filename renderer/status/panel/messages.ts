import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('statusPanel', {
  devices: 'Other devices',
  here: 'Online',
  away: 'Offline',
  awayFor: 'Offline for { $span }',
  indirect: 'Online, not connected',
  shouldBeHere: 'Can’t connect to a device?',
  findOutWhy: 'Connection help',
  reviewDevices: 'Review devices',
  showAll: 'Show all { $count }',
  showFewer: 'Show fewer',
  recent: 'Recent jobs',
  jobState: `{ $state ->
    [done] Done.
    [stopped] Stopped after { $done } of { $total }.
    [failed] Failed.
    [undoing] Undoing: { $done } of { $total }.
    [undone] Undone.
   *[running] { $done } of { $total }.
  }`,
  relinking: 'Updating links…',
  jobFailed: '{ $count } failed.',
  jobKept: '{ $count } skipped because of newer edits.',
  show: 'Show',
  stop: 'Stop',
  undo: 'Undo',
  notOwn: 'Started in an earlier session or another app',

  closingTitle: `{ $verdict ->
    [saving] Finishing up…
    [waiting] Keep this device on to finish syncing
    [one-copy] Some items have no second copy
    [alone] Nothing to sync
    [unstored] A saved file is only on this device
    [read-only] This device can’t save changes
   *[other] Safe to close
  }`,
});
