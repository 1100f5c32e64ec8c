import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('diagnostics', {
  refresh: 'Refresh',
  thisDevice: 'this device',

  changes: 'Changes',
  activityScope: 'This list shows recent changes seen by this device. For more, open an item’s version history.',
  export: 'Export',
  exportAction: 'Export changes',
  exportHint: 'Export all events as a text file, one per line',
  filterLabel: 'Filter changes',
  filterField: 'Search terms',
  filter: 'Filter',
  showOnly: 'Show only',
  showAll: 'Show all',
  topic: `{ $topic ->
    [writes] Edits
    [conflicts] Conflicts
    [members] Devices
    [copies] Copies
   *[trouble] Problems
  }`,
  activityStale: 'Couldn’t refresh changes. { $error }',
  activityLoading: 'Loading changes…',
  activityUnknown: 'Couldn’t load changes',
  noMatches: 'No results',
  noActivity: 'No changes yet',
  today: 'Today',
  yesterday: 'Yesterday',
  moreKeys: 'and { $count } more',

  somebody: 'Someone',
  records: `{ $count ->
    [one] 1 item
   *[other] { $count } items
  }`,
  itemIn: '{ $title } in { $folder }',
  recordsIn: '{ $count } items in { $folder }',
  repeated: '{ $event } ({ $count } times)',
  youChanged: `{ $kind ->
    [delete] You deleted { $what }
    [resolved] You merged { $what }
   *[put] You changed { $what }
  }`,
  expired: 'A folder rule automatically deleted { $what }',
  otherChanged: `{ $kind ->
    [delete] { $name } deleted { $what }
    [resolved] { $name } merged { $what }
   *[put] { $name } changed { $what }
  }`,
  renamed: `{ $who ->
    [you] You renamed { $from } to { $to } in { $folder }
   *[other] { $name } renamed { $from } to { $to } in { $folder }
  }`,
  moved: `{ $who ->
    [you] You moved { $title } from { $from } to { $to }
   *[other] { $name } moved { $title } from { $from } to { $to }
  }`,
  movedAs: 'Renamed to { $title }.',
  movedAway: `{ $who ->
    [you] You renamed or moved { $from }
   *[other] { $name } renamed or moved { $from }
  }`,
  movedFolder: `{ $who ->
    [you] You moved { $count } items from { $from } to { $to }
   *[other] { $name } moved { $count } items from { $from } to { $to }
  }`,
  movedMany: `{ $who ->
    [you] You renamed or moved { $count } items in { $folder }
   *[other] { $name } renamed or moved { $count } items in { $folder }
  }`,
  columnsChanged: `{ $who ->
    [you] You changed the columns or views of { $folder }
   *[other] { $name } changed the columns or views of { $folder }
  }`,
  adminNow: `{ $who ->
    [you] You’re now an admin
   *[other] { $name } is now an admin
  }`,
  editorNow: `{ $who ->
    [you] You’re now an editor
   *[other] { $name } is now an editor
  }`,
  readerNow: `{ $who ->
    [you] You’re now a reader
   *[other] { $name } is now a reader
  }`,
  renamedTwice: 'A note was renamed to both { $to } and { $from }',
  renamedTwiceDetail: 'The note wasn’t duplicated. Open it to choose a title.',
  arrivedDetail: 'Changed earlier and synced when the devices reconnected.',
  conflict: '{ $what } has a conflict',
  conflictDetail: `{ $who ->
    [you] Last edited by you.
   *[other] Last edited by { $name }.
  } All versions are kept until the conflict is resolved.`,
  autoMerged: `{ $count ->
    [one] { $key } was merged automatically
   *[other] { $count } items were merged automatically
  }`,
  autoMergedDetail: 'The edits didn’t overlap. You can undo the merge in version history.',
  wentOffline: '{ $name } disconnected',
  wentOfflineDetail: 'Changes will sync when the device reconnects to the team.',
  cameBack: '{ $name } reconnected',
  status: `{ $status ->
    [joining] { $name } is joining
    [leaving] { $name } is leaving
    [left] { $name } left the team
    [removed] { $name } was removed from the team
   *[up] { $name } joined the team
  }`,
  diskError: 'Couldn’t write to disk',
  // These ids are the kinds of `ActivityEntry`.
  hints: '{ $records } synced to { $name }',
  hintsDetail: 'These changes were made while { $name } wasn’t connected.',
  repair: '{ $records } synced with { $name }',
  repairDetail: 'The copies differed and now match.',
  transfer: '{ $records } exchanged with { $name }',
  transferDetail: 'Data was redistributed because the team changed.',
  dropped: '{ $records } offloaded from this device',
  droppedDetail: 'Other devices confirmed that they now store this data.',
  damaged: '{ $records } damaged on this disk',
  damagedDetail: 'Damaged data is never shown. Ringleaf restores it from other devices.',
  mended: '{ $records } repaired on this disk',
  mendedDetail: 'Restored from copies on other devices.',
  reaped: `{ $count ->
    [one] 1 deletion marker cleaned up
   *[other] { $count } deletion markers cleaned up
  }`,
  reapedDetail: 'Old markers are removed once every device has confirmed the deletion.',

  connectionHelp: 'Connection help',
  doctorIntro: 'Checks this device, its network and its team.',
  doctorSummary: `{ $more ->
    [0] { $title }.
   *[other] { $title }, and { $more } more.
  }`,
  findingsRegion: 'Check results',
  findings: 'Results',
  checking: 'Checking',
  advice: 'What to do',
  connectByAddress: 'Connect by address',
  addressHint:
    'Find the address in Settings, Advanced on the other device. Ringleaf saves it and reconnects automatically.',
  connect: 'Connect',
  connecting: 'Connecting…',
  memberReached: 'Connected to { $name }.',
  savedAddresses: 'Saved addresses',
  forgetAddress: 'Remove { $address }',

  ring: 'Ring',
  ringToggleAction: 'Switch between diagram and table',
  ringToggleHint: 'Switch view (t)',
  drawing: 'Diagram',
  table: 'Table',
  ringStale: 'Couldn’t refresh the ring. { $error }',
  ringLoading: 'Loading the ring…',
  ringUnknown: 'Couldn’t load the ring',
  aboutRing: 'About the ring',
  ringSlider: 'Ring partitions',
  ringHint: '{ $count } partitions. Hover over the ring or use the arrow keys to see where each is stored.',
  ringKey: 'Outer ring: first copies. Inner rings: second and third copies. Hatched: offline. Dotted: not responding.',
  partitionOwners: 'Partition { $partition } of { $count }: { $owners }',
  owners: '{ $first }, then { $others }',
  nobody: 'no members',
  allAvailable: `{ $copies ->
    [one] Each partition is stored on one device, which is online.
    [2] Each partition is stored on 2 devices, and both are online.
   *[other] Each partition is stored on { $copies } devices, and all are online.
  }`,
  available: `{ $count ->
    [0] no copies available
   *[other] { $count } of { $copies } copies available
  }`,
  allLacking: 'All { $partitions } partitions have { $available }.',
  someLacking: 'Of { $partitions } partitions, { $groups }.',
  lackingGroup: `{ $count ->
    [one] 1 has { $available }
   *[other] { $count } have { $available }
  }`,
  members: 'Members',
  selectMember: 'Show only this member’s partitions',
  ownMember: '{ $name } (this device)',
  liveness: `{ $liveness ->
    [alive] Online
    [suspect] Not responding
   *[down] Offline
  }`,
  memberState: `{ $status ->
    [joining] { $liveness }, joining
    [leaving] { $liveness }, leaving
   *[other] { $liveness }
  }`,
  share: '{ $percent }% of first copies, { $count } partitions in total',
  traffic: 'Hints and transfers',
  hintsMeaning: 'A hint is a write stored for an offline member and delivered when that member is back online.',
  hintsQueued: `{ $count ->
    [one] 1 write queued for { $name }
   *[other] { $count } writes queued for { $name }
  }`,
  fetchingFrom: `Receiving { $count ->
    [one] 1 partition
   *[other] { $count } partitions
  } from { $name }`,
  handingTo: `Sending { $count ->
    [one] 1 partition
   *[other] { $count } partitions
  } to { $name }`,
  toFetch: `{ $count ->
    [one] 1 partition
   *[other] { $count } partitions
  } left to download`,
  isJoining: '{ $name } is joining',
  isLeaving: '{ $name } is leaving the team',
  joinProgress: `{ $state ->
    [offline] { $name }: { $received } of { $total } partitions (offline)
    [verifying] { $name }: { $received } of { $total } partitions (verifying)
   *[receiving] { $name }: { $received } of { $total } partitions
  }`,
  noTraffic: 'No pending hints or transfers',

  membersCaption: 'Ring members',
  memberColumn: 'Member',
  stateColumn: 'Status',
  firstCopiesColumn: 'First copies',
  allCopiesColumn: 'All copies',
  hintsColumn: 'Queued writes',
  movingColumn: 'Partitions in transfer',
  moving: `{ $direction ->
    [in] { $count } in
   *[out] { $count } out
  }`,
  groupsCaption: 'Partitions by member, fewest available copies first',
  ownersColumn: 'Stored on (in order)',
  partitionsColumn: 'Partitions',
  availableColumn: 'Available copies',
  countOf: '{ $count } of { $total }',
  moreGroups: '{ $count } more combinations have at least as many copies available.',
  ringParameters:
    '{ $count } partitions, { $tokens } virtual nodes per unit of weight, version <code>{ $version }</code>.',

  lookupForm: 'Look up a key on the ring',
  lookupField: 'Bucket and key',
  lookupPlaceholder: 'Look up bucket/key',
  lookUp: 'Look up',
  lookupInvalid: 'Enter a bucket and key, separated by a slash.',
  lookupClear: 'Clear lookup',
  lookingUp: 'Looking up key…',
  position: 'Partition { $partition }, position <code>{ $position }</code>.',
  noCopies: 'No copies found. This key was never written, or was deleted long ago.',
  copiesOnDisk: `{ $count ->
    [one] 1 copy on disk.
   *[other] { $count } copies on disk.
  }`,
  copiesN: 'Copies (N)',
  readQuorum: 'Read quorum (R)',
  writeQuorum: 'Write quorum (W)',
  maybeNewer: 'An unreachable device may have a newer version.',
  copyState: `{ $state ->
    [kept] Up to date
    [behind] Out of date
    [concurrent] Concurrent
    [unsynced] Saving
    [missing] No copy yet
   *[unreachable] Unreachable
  }`,
  fallback: 'Fallback',
  // Screen readers read this after a device's name.
  copyRank: ', copy { $rank }',
  vectors: 'Version vectors',
  holderColumn: 'Replica on',
  vectorColumns: 'Version vector: last write seen from',
  versionColumns: 'Writes seen → own counter',
  unknownWriter: 'Unknown',
  without: 'without { $counters }',
  holdsVersion: 'Has version { $letter }',
  deletion: 'Deleted',
  currentVersions: `{ $count ->
    [one] Current version
   *[other] { $count } concurrent versions
  }`,
  concurrentVersions: 'These versions were written independently of each other.',
  compareVersions: 'Compare versions',
  actorsOmitted: `Each device restart adds a column. { $count ->
    [one] 1 more column is
   *[other] { $count } more columns are
  } compared, but not shown.`,

  repairTitle: 'Repair',
  lastRepair: 'Last repair',
  comparedWith: 'Compared with',
  repairResult: 'Result',
  noRepairYet: 'No repairs since Ringleaf started.',
  readerRepair: 'This device is read-only and downloads missing data automatically.',
  repairNow: 'Repair now',
  noDifferences: 'No differences found.',
  repairedCount: `{ $differing ->
    [one] 1 difference
   *[other] { $differing } differences
  } found, { $repaired } repaired.`,
  repairIncomplete: 'The comparison didn’t finish.',
  notCompared: 'Not compared yet',
  comparing: 'Comparing copies…',
  checked: 'Checked',
  partitionCopies: `{ $count ->
    [one] 1 partition copy
   *[other] { $count } partition copies
  }`,
  transferred: 'Sent or received',
  keyCount: `{ $count ->
    [one] 1 key
   *[other] { $count } keys
  }`,
  nothingToCompare: 'No online device stores the same partitions.',
  nobodyToCompare: 'No other device is online to compare with.',
});
