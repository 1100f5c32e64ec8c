import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('diagnostics', {
  refresh: 'Ask again',
  thisDevice: 'this device',

  changes: 'Changes',
  activityIntro: 'What this device has seen lately. Older changes are in the history of each note.',
  export: 'Export',
  exportAction: 'Export the changes',
  exportHint: 'All that is known, as a text file with a line each',
  filterLabel: 'Filter the changes',
  filterField: 'Words to find',
  filter: 'Filter',
  showOnly: 'Show only',
  showAll: 'Show all',
  topic: `{ $topic ->
    [writes] Written
    [conflicts] To merge
    [members] Devices
    [copies] Copies
   *[trouble] Trouble
  }`,
  activityStale: 'This is what was known last: { $error }',
  activityLoading: 'Asking what happened…',
  activityUnknown: 'What happened is not known',
  noMatches: 'Nothing like that',
  noMatchesText: 'Nothing that happened lately is like what you look for.',
  noActivity: 'Quiet so far',
  noActivityText: 'What your team writes, merges and deletes appears here.',
  today: 'Today',
  yesterday: 'Yesterday',
  moreKeys: 'and { $count } more',

  somebody: 'Somebody',
  records: `{ $count ->
    [one] 1 record
   *[other] { $count } records
  }`,
  recordsIn: '{ $count } records in { $folder }',
  repeated: '{ $event } ({ $count } times)',
  youChanged: `{ $kind ->
    [delete] You deleted { $what }
    [resolved] You merged { $what }
   *[put] You saved { $what }
  }`,
  expired: 'The folder’s rule deleted { $what } automatically',
  otherChanged: `{ $kind ->
    [delete] { $name } deleted { $what }
    [resolved] { $name } merged { $what }
   *[put] { $name } saved { $what }
  }`,
  renamed: `{ $who ->
    [you] You renamed { $from } to { $to }
   *[other] { $name } renamed { $from } to { $to }
  }`,
  moved: `{ $who ->
    [you] You moved { $from } to { $to }
   *[other] { $name } moved { $from } to { $to }
  }`,
  movedAway: `{ $who ->
    [you] You renamed or moved { $from }
   *[other] { $name } renamed or moved { $from }
  }`,
  movedFolder: `{ $who ->
    [you] You moved { $count } records from { $from } to { $to }
   *[other] { $name } moved { $count } records from { $from } to { $to }
  }`,
  movedMany: `{ $who ->
    [you] You renamed or moved { $count } records of { $folder }
   *[other] { $name } renamed or moved { $count } records of { $folder }
  }`,
  columnsChanged: `{ $who ->
    [you] You changed the columns or views of { $folder }
   *[other] { $name } changed the columns or views of { $folder }
  }`,
  adminNow: `{ $who ->
    [you] You are now an administrator
   *[other] { $name } is now an administrator
  }`,
  editorNow: `{ $who ->
    [you] You are now an editor
   *[other] { $name } is now an editor
  }`,
  readerNow: `{ $who ->
    [you] You are now a reader
   *[other] { $name } is now a reader
  }`,
  renamedTwice: 'One note was renamed to both { $to } and { $from }',
  renamedTwiceDetail: 'It is still one note. It asks for its title until somebody has chosen.',
  saves: '{ $count } saves.',
  arrived: `{ $kind ->
    [delete] { $what } arrived as deleted from { $name }
   *[put] { $what } arrived from { $name }
  }`,
  arrivedDetail: 'Written earlier, while it could not reach this device.',
  conflict: '{ $what } has versions that were edited apart',
  conflictDetail: 'The latest is from { $name }. All are kept until somebody merges.',
  autoMerged: `{ $count ->
    [one] { $key } was merged by itself
   *[other] { $count } records were merged by themselves
  }`,
  autoMergedDetail: 'People had changed different places. The history takes it apart again.',
  wentOffline: '{ $name } went away',
  wentOfflineDetail: 'What is written for it waits with others.',
  cameBack: '{ $name } is back',
  status: `{ $status ->
    [joining] { $name } is joining
    [leaving] { $name } is leaving
    [left] { $name } has left the team
    [removed] { $name } was removed from the team
   *[up] { $name } is in the team
  }`,
  statusDetail: `{ $status ->
    [joining] It fetches what it is to keep.
    [leaving] It hands over what it keeps.
   *[up] It has all that it is to keep.
  }`,
  diskError: 'The disk refused',
  // These ids are the kinds of `ActivityEntry`.
  hints: '{ $records } handed to { $name }',
  hintsDetail: 'Written while { $name } was away, and kept here until now.',
  repair: '{ $records } mended with { $name }',
  repairDetail: 'The copies were not the same; now they are.',
  transfer: '{ $records } moved with { $name }',
  transferDetail: 'The team has changed, so who keeps what has changed.',
  dropped: '{ $records } let go here',
  droppedDetail: 'Others keep them now, and have confirmed it.',
  damaged: '{ $records } damaged on this disk',
  damagedDetail: 'Damage is never shown as a value. It is fetched from other devices.',
  mended: '{ $records } of this disk mended',
  mendedDetail: 'Damaged here, and written anew from the copies of other devices.',
  reaped: `{ $count ->
    [one] 1 deletion forgotten here
   *[other] { $count } deletions forgotten here
  }`,
  reapedDetail: 'They were old enough, and every device of the team agreed.',

  connectionHelp: 'Connection help',
  doctorIntro: 'Looks at this device, its network and its team.',
  doctorSummary: `{ $more ->
    [0] { $title }.
   *[other] { $title }, and { $more } more.
  }`,
  findingsRegion: 'What was found',
  findings: 'Findings',
  checking: 'Looking',
  advice: 'What to do',
  connectByAddress: 'Connect by address',
  addressHint:
    'The other device shows it under Settings, Advanced. Tried at once, and again by itself, also after a start.',
  connect: 'Connect',
  connecting: 'Connecting…',
  memberReached: '{ $name } is reached.',
  savedAddresses: 'Addresses that are tried',
  forgetAddress: 'Take out { $address }',

  ring: 'Ring',
  ringToggleAction: 'Ring as drawing or table',
  ringToggleHint: 'The same as tables (t)',
  drawing: 'Drawing',
  table: 'Table',
  ringStale: 'This is the ring as last known: { $error }',
  ringLoading: 'Asking for the ring…',
  ringUnknown: 'The ring is not known',
  aboutRing: 'About the ring',
  ringSlider: 'Partitions of the ring',
  ringHint: '{ $count } partitions. Point at the ring, or use the arrow keys, to see who keeps what.',
  ringKey: 'Outermost: first copies. Further in: second and third. Hatched: away. Dotted: not answering.',
  partitionOwners: 'Partition { $partition } of { $count }: { $owners }',
  owners: '{ $first }, then { $others }',
  nobody: 'nobody',
  allAvailable: `{ $copies ->
    [one] Every partition has its one copy at hand.
   *[other] Every partition has all { $copies } copies at hand.
  }`,
  available: `{ $count ->
    [0] no copy at hand
   *[other] { $count } of { $copies } copies at hand
  }`,
  allLacking: 'All { $partitions } partitions have { $available }.',
  someLacking: 'Of { $partitions } partitions { $groups }.',
  lackingGroup: `{ $count ->
    [one] 1 has { $available }
   *[other] { $count } have { $available }
  }`,
  tooFewDevices: 'There are devices for { $copies } of the { $wanted } copies that are wanted.',
  members: 'Members',
  selectMember: 'Show its partitions alone',
  ownMember: '{ $name } (this device)',
  liveness: `{ $liveness ->
    [alive] Here
    [suspect] Not answering
   *[down] Away
  }`,
  memberState: `{ $status ->
    [joining] { $liveness }, joining
    [leaving] { $liveness }, leaving
   *[other] { $liveness }
  }`,
  share: '{ $percent } % of first copies, { $count } partitions in all',
  traffic: 'Hints and transfers',
  hintsMeaning: 'A hint is a write that this device keeps for an absent one, and hands over when it returns.',
  hintsQueued: `{ $count ->
    [one] 1 write waits here for { $name }
   *[other] { $count } writes wait here for { $name }
  }`,
  fetchingFrom: `Fetching { $count ->
    [one] 1 partition
   *[other] { $count } partitions
  } from { $name }`,
  handingTo: `Handing { $count ->
    [one] 1 partition
   *[other] { $count } partitions
  } to { $name }`,
  toFetch: `{ $count ->
    [one] 1 partition
   *[other] { $count } partitions
  } still to be fetched whole`,
  noTraffic: 'Nothing waits and nothing is under way.',

  membersCaption: 'Members of the ring',
  memberColumn: 'Member',
  stateColumn: 'State',
  firstCopiesColumn: 'First copies',
  allCopiesColumn: 'All copies',
  hintsColumn: 'Writes kept for it',
  movingColumn: 'Partitions moving',
  moving: `{ $direction ->
    [in] { $count } in
   *[out] { $count } out
  }`,
  groupsCaption: 'Partitions by who keeps them, fewest copies at hand first',
  ownersColumn: 'Kept by, first copy first',
  partitionsColumn: 'Partitions',
  availableColumn: 'Copies at hand',
  countOf: '{ $count } of { $total }',
  moreGroups: 'And { $count } more combinations, with no fewer copies at hand than these.',
  ringParameters:
    '{ $count } partitions, { $tokens } virtual nodes for each unit of weight, version <code>{ $version }</code>.',

  lookupForm: 'Look up a key on the ring',
  lookupField: 'Bucket and key',
  lookupPlaceholder: 'Look up bucket/key',
  lookUp: 'Look up',
  lookupInvalid: 'Type a bucket, a slash and a key.',
  lookupClear: 'Show no key',
  lookingUp: 'Asking who has it…',
  position: 'Partition { $partition }, position <code>{ $position }</code>.',
  noCopies: 'Nobody has it: it was never written, or long ago deleted.',
  copiesOnDisk: `{ $count ->
    [one] 1 copy on disk.
   *[other] { $count } copies on disk.
  }`,
  maybeNewer: 'A device that cannot be asked may have something newer.',
  copyState: `{ $state ->
    [kept] Up to date
    [behind] Behind
    [concurrent] Concurrent
    [unsynced] Is writing it
    [missing] Has none yet
   *[unreachable] Cannot be asked
  }`,
  fallback: 'Standing in',
  // Screen readers read this after a device's name.
  copyRank: ', copy { $rank }',
  vectors: 'Version vectors',
  holderColumn: 'Replica on',
  vectorColumns: 'Version vector: last write seen from',
  versionColumns: 'What it had seen → its own number',
  unknownWriter: 'Unknown',
  without: 'without { $counters }',
  holdsVersion: 'Holds version { $letter }',
  deletion: 'Deleted',
  currentVersions: `{ $count ->
    [one] Current version
   *[other] { $count } concurrent versions
  }`,
  concurrentVersions: 'Each version was written without seeing the others.',
  compareVersions: 'Compare them',
  actorsOmitted: `A device begins a new column each time it starts. { $count ->
    [one] 1 more column is
   *[other] { $count } more columns are
  } compared, but not shown.`,

  repairTitle: 'Repair',
  lastRepair: 'Last repair',
  comparedWith: 'Compared with',
  repairResult: 'Result',
  noRepairYet: 'This device has not compared its copies with another since it started.',
  readerRepair: 'This device only reads. It keeps fetching what its copy lacks.',
  repairNow: 'Repair now',
  noDifferences: 'No differences found.',
  repairedCount: `{ $differing ->
    [one] 1 difference
   *[other] { $differing } differences
  } found, { $repaired } repaired.`,
  repairIncomplete: 'The comparison did not finish.',
  notCompared: 'Still to compare: { $names }.',
  nobodyToCompare: 'No device can be reached to compare copies with.',
});
