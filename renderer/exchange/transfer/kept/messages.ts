import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('kept', {
  banner: `{ $count ->
    [one] One change on this device did not reach the team.
   *[other] { $count } changes on this device did not reach the team.
  }`,
  show: 'Show',
  title: 'Changes kept on this device',
  text: 'They were made before this device heard that it may only read. Save them as a file, and give it to a teammate who may write. “Import” brings them in there.',
  deleted: 'deleted',
  more: 'and { $count } more',
  loading: 'Reading the changes…',
  save: 'Save as a file',
  saved: 'Saved as { $name }. The changes stay here until the team has them or you discard them.',
  discard: 'Discard…',
  discardText: 'Discard these changes for good? Nobody else has them.',
  discardForGood: 'Discard for good',
  keep: 'Keep',
  discarded: 'The changes are discarded.',
});
