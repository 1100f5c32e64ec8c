import { translator } from '../i18n/translator.ts';

export const t = translator('teams', {
  unknownTeam: 'Couldn’t find the team “{ $team }” on this device.',
  ambiguousTeam: 'More than one team is named “{ $team }”. Use the team’s ID instead.',
  unavailable: 'The team “{ $team }” isn’t open on this device.',
  tooManyTeams: 'A device can be in up to { $max } teams.',
  alreadyAdded: 'This device is already in the team “{ $team }”.',
  listUnreadable: 'Couldn’t open your other teams. { $reason }',
  notAdded: 'Couldn’t add the team. { $reason }',
  wrongPassphrase: 'Incorrect passphrase. Try again.',
  firstStays: 'You can’t remove the first team, or the team Ringleaf was started with, from the list.',
  leaveFirst: 'This device is still in the team “{ $team }”. Leave it first.',
  ambiguousTitle: 'More than one folder in { $team } is named “{ $title }”. Rename one and try again.',
  sameTeam: 'Choose a different team.',
  readOnly: 'This device has read-only access to “{ $team }”. Nothing was changed.',
  plainTarget: '“{ $team }” isn’t encrypted on this computer. Anything you copy or move there is stored unencrypted.',
  unknownCopy:
    'Couldn’t find this copy operation. Ringleaf may have restarted, or the operation is more than a week old.',
  tooManyCopies: '{ $max } copy operations are already running. Try again when one finishes.',
  wrongState: 'You can’t do this while the copy operation’s status is “{ $state }”.',
  nothingToCopy: 'Nothing to copy.',
  taken: 'An item with this name already exists in the other team. Nothing was overwritten.',
  mergeFirst: 'This item has a conflict. Resolve it first.',
  movedMeanwhile: 'This item was skipped because it was moved during copying.',
  offline: 'The devices that store this item are offline.',
  changed: 'This item changed after it was copied, so it was also kept in this team.',
  notRemoved: 'This item was copied but couldn’t be removed from this team. { $reason }',
  eraseRequired:
    'A move to another team needs the option erase. With "erase": true, the records are erased in this team, and their history is gone from both teams. With "erase": false, they stay readable in this team’s Trash.',
  notErased:
    'This item was moved, but the original couldn’t be deleted permanently. It’s still in this team’s Trash or version history. { $reason }',
  missingInTarget: 'The other team no longer has the version that was moved.',
  editedMeanwhile: 'It was changed during the move.',
  contentGone:
    'Couldn’t undo the move because “{ $team }” no longer has “{ $key }” as it was moved. Nothing was changed.',
  contentOffline:
    'Couldn’t undo the move because no online device of “{ $team }” has “{ $key }” as it was moved. Nothing was changed.',
  notRestored: 'Couldn’t restore “{ $key }”, so nothing was removed from the other team. { $reason }',
});
