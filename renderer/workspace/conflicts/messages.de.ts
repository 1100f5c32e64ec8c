import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  conflicts: {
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
    mergeLoading: 'Versionen werden geladen…',
    mergeFailed: 'Versionen konnten nicht geladen werden',
    readerVersions: 'Diese Versionen stehen im Konflikt. Bearbeiter und Administratoren können sie zusammenführen.',
    noConflict: 'Kein Konflikt',
    noConflictText: 'Dieses Element hat nur eine Version. Möglicherweise hat jemand den Konflikt bereits gelöst.',
    backToList: 'Zurück zu den Konflikten',
    breadcrumb: 'Navigationspfad',
    kindRecord: 'Zeile',
    kindText: 'Text',
    kindFile: 'Datei',
    waitingCount: `{ $count ->
      [one] { $count } Konflikt
     *[other] { $count } Konflikte
    }`,
    previousWithKey: 'Vorheriger Konflikt ( [ )',
    nextWithKey: 'Nächster Konflikt ( ] )',
    oneAuthor: '{ $name } hat diese Versionen getrennt gespeichert, bevor sie synchronisiert wurden.',
    severalAuthors: '{ $names } haben dieses Element unabhängig voneinander bearbeitet.',
    noBaseNothingChosen: 'Das Original ist nicht verfügbar, daher ist nichts vorausgewählt.',
    nothingLost: 'Es ging nichts verloren. Ihre Auswahl bleibt als Entwurf erhalten.',
    draftStorageFull:
      'Der Entwurf konnte nicht gespeichert werden, da der Gerätespeicher voll ist. Speichern Sie das Ergebnis, bevor Sie die Ansicht verlassen.',
    othersMerging: `{ $count ->
      [one] { $names } löst diesen Konflikt ebenfalls. Unterschiedliche Ergebnisse führen beim Speichern zu einem neuen Konflikt.
     *[other] { $names } lösen diesen Konflikt ebenfalls. Unterschiedliche Ergebnisse führen beim Speichern zu einem neuen Konflikt.
    }`,
    resolvedElsewhere:
      'Jemand hat diesen Konflikt inzwischen gelöst. Wenn Sie trotzdem speichern, bleiben beide Ergebnisse erhalten.',
    changedElsewhere:
      'Jemand hat dieses Element inzwischen bearbeitet. Wenn Sie trotzdem speichern, bleibt diese Version als Konflikt erhalten.',
    loadNewer: 'Aktuellen Stand laden',
    ignoreNewer: 'Trotzdem fortfahren',
    draftKept: 'Entwurf wiederhergestellt. Machen Sie dort weiter, wo Sie aufgehört haben.',
    draftPartlyKept: `{ $count ->
      [one] Entwurf wiederhergestellt. Die Versionen haben sich geändert, daher ist { $count } Entscheidung wieder offen.
     *[other] Entwurf wiederhergestellt. Die Versionen haben sich geändert, daher sind { $count } Entscheidungen wieder offen.
    }`,
    startOver: 'Neu beginnen',
    dismiss: 'Schließen',
    before: 'Original',
    nameOfYou: '{ $name } (Sie)',
    letteredVersion: '{ $name }, Version { $letter }',
    twoNames: '{ $first } und { $second }',
    nameAndMore: `{ $count ->
      [one] { $name } und eine weitere Person
     *[other] { $name } und { $count } weitere
    }`,
    legend: `{ $count ->
      [one] Verfasser von { $count } Version
     *[other] Verfasser von { $count } verschiedenen Versionen
    }`,
    deletedBy: '<deletion>gelöscht</deletion> von { $name }',
    alikeCount: '{ $count } identisch',
    takeAllTitle: 'Ganze Version übernehmen (Umschalt+{ $number })',
    takeAllBefore: 'Alles übernehmen<hidden> aus dem Original</hidden>',
    takeAllOf: 'Alles übernehmen<hidden> von { $name }</hidden>',
    clockOwn: 'Uhr dieses Geräts',
    clockUnknown: 'Genauigkeit der Uhr unbekannt',
    clockAgrees: 'Uhr synchron',
    clockOff: 'Uhr derzeit { $offset }',
    clockAhead: 'Uhr geht mindestens { $span } vor',
    clockBeforeBase: '{ $span } vor dem Original datiert',
    differences: 'Unterschiede',
    nothingDiffers: 'Alle Versionen sind identisch. Speichern Sie, um sie zusammenzuführen.',
    layoutTitle: 'Darstellung wechseln (v)',
    layoutColumns: 'Nebeneinander anzeigen',
    layoutVariants: 'Gleiche Werte gruppieren',
    field: 'Feld',
    versions: 'Versionen',
    result: 'Ergebnis',
    passage: 'Abschnitt, { $label }',
    showVersions: 'Versionen anzeigen',
    hideVersions: 'Versionen ausblenden',
    sharedLines: `{ $count ->
      [one] { $count } weitere Zeile anzeigen
     *[other] { $count } weitere Zeilen anzeigen
    }`,
    picture: 'Bild: { $name }',
    stateAuto: 'Automatisch',
    stateChosen: 'Gelöst',
    stateOpen: 'Offen',
    stateInvalid: 'Ungültig',
    take: '{ $label } übernehmen:',
    takeUnchanged: '{ $label } übernehmen, unverändert:',
    unknown: 'unbekannt',
    deleted: 'gelöscht',
    empty: 'leer',
    removed: 'entfernt',
    leftOut: 'geleert',
    noSuchField: 'nicht gesetzt',
    deletedHere: 'in dieser Version gelöscht',
    keepOrDelete: 'Element behalten oder löschen?',
    youDeleted: 'Sie haben dieses Element gelöscht. Gleichzeitig wurde es von { $names } bearbeitet.',
    youEdited: 'Sie haben dieses Element bearbeitet. Gleichzeitig wurde es von { $names } gelöscht.',
    deletedAndEdited: 'Dieses Element wurde von { $deleters } gelöscht und gleichzeitig von { $editors } bearbeitet.',
    keepIt: 'Behalten',
    deleteIt: 'Löschen',
    bothChanged: 'in beiden Versionen geändert',
    allChanged: 'in allen Versionen geändert',
    unchangedBy: '{ $names }: unverändert',
    onlyYouChanged: 'nur von Ihnen geändert',
    onlyOneChanged: 'nur von { $names } geändert',
    partsChanged: 'an verschiedenen Stellen geändert von { $names }',
    changedAlike: 'gleiche Änderung von { $names }',
    changedAlikeByOne: 'gleiche Änderung von { $names } in { $count } Versionen',
    whyChangedDifferently: 'widersprüchliche Änderungen',
    whyEditedRemoved: 'bearbeitet und entfernt',
    whyEditedDeleted: 'bearbeitet und gelöscht',
    whySameNumber: 'gleiche Zahl eingegeben (Änderung einmal oder je Person zählen?)',
    whyInterdependent: 'widerspricht möglicherweise einer Änderung in der anderen Version',
    whyNoBase: 'Versionen unterscheiden sich',
    taken: 'ausgewählt: { $name }',
    anotherVersion: 'eine andere Version',
    choseBase: 'Original behalten',
    choseSum: 'Original plus alle Änderungen',
    choseBoth: 'beide behalten',
    choseEdit: 'manuell bearbeitet',
    choseSplit: 'als einzelne Elemente behalten',
    sumOfMany: '{ $base } mit { $count } Änderungen = { $result }',
    keepBoth: 'Beide behalten',
    keepAll: 'Alle behalten',
    keepAllSplit: 'Alle als einzelne Elemente behalten',
    leaveOut: 'Leeren',
    resetToAuto: 'Auf Vorschlag zurücksetzen',
    clearChoice: 'Zurücksetzen',
    resultAll: 'Alle Versionen',
    resultOne: 'Ausgewählte Version',
    resultOpen: 'Nichts ausgewählt',
    resultInvalid: 'Ungültiger Wert',
    resultOf: 'Ergebnis für { $label }',
    resultOfAsJson: 'Ergebnis für { $label }, als JSON',
    editResult: 'Ergebnis für { $label } bearbeiten:',
    cannotAdd: 'Beim Zusammenführen können Sie nicht addieren oder subtrahieren. Geben Sie den Endwert ein.',
    invalidJson: 'Geben Sie gültiges JSON ein. Setzen Sie Text in "Anführungszeichen".',
    preview: 'Ergebnisvorschau',
    previewDelete: 'Dieses Element wird gelöscht. Sie können das nach dem Speichern rückgängig machen.',
    ask: `{ $count ->
      [0] Jemanden fragen
      [one] { $name } fragen
     *[other] Die anderen fragen
    }`,
    askText: 'Welche Version ist richtig?',
    undecided: '⟨offen⟩',
    versionKeepsTitle: 'Die Version von { $name } behält diesen Titel.',
    othersGetTitles: `{ $count ->
      [one] Die andere Version wird separat gespeichert, mit dem Namen des Verfassers im Titel.
     *[other] Die anderen { $count } Versionen werden separat gespeichert, mit dem Namen des Verfassers im Titel.
    }`,
    decided: 'Gelöst',
    allAlike: 'Alle Versionen sind identisch',
    allDecided: 'Alles gelöst',
    openCount: '{ $count } offen',
    openOfTotal: '{ $count } von { $total } offen',
    autoMergedCount: '{ $count } automatisch zusammengeführt',
    keyTake: 'auswählen',
    keyBefore: 'Original',
    keyBoth: 'beide',
    keyEdit: 'bearbeiten',
    resetAllToAuto: 'Vorschläge übernehmen',
    undo: 'Rückgängig',
    undoTitle: 'Rückgängig (u)',
    nextQuestion: 'Nächste offene Stelle',
    nextQuestionTitle: 'Nächste offene Stelle (n)',
    later: 'Später fortsetzen',
    laterTitle: 'Entwurf behalten und schließen (Esc)',
    save: 'Speichern',
    saveTitle: 'Speichern ({ $mod }+Eingabe)',
    saved: 'Gespeichert.',
    savedLocally: 'Nur auf diesem Gerät gespeichert.',
    othersGetItLater: 'Ihre Änderungen werden synchronisiert, sobald andere Geräte online sind.',
    newVersionWaits: 'Inzwischen wurde eine neue Version gespeichert, daher besteht weiterhin ein Konflikt.',
    keptAsWell: 'Ebenfalls behalten: { $names }.',
    openMerged: 'Öffnen',
    mergeAgain: 'Jetzt zusammenführen',
    next: 'Weiter',
    backToTour: 'Zurück zur Tour',
    commandGroup: 'Zusammenführen',
    commandSave: 'Ergebnis speichern',
    commandLayout: 'Darstellung wechseln',
    commandPrevious: 'Vorheriger Konflikt',
    commandNext: 'Nächster Konflikt',
  },
} satisfies Translation<typeof t>;
