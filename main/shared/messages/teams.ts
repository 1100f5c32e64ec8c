import { translator } from '../i18n/translator.ts';

export const t = translator('teams', {
  unknownTeam: 'This device has no team “{ $team }”.',
  ambiguousTeam: 'Several teams are called “{ $team }”. Give the id of one.',
  unavailable: 'The team “{ $team }” is not open on this device.',
  tooManyTeams: 'A device can have { $max } teams.',
  alreadyAdded: 'This device is in the team “{ $team }” already.',
  listUnreadable: 'The further teams cannot be opened. { $reason }',
  notAdded: 'The team could not be added. { $reason }',
  wrongPassphrase: 'That is not the passphrase.',
  firstStays: 'The first team stays on the list, as does the team that Ringleaf was started with.',
  leaveFirst: 'This device is still in the team “{ $team }”. Leave it first.',
  ambiguousTitle: 'Several folders of { $team } are called “{ $title }”. Rename one of them first.',
  sameTeam: 'Choose another team than this one.',
  readOnly: 'This device may only read in “{ $team }”. Nothing was changed.',
  plainTarget: '“{ $team }” is not encrypted on this computer. Anything you copy or move there is stored unencrypted.',
  unknownCopy: 'There is no such copy. Ringleaf may have started anew, or the copy is more than a week old.',
  tooManyCopies: '{ $max } copies are running. Wait until one has ended.',
  wrongState: 'That is not possible while the copy is in the state “{ $state }”.',
  nothingToCopy: 'There is nothing to copy.',
  taken: 'The other team has something else under this name. Nothing was overwritten.',
  mergeFirst: 'It has several versions. Merge them first.',
  movedMeanwhile: 'It was moved during the copy, and was not copied.',
  offline: 'It is on devices that are offline.',
  changed: 'It was changed after it was copied, so it stays in this team too.',
  commentsNotImported:
    'The comments were left out. Update Ringleaf on every device of the team, then import the backup again.',
  peopleNotImported:
    'People’s former names were left out. Update Ringleaf on every device of the team, then import the backup again.',
  commentsNotMoved:
    'It has comments, and “{ $team }” can take them only once Ringleaf is updated on all of its devices.',
  notRemoved: 'It was copied, but stays in this team too. { $reason }',
  notRestored: '“{ $key }” could not be restored, so the other team keeps everything. { $reason }',
});
