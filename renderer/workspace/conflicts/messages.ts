import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('conflicts', {
  title: 'To merge',
  conflictCount: `{ $count ->
    [one] { $count } was changed by two people at once.
   *[other] { $count } were changed by two people at once.
  }`,
  conflictCountAtLeast: `{ $count ->
    [one] { $count } or more was changed by two people at once.
   *[other] { $count } or more were changed by two people at once.
  }`,
  versionsKept: 'Every version is kept until somebody decides.',
  listPartial: "Some of the team's records could not be checked yet. More may be waiting than is listed here.",
  listLoading: 'Asking the team…',
  listFailed: 'What is to merge is not known',
  listEmpty: 'Nothing to merge',
  listEmptyText:
    'When two people change the same words at once, both versions are kept and wait here for somebody to decide.',
  mergedLately: `{ $count ->
    [one] One was merged by itself, as people had changed different places.
   *[other] { $count } were merged by themselves, as people had changed different places.
  }`,
  seeMerged: `{ $count ->
    [one] See it
   *[other] See them
  }`,
  beingMergedBy: '{ $names } merging it',
  versionCount: '{ $count } versions',
  unreadable: 'cannot be read now',
  checking: 'looking…',
  autoMergeable: 'merges by itself',
  justMerged: 'merged just now',
  questionCount: '{ $count } to choose',
  autoCount: `{ $count ->
    [one] { $count } merges by itself
   *[other] { $count } merge by themselves
  }`,
  askExistence: 'keep it or delete it',
  askFile: 'which file is right',
  or: 'or',
  quoted: '“{ $text }”',
  bulkOpen: 'Merge what has no question…',
  bulkOpenTitle: 'After a look at what would be saved (a)',
  bulkTitle: 'Merge what has no question',
  bulkSearching: 'Looking for what merges without a question: { $checked } looked at, { $found } found.',
  bulkNothing: 'Nothing merges without a question. Each of these has something that only a person can choose.',
  bulkReview: `{ $count ->
    [one] In { $count } record nobody's edit stands against another's. This is what would be saved.
   *[other] In { $count } records nobody's edit stands against another's. This is what would be saved.
  }`,
  bulkMoreLeft: 'More are left for a second round.',
  bulkList: 'What would be saved',
  versionsBy: '{ $count } versions by { $names }',
  staysDeleted: 'Stays deleted: all of them deleted it.',
  bulkAllAlike: 'All versions say the same.',
  onlyChangedFile: 'the only one that changed',
  moreRows: 'and { $count } more',
  bulkSave: `{ $count ->
    [one] Merge { $count } record
   *[other] Merge { $count } records
  }`,
  notNow: 'Not now',
  bulkSaving: 'Saving. Exactly the versions shown here are replaced.',
  progress: '{ $done } of { $total }',
  progressLabel: 'Done',
  bulkMerged: `{ $count ->
    [one] { $count } record merged.
   *[other] { $count } records merged.
  }`,
  bulkSavedLocally: `{ $count ->
    [one] { $count } record so far on this device only; the others get them when they can be reached.
   *[other] { $count } records so far on this device only; the others get them when they can be reached.
  }`,
  bulkNewVersions: `{ $count ->
    [one] { $count } record got another version meanwhile: it was kept, and waits to be merged.
   *[other] { $count } records got another version meanwhile: it was kept, and waits to be merged.
  }`,
  bulkFailed: 'Failed: { $names }. Nothing was lost there.',
  bulkRestorable: 'Every version that was replaced can be brought back.',
  bulkUndo: 'Undo all',
  bulkUndoing: 'Writing the former versions again.',
  bulkUndone: 'Taken back: the former versions wait to be merged again.',
  bulkKept: `{ $count ->
    [one] { $count } record was changed since, and stays as it is.
   *[other] { $count } records were changed since, and stay as they are.
  }`,
  stop: 'Stop',
  bulkUndoFailed: `{ $count ->
    [one] { $count } record could not be taken back yet.
   *[other] { $count } records could not be taken back yet.
  }`,
  tryAgain: 'Try again',
  done: 'Done',
  mergeLoading: 'Reading every version from the team…',
  mergeFailed: 'The versions could not be read',
  readerVersions: 'These versions were written at the same time. Somebody who may write can merge them.',
  noConflict: 'Nothing to merge here',
  noConflictText: 'There is one version. If there were more, somebody has merged them already.',
  backToList: 'Back to the list',
  breadcrumb: 'Where you are',
  kindRecord: 'record',
  kindText: 'text',
  kindFile: 'file',
  waitingCount: '{ $count } to merge',
  previousWithKey: 'The one before ( [ )',
  nextWithKey: 'The next one ( ] )',
  oneAuthor: '{ $name } wrote each version without having seen the other.',
  severalAuthors: "{ $names } changed this without seeing each other's version.",
  noBaseNothingChosen: 'We cannot tell what it was before, so nothing is chosen for you.',
  nothingLost: 'Nothing was lost; your choices are kept as a draft.',
  draftStorageFull: 'This device cannot keep a draft: its storage is full. Save before you leave.',
  othersMerging: `{ $count ->
    [one] { $names } is merging this too. If both of you save, and not alike, both results stay for somebody to merge.
   *[other] { $names } are merging this too. If both of you save, and not alike, both results stay for somebody to merge.
  }`,
  resolvedElsewhere:
    'Somebody else resolved this while you were merging. If you save anyway, theirs stays beside yours.',
  changedElsewhere:
    'Somebody else changed this while you were merging. If you save anyway, their version waits here to be merged.',
  loadNewer: 'Load it',
  ignoreNewer: 'Go on, keep it',
  draftKept: 'Your draft of this merge was kept; it goes on where you stopped.',
  draftPartlyKept: `{ $count ->
    [one] Your draft was kept. The versions changed since, so { $count } of your answers is asked again.
   *[other] Your draft was kept. The versions changed since, so { $count } of your answers are asked again.
  }`,
  startOver: 'Start over',
  dismiss: 'Fine',
  before: 'Before',
  nameOfYou: '{ $name } (you)',
  letteredVersion: '{ $name }, version { $letter }',
  twoNames: '{ $first } and { $second }',
  nameAndMore: '{ $name } and { $count } more',
  legend: `{ $count ->
    [one] Who wrote what: { $count } version
   *[other] Who wrote what: { $count } different versions
  }`,
  deletedBy: '<deletion>deleted</deletion> by { $name }',
  alikeCount: '{ $count } alike',
  takeAllTitle: 'Take all of it (Shift { $number })',
  takeAllBefore: 'Take all<hidden> as it was before</hidden>',
  takeAllOf: 'Take all<hidden> of { $name }</hidden>',
  clockOwn: 'own clock',
  clockUnknown: 'clock not known',
  clockAgrees: 'clock agrees',
  clockOff: 'clock { $offset } now',
  clockAhead: 'clock at least { $span } ahead',
  clockBeforeBase: 'dated { $span } before the common version',
  differences: 'What differs',
  nothingDiffers: 'All versions say the same. Saving makes them one again.',
  layoutTitle: 'Columns or variants (v)',
  layoutColumns: 'A column for each version',
  layoutVariants: 'Each variant once',
  field: 'Field',
  versions: 'Versions',
  result: 'Result',
  passage: 'Passage, { $label }',
  showVersions: 'show versions',
  hideVersions: 'hide versions',
  sharedLines: '{ $count } more lines that all share',
  picture: 'The picture: { $name }',
  stateAuto: 'by itself',
  stateChosen: 'chosen',
  stateOpen: 'choose',
  stateInvalid: 'not valid',
  take: 'Take { $label }:',
  takeUnchanged: 'Take { $label }, unchanged:',
  unknown: 'unknown',
  deleted: 'deleted',
  empty: 'empty',
  removed: 'removed',
  leftOut: 'left out',
  noSuchField: 'no such field',
  deletedHere: 'deleted here',
  keepOrDelete: 'Keep it or delete it?',
  youDeleted: 'You deleted it. Meanwhile it was changed by { $names }.',
  youEdited: 'You changed it. Meanwhile it was deleted by { $names }.',
  deletedAndEdited: 'It was deleted by { $deleters }, and meanwhile changed by { $editors }.',
  keepIt: 'Keep it',
  deleteIt: 'Delete it',
  bothChanged: 'both changed it',
  allChanged: 'all changed it',
  unchangedBy: '{ $names }: as it was',
  onlyYouChanged: 'only you changed it',
  onlyOneChanged: 'only { $names } changed it',
  partsChanged: '{ $names } changed different parts',
  changedAlike: '{ $names } changed it alike',
  changedAlikeByOne: '{ $names } changed it, { $count } times alike',
  whyChangedDifferently: 'changed differently',
  whyEditedRemoved: 'edited and removed',
  whyEditedDeleted: 'edited and deleted',
  whySameNumber: 'changed to the same number: once, or by each?',
  whyInterdependent: 'may not fit with what the other version changed',
  whyNoBase: 'the versions differ',
  taken: 'taken: { $name }',
  anotherVersion: 'another version',
  choseBase: 'as it was before',
  choseSum: 'what was before, plus all changes',
  choseBoth: 'both kept',
  choseEdit: 'edited here',
  choseSplit: 'each under a title of its own',
  sumOfMany: '{ $base } with { $count } changes = { $result }',
  keepBoth: 'keep both',
  keepAll: 'keep all',
  keepAllSplit: 'keep all, under titles of their own',
  leaveOut: 'leave out',
  resetToAuto: 'as Ringleaf would',
  clearChoice: 'take back',
  resultAll: 'all of them',
  resultOne: 'one chosen',
  resultOpen: 'nothing chosen yet',
  resultInvalid: 'not valid yet',
  resultOf: 'Result of { $label }',
  resultOfAsJson: 'Result of { $label }, as JSON',
  editResult: 'Edit the result of { $label }:',
  cannotAdd: 'A merge has no single number to add to. Type the result.',
  invalidJson: 'Not valid JSON yet. Text needs "quotes".',
  preview: 'Preview of the result',
  previewDelete: 'It will be deleted. That can be undone after saving.',
  ask: `{ $count ->
    [0] Ask somebody
    [one] Ask { $name }
   *[other] Ask the others
  }`,
  askText: 'Which version is right?',
  undecided: '⟨to be chosen⟩',
  versionKeepsTitle: 'The version by { $name } keeps this title.',
  othersGetTitles: `{ $count ->
    [one] The other gets a title of its own, named after who wrote it.
   *[other] The other { $count } get titles of their own, named after who wrote them.
  }`,
  decided: 'Decided',
  allAlike: 'All versions say the same',
  allDecided: 'Everything is decided',
  openCount: '{ $count } still to choose',
  openOfTotal: '{ $count } of { $total } still to choose',
  autoMergedCount: `{ $count ->
    [one] { $count } merged by itself
   *[other] { $count } merged by themselves
  }`,
  keyTake: 'take',
  keyBefore: 'before',
  keyBoth: 'both',
  keyEdit: 'edit',
  resetAllToAuto: 'The rest as Ringleaf would',
  undo: 'Undo',
  undoTitle: 'Undo (u)',
  nextQuestion: 'Next question',
  nextQuestionTitle: 'Next question (n)',
  later: 'Later',
  laterTitle: 'Leave, keeping the draft (Esc)',
  save: 'Save',
  saveTitle: 'Save ({ $mod }+Enter)',
  saved: 'Saved.',
  savedLocally: 'Saved, on this device only.',
  othersGetItLater: 'The others get it when they can be reached.',
  newVersionWaits: 'A version that came while you were merging waits to be merged.',
  keptAsWell: 'Kept as well: { $names }.',
  openMerged: 'Open it',
  mergeAgain: 'Merge it now',
  next: 'Next',
  backToTour: 'Back to the tour',
  commandGroup: 'Merging',
  commandSave: 'Save the merge',
  commandLayout: 'Columns or variants',
  commandPrevious: 'The one before',
  commandNext: 'The next one',
});
