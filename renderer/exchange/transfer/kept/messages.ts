import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('kept', {
  banner: `{ $count ->
    [one] 1 change on this device couldn’t sync to the team.
   *[other] { $count } changes on this device couldn’t sync to the team.
  }`,
  show: 'Review',
  title: 'Unsynced changes',
  text: 'These changes were made before this device learned it had read-only access. Save them to a file and ask an Editor or Admin to import it.',
  deleted: 'Deleted',
  more: 'and { $count } more',
  loading: 'Loading changes…',
  save: 'Save to file',
  saved: 'Saved as { $name }. The changes stay on this device until the team has them or you discard them.',
  discard: 'Discard…',
  discardText: 'Permanently discard these changes? They exist only on this device.',
  discardForGood: 'Discard permanently',
  keep: 'Keep',
  discarded: 'Changes discarded',
});
