import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('conflicts', {
  title: 'Conflicts',
  staysDeleted: 'Everyone deleted { $subject }, so it stays deleted.',
  moreRows: 'and { $count } more',
  progress: '{ $done } of { $total }',
  mergeLoading: 'Loading versions…',
  mergeFailed: 'Couldn’t load versions',
  readerVersions: 'These versions conflict. An Editor or Admin can merge them.',
  noConflict: 'No conflict',
  noConflictText: 'There is only one version. Someone may have already resolved the conflict.',
  backToList: 'Back to Conflicts',
  breadcrumb: 'Breadcrumb',
  subject: `{ $kind ->
    [Note] this note
    [Checklist] this checklist
    [Record] this row
    [Picture] this image
    [File] this file
   *[other] this item
  }`,
  waitingCount: `{ $count ->
    [one] { $count } conflict
   *[other] { $count } conflicts
  }`,
  previousWithKey: 'Previous conflict ( [ )',
  nextWithKey: 'Next conflict ( ] )',
  oneAuthor: '{ $name } saved these versions separately, before they synced.',
  severalAuthors: '{ $names } edited { $subject } without seeing each other’s changes.',
  disputants: '{ $names } made conflicting changes to { $subject }.',
  noOriginal: 'The original version isn’t available.',
  resolvedDifferently: '{ $names } resolved the same conflict in different ways.',
  chose: '{ $names } chose { $value }',
  nothingLost: 'Nothing was lost. Your choices are kept as a draft.',
  draftStorageFull: 'Couldn’t save a draft because this device’s storage is full. Save the merge before you leave.',
  othersMerging: `{ $count ->
    [one] { $names } is also resolving this conflict. Saving different results will create a new conflict.
   *[other] { $names } are also resolving this conflict. Saving different results will create a new conflict.
  }`,
  resolvedElsewhere: 'Someone else just resolved this conflict. If you save anyway, both results will be kept.',
  changedElsewhere:
    'Someone else just edited { $subject }. If you save anyway, their version will remain as a conflict.',
  loadNewer: 'Load latest',
  ignoreNewer: 'Continue anyway',
  draftKept: 'Draft restored. Continue where you left off.',
  draftPartlyKept: `{ $count ->
    [one] Draft restored. The versions have changed, so { $count } of your choices needs another review.
   *[other] Draft restored. The versions have changed, so { $count } of your choices need another review.
  }`,
  startOver: 'Start over',
  dismiss: 'Dismiss',
  before: 'Original',
  nameOfYou: '{ $name } (you)',
  letteredVersion: '{ $name }, version { $letter }',
  inVersionOf: 'in { $name }’s version',
  inYourVersion: 'in your version',
  inLetteredVersion: 'in “{ $name }”',
  twoNames: '{ $first } and { $second }',
  nameAndMore: '{ $name } and { $count } more',
  you: 'you',
  moreActions: 'More actions',
  answerFrom: 'Resolve the rest from the version by',
  wholeVersionOpen: 'Use an entire version…',
  wholeVersion: 'Use an entire version',
  useVersion: 'Use this version',
  discards: `{ $count ->
    [0] No changes will be discarded.
    [one] { $count } change will be discarded:
   *[other] { $count } changes will be discarded:
  }`,
  deletion: 'Deletion',
  editedVersion: 'Edited version',
  clockOff: 'clock currently { $offset }',
  clockAhead: 'clock at least { $span } ahead',
  clockBeforeBase: 'dated { $span } before the original',
  differences: 'Differences',
  nothingDiffers: 'All versions are identical. Save to merge them.',
  versions: 'Versions',
  result: 'Result',
  deleted: 'deleted',
  empty: 'empty',
  removed: 'removed',
  removedText: 'Removed: { $text }',
  noSuchField: 'not set',
  keepOrDelete: 'Keep or delete { $subject }?',
  youDeleted: 'You deleted { $subject } while { $names } edited it.',
  youEdited: 'You edited { $subject } while { $names } deleted it.',
  deletedAndEdited: '{ $deleters } deleted { $subject } while { $editors } edited it.',
  keepIt: 'Keep',
  deleteIt: 'Delete',
  whySameNumber: 'The same number was entered more than once. Count the change once, or for each person?',
  whyInterdependent: 'This change may conflict with a change in another version.',
  allChanges: 'Count all changes',
  sumOfMany: '{ $base } with { $count } changes = { $result }',
  keepBoth: 'Keep both',
  keepAll: 'Keep all',
  anotherValue: 'Another value…',
  anotherText: 'Write your own…',
  typedValue: 'Your entry',
  reviewTyped: 'A new version arrived after you entered this.',
  confirmTyped: 'Keep my entry',
  endBeforeStart: 'The end is before the start.',
  unplaced:
    'The versions have changed, and what you entered is no longer part of the result. Copy it if you still need it.',
  copy: 'Copy',
  copied: 'Copied.',
  copyFailed: 'Couldn’t copy. Select the text and copy it manually.',
  resultInvalid: 'Invalid value',
  resultOf: 'Result for { $label }',
  resultOfAsJson: 'Result for { $label }, as JSON',
  editResult: 'Edit result for { $label }:',
  cannotAdd: 'You can’t add or subtract while merging. Enter the final number.',
  invalidJson: 'Enter valid JSON. Put text in "double quotes".',
  preview: 'Result preview',
  previewDelete: 'Saving deletes { $subject }. You can undo this afterwards.',
  ask: `{ $count ->
    [0] Ask someone
    [one] Ask { $name }
   *[other] Ask the others
  }`,
  askText: 'Which version is right?',
  undecided: 'Unresolved',
  versionKeepsTitle: 'The version by { $name } keeps this title.',
  othersGetTitles: `{ $count ->
    [one] The other version is saved separately, with the author’s name in the title.
   *[other] The other { $count } versions are saved separately, with the author’s name in the title.
  }`,
  allDecided: 'All resolved',
  openCount: '{ $count } unresolved',
  resolvedOfTotal: '{ $count } of { $total } resolved',
  autoMerged: `{ $count ->
    [one] { $count } change merged automatically
   *[other] { $count } changes merged automatically
  }`,
  overruled: '{ $count } overridden',
  allOverruled: `{ $count ->
    [one] { $count } automatic change overridden
   *[other] { $count } automatic changes overridden
  }`,
  autoMergedCount: '{ $count } merged automatically',
  undo: 'Undo',
  undoTitle: 'Undo (u)',
  nextQuestion: 'Next unresolved',
  nextQuestionTitle: 'Next unresolved (n)',
  later: 'Finish later',
  laterTitle: 'Keep draft and close (Esc)',
  save: 'Save',
  saveTitle: 'Save ({ $mod }+Enter)',
  saved: 'Saved.',
  savedLocally: 'Saved on this device only.',
  othersGetItLater: 'Your changes will sync when other devices are online.',
  newVersionWaits: 'A new version was saved while you were merging, so there’s still a conflict.',
  keptAsWell: 'Also kept: { $names }.',
  openMerged: 'Open',
  mergeAgain: 'Merge now',
  next: 'Next',
  backToTour: 'Back to tour',
  commandGroup: 'Merge',
  commandSave: 'Save merge',
  commandPrevious: 'Previous conflict',
  commandNext: 'Next conflict',
});
