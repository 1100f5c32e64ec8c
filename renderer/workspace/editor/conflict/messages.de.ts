import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  noteConflict: {
    conflict: 'Konflikt',
    resolved: 'Gelöst',
    suggestion: 'Vorschlag',
    overruled: 'Überschrieben',
    conflicts: `{ $count ->
      [one] { $count } Konflikt
     *[other] { $count } Konflikte
    }`,
    conflictsLeft: `{ $count ->
      [0] Bereit zum Zusammenführen
      [one] { $count } offener Konflikt
     *[other] { $count } offene Konflikte
    }`,
    suggestions: `{ $count ->
      [one] { $count } Vorschlag
     *[other] { $count } Vorschläge
    }`,
    suggestionHint: 'Diese Änderung wird beim Zusammenführen der Versionen übernommen.',
    review: 'Prüfen',
    merge: 'Zusammenführen',
    nextConflict: 'Nächster Konflikt',
    position: '{ $number } von { $count }',
    previous: 'Vorherige Änderung',
    next: 'Nächste Änderung',
    close: 'Schließen',
    choice: 'Version in { $title } gewählt',
    changedMeanwhile:
      'Nicht zusammengeführt, weil sich die Versionen gerade geändert haben. Prüfen Sie sie und versuchen Sie es erneut.',
  },
} satisfies Translation<typeof t>;
