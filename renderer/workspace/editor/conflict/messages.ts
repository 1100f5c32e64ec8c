import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('otherVersions', {
  also: 'Also in the other version: { $changes }.',
  checked: `{ $count ->
    [one] { $count } item completed
   *[other] { $count } items completed
  }`,
  unchecked: `{ $count ->
    [one] { $count } item reopened
   *[other] { $count } items reopened
  }`,
  added: `{ $count ->
    [one] { $count } item added
   *[other] { $count } items added
  }`,
  edited: `{ $count ->
    [one] { $count } item edited
   *[other] { $count } items edited
  }`,
  removed: `{ $count ->
    [one] { $count } item removed
   *[other] { $count } items removed
  }`,
  lines: `{ $count ->
    [one] { $count } line changed
   *[other] { $count } lines changed
  }`,
  title: `{ $count ->
    [one] Other version
   *[other] Other versions
  }`,
  show: 'Show changes',
  againstBase: 'Compared with the last version before the conflict.',
  againstCurrent: 'Compared with the version you’re editing.',
  savedBy: 'Version last saved by { $writer }',
  merge: 'Automatically merged version',
  sameText: 'The text is the same.',
});
