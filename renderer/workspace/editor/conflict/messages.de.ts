import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  otherVersions: {
    also: 'Außerdem in der anderen Version: { $changes }.',
    checked: `{ $count ->
      [one] { $count } Punkt erledigt
     *[other] { $count } Punkte erledigt
    }`,
    unchecked: `{ $count ->
      [one] { $count } Punkt wieder geöffnet
     *[other] { $count } Punkte wieder geöffnet
    }`,
    added: `{ $count ->
      [one] { $count } Punkt hinzugefügt
     *[other] { $count } Punkte hinzugefügt
    }`,
    edited: `{ $count ->
      [one] { $count } Punkt bearbeitet
     *[other] { $count } Punkte bearbeitet
    }`,
    removed: `{ $count ->
      [one] { $count } Punkt entfernt
     *[other] { $count } Punkte entfernt
    }`,
    lines: `{ $count ->
      [one] { $count } Zeile geändert
     *[other] { $count } Zeilen geändert
    }`,
    title: `{ $count ->
      [one] Andere Version
     *[other] Andere Versionen
    }`,
    show: 'Änderungen anzeigen',
    againstBase: 'Verglichen mit der letzten Version vor dem Konflikt.',
    againstCurrent: 'Verglichen mit der Version, die Sie bearbeiten.',
    savedBy: 'Zuletzt von { $writer } gespeicherte Version',
    merge: 'Automatisch zusammengeführte Version',
    sameText: 'Der Text ist gleich.',
  },
} satisfies Translation<typeof t>;
