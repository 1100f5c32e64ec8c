import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  conflictList: {
    title: 'Konflikte',
    versionsKept: 'Alle Versionen bleiben erhalten, bis jemand den Konflikt löst.',
    listPartial: 'Einige Elemente konnten noch nicht geprüft werden. Möglicherweise gibt es weitere Konflikte.',
    listLoading: 'Konflikte werden geladen…',
    listFailed: 'Konflikte konnten nicht geladen werden',
    mergedLately: `{ $count ->
      [one] { $count } Element wurde automatisch zusammengeführt, da sich die Änderungen nicht überschnitten.
     *[other] { $count } Elemente wurden automatisch zusammengeführt, da sich die Änderungen nicht überschnitten.
    }`,
    seeMerged: `{ $count ->
      [one] Element anzeigen
     *[other] Elemente anzeigen
    }`,
    beingMergedBy: 'in Arbeit bei { $names }',
    checking: 'Wird geprüft…',
    autoMergeable: 'Automatisch lösbar',
    justMerged: 'Soeben gelöst',
    questionCount: '{ $count } offen',
    askExistence: 'Behalten oder löschen?',
    askFile: 'Wählen Sie, welche Datei bleibt',
    or: 'oder',
    quoted: '„{ $text }“',
    unavailable: 'Nicht verfügbar',
    loadMore: 'Mehr laden',
    selectItem: '{ $name } auswählen',
    selectGroup: 'Alle in { $name } auswählen',
    selection: 'Ausgewählte Konflikte',
    selectedCount: '{ $count } ausgewählt',
    clearSelection: 'Auswahl aufheben',
    morePeople: 'Weitere Personen',
    useMine: 'Meine übernehmen',
    useTheirs: 'Von { $name } übernehmen',
    useMineTitle: 'Ihre Änderungen übernehmen',
    useTheirsTitle: 'Änderungen von { $name } übernehmen',
    useReview: 'Nur die durchgestrichenen Werte werden verworfen.',
    bulkSkipped: `{ $count ->
      [one] { $count } Konflikt wurde übersprungen.
     *[other] { $count } Konflikte wurden übersprungen.
    }`,
    skippedCount: `{ $count ->
      [one] { $count } Konflikt wird übersprungen
     *[other] { $count } Konflikte werden übersprungen
    }`,
    skipReason: `{ $reason ->
      [unavailable] Laden fehlgeschlagen
      [resolved] Bereits gelöst
      [no-version] Keine Version von { $name }
      [several-versions] Mehrere Versionen von { $name }
     *[open-questions] Prüfung erforderlich
    }`,
    deletionCount: `{ $count ->
      [one] { $count } Element wird gelöscht.
     *[other] { $count } Elemente werden gelöscht.
    }`,
    skipped: 'Übersprungen',
    automatic: 'automatisch zusammengeführt',
    discarded: 'Verworfen:',
    keep: 'Behalten',
    delete: 'Löschen',
    versionBy: 'Version von { $names }',
    showMoreChanges: '{ $count } weitere anzeigen',
    showLess: 'Weniger anzeigen',
    cancel: 'Abbrechen',
    bulkOpen: 'Automatisch zusammenführen…',
    bulkOpenTitle: 'Änderungen ohne Überschneidung prüfen und zusammenführen (a)',
    bulkTitle: 'Automatisch zusammenführen',
    bulkSearching: 'Konflikte werden geprüft…',
    bulkNothing: 'Diese Konflikte lassen sich so nicht lösen. Öffnen Sie sie einzeln.',
    bulkReview: `{ $count ->
      [one] { $count } Element kann automatisch zusammengeführt werden. Prüfen Sie vorher das Ergebnis.
     *[other] { $count } Elemente können automatisch zusammengeführt werden. Prüfen Sie vorher die Ergebnisse.
    }`,
    bulkMoreLeft: 'Sie können { $count } Konflikte auf einmal lösen. Die übrigen bleiben im Posteingang.',
    staysDeleted: '{ $title } wurde in allen Versionen gelöscht und bleibt gelöscht.',
    bulkAllAlike: 'Alle Versionen sind identisch.',
    onlyChangedFile: 'Behält die einzige geänderte Version',
    bulkSave: `{ $count ->
      [one] { $count } Konflikt lösen
     *[other] { $count } Konflikte lösen
    }`,
    bulkSaving: 'Wird zusammengeführt… Nur die geprüften Versionen werden ersetzt.',
    progress: '{ $done } von { $total }',
    progressLabel: 'Fortschritt',
    bulkMerged: `{ $count ->
      [one] { $count } Konflikt gelöst.
     *[other] { $count } Konflikte gelöst.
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
    empty: 'leer',
    removed: 'entfernt',
  },
} satisfies Translation<typeof t>;
