import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  conflictList: {
    title: 'Konflikte',
    conflictCount: `{ $count ->
      [one] { $count } Element hat widersprüchliche Änderungen.
     *[other] { $count } Elemente haben widersprüchliche Änderungen.
    }`,
    conflictCountAtLeast: `{ $count ->
      [one] Mindestens { $count } Element hat widersprüchliche Änderungen.
     *[other] Mindestens { $count } Elemente haben widersprüchliche Änderungen.
    }`,
    versionsKept: 'Alle Versionen bleiben erhalten, bis jemand den Konflikt löst.',
    listPartial: 'Einige Elemente konnten noch nicht geprüft werden. Möglicherweise gibt es weitere Konflikte.',
    listLoading: 'Konflikte werden geladen…',
    listFailed: 'Konflikte konnten nicht geladen werden',
    listEmpty: 'Keine Konflikte',
    listEmptyText:
      'Wenn zwei Personen gleichzeitig dieselbe Stelle bearbeiten, erscheinen beide Versionen hier zur Prüfung.',
    mergedLately: `{ $count ->
      [one] { $count } Element wurde automatisch zusammengeführt, da sich die Änderungen nicht überschnitten.
     *[other] { $count } Elemente wurden automatisch zusammengeführt, da sich die Änderungen nicht überschnitten.
    }`,
    seeMerged: `{ $count ->
      [one] Element anzeigen
     *[other] Elemente anzeigen
    }`,
    beingMergedBy: 'in Arbeit bei { $names }',
    versionCount: '{ $count } Versionen',
    unreadable: 'Nicht verfügbar',
    checking: 'Wird geprüft…',
    autoMergeable: 'Automatisch lösbar',
    justMerged: 'Soeben gelöst',
    questionCount: '{ $count } offen',
    autoCount: '{ $count } automatisch lösbar',
    askExistence: 'Behalten oder löschen?',
    askFile: 'Wählen Sie, welche Datei bleibt',
    or: 'oder',
    quoted: '„{ $text }“',
    bulkOpen: 'Automatisch zusammenführen…',
    bulkOpenTitle: 'Änderungen ohne Überschneidung prüfen und zusammenführen (a)',
    bulkTitle: 'Automatisch zusammenführen',
    bulkSearching: 'Konflikte werden geprüft… { $checked } geprüft, { $found } automatisch lösbar.',
    bulkNothing: 'Diese Konflikte lassen sich nicht automatisch lösen. Öffnen Sie sie einzeln.',
    bulkReview: `{ $count ->
      [one] { $count } Element kann automatisch zusammengeführt werden. Prüfen Sie vorher das Ergebnis.
     *[other] { $count } Elemente können automatisch zusammengeführt werden. Prüfen Sie vorher die Ergebnisse.
    }`,
    bulkMoreLeft: 'Danach können Sie weitere zusammenführen.',
    bulkList: 'Vorschau der Ergebnisse',
    versionsBy: '{ $count } Versionen von { $names }',
    staysDeleted: 'Dieses Element wurde in allen Versionen gelöscht und bleibt gelöscht.',
    bulkAllAlike: 'Alle Versionen sind identisch.',
    onlyChangedFile: 'die einzige geänderte Version',
    moreRows: 'und { $count } weitere',
    bulkSave: `{ $count ->
      [one] { $count } Element zusammenführen
     *[other] { $count } Elemente zusammenführen
    }`,
    notNow: 'Jetzt nicht',
    bulkSaving: 'Wird zusammengeführt… Nur die geprüften Versionen werden ersetzt.',
    progress: '{ $done } von { $total }',
    progressLabel: 'Fortschritt',
    bulkMerged: `{ $count ->
      [one] { $count } Element zusammengeführt.
     *[other] { $count } Elemente zusammengeführt.
    }`,
    bulkSavedLocally: `{ $count ->
      [one] { $count } Element ist nur auf diesem Gerät gespeichert und wird synchronisiert, sobald andere Geräte online sind.
     *[other] { $count } Elemente sind nur auf diesem Gerät gespeichert und werden synchronisiert, sobald andere Geräte online sind.
    }`,
    bulkNewVersions: `{ $count ->
      [one] { $count } Element wurde inzwischen bearbeitet und hat weiterhin einen Konflikt.
     *[other] { $count } Elemente wurden inzwischen bearbeitet und haben weiterhin Konflikte.
    }`,
    bulkFailed: 'Fehlgeschlagen: { $names }. Es ging nichts verloren.',
    bulkRestorable: 'Jede ersetzte Version lässt sich wiederherstellen.',
    bulkUndo: 'Alles rückgängig machen',
    bulkUndoing: 'Vorherige Versionen werden wiederhergestellt…',
    bulkUndone: 'Zusammenführen rückgängig gemacht. Die vorherigen Versionen stehen wieder unter „Konflikte“.',
    bulkKept: `{ $count ->
      [one] { $count } Element wurde übersprungen, da es inzwischen geändert wurde.
     *[other] { $count } Elemente wurden übersprungen, da sie inzwischen geändert wurden.
    }`,
    stop: 'Anhalten',
    bulkUndoFailed: `{ $count ->
      [one] Das Zusammenführen konnte für { $count } Element nicht rückgängig gemacht werden.
     *[other] Das Zusammenführen konnte für { $count } Elemente nicht rückgängig gemacht werden.
    }`,
    tryAgain: 'Erneut versuchen',
    done: 'Fertig',
    unknown: 'unbekannt',
    empty: 'leer',
    removed: 'entfernt',
    leftOut: 'geleert',
    undo: 'Rückgängig',
    save: 'Speichern',
  },
} satisfies Translation<typeof t>;
