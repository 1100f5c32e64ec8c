import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('statusPanel', {
  devices: 'Other devices',
  here: 'here',
  away: 'away',
  awayFor: 'away for { $span }',
  shouldBeHere: 'Switched on, but not here?',
  findOutWhy: 'Find out why',
  showAll: 'Show all { $count }',
  showFewer: 'Show fewer',
  recent: 'Recent on this device',
  jobState: `{ $state ->
    [done] Done.
    [stopped] Stopped after { $done } of { $total }.
    [failed] Failed.
    [undoing] Undoing: { $done } of { $total }.
    [undone] Undone.
   *[running] { $done } of { $total }.
  }`,
  relinking: 'Updating links…',
  jobFailed: 'Failures: { $count }.',
  jobKept: 'Kept because of later work: { $count }.',
  show: 'Show',
  stop: 'Stop',
  undo: 'Undo',
  notOwn: 'From an earlier window or another program',

  closingTitle: `{ $verdict ->
    [saving] In a moment
    [waiting] Better leave this device on
    [here-only] No: some records are only here
    [one-copy] Some records have no second copy
    [alone] Closing changes nothing
    [unstored] No: a saved file is only here
    [read-only] This device cannot save anything
   *[other] Yes, this device can be closed
  }`,
  inFlight: 'Being copied now',
  unconfirmed: 'Records that wait for more devices',
  localOnly: 'Records on no other device',
  hintsFor: `Waiting here for { $name }, { $liveness ->
    [alive] here now
    [suspect] in doubt
   *[down] away
  }`,
  handingOver: 'Being handed over to { $name }',
  partitions: `{ $count ->
    [one] 1 part of the records
   *[other] { $count } parts of the records
  }`,
  partitionsToFetch: 'Parts of the records that this device still fetches',
  closingScope: 'This counts what was written on this device since it started.',
  closingFigures: 'Details',
});
