import { translator } from '../../../main/shared/i18n/translator.ts';

export const t = translator('paper', {
  conflict: 'Conflict',
  unresolved: 'Unresolved conflict. All { $count } versions are shown, and their differences are outlined.',
  unresolvedFile: 'Unresolved conflict. This file has { $count } versions. Resolve the conflict to print it.',
  version: 'Version { $number } of { $count }, by { $author }',
  deletion: 'This version deletes the item.',
  unprintable: 'This version is a file that can’t be shown here.',
  rowVersion: 'Conflict: version { $number } of { $count }',
  rowDeleted: 'Conflict: deleted in another version',
  rowVersionOrDeleted: 'Conflict: version { $number } of { $count }, or deleted',
  range: '{ $low } to { $high } (conflict)',
  unknownSummary: '{ $name }: unknown (conflict)',
  linkedSummary: '{ $sum } (conflict in linked rows)',
  linkedConflicts: 'Links and formulas may show only one version of these rows in conflict: { $rows }.',
  deleted: 'deleted',
  empty: 'empty',
  more: '{ $count } more',
  either: '{ $first } or { $second }',
});
