import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  conflicts: {
    title: 'Konflikte',
    conflictCount: `{ $count ->
      [one] { $count } Eintrag wurde von zwei Personen gleichzeitig geändert.
     *[other] { $count } Einträge wurden von zwei Personen gleichzeitig geändert.
    }`,
    conflictCountAtLeast: `{ $count ->
      [one] Mindestens { $count } Eintrag wurde von zwei Personen gleichzeitig geändert.
     *[other] Mindestens { $count } Einträge wurden von zwei Personen gleichzeitig geändert.
    }`,
    versionsKept: 'Alle Versionen bleiben erhalten, bis jemand entscheidet.',
    listPartial:
      'Einige Einträge des Teams konnten noch nicht geprüft werden. Es kann mehr Konflikte geben als hier aufgeführt.',
    listLoading: 'Das Team wird gefragt…',
    listFailed: 'Die Konflikte konnten nicht geladen werden',
    listEmpty: 'Keine Konflikte',
    listEmptyText:
      'Ändern zwei Personen gleichzeitig dieselbe Stelle, bleiben beide Versionen erhalten und warten hier auf eine Entscheidung.',
    mergedLately: `{ $count ->
      [one] Ein Eintrag wurde automatisch zusammengeführt, da verschiedene Stellen geändert wurden.
     *[other] { $count } Einträge wurden automatisch zusammengeführt, da verschiedene Stellen geändert wurden.
    }`,
    seeMerged: `{ $count ->
      [one] Eintrag ansehen
     *[other] Einträge ansehen
    }`,
    beingMergedBy: 'in Arbeit bei { $names }',
    versionCount: '{ $count } Versionen',
    unreadable: 'gerade nicht lesbar',
    checking: 'wird geprüft…',
    autoMergeable: 'geht automatisch',
    justMerged: 'soeben gelöst',
    questionCount: '{ $count } offen',
    autoCount: `{ $count ->
      [one] { $count } geht automatisch
     *[other] { $count } gehen automatisch
    }`,
    askExistence: 'behalten oder löschen',
    askFile: 'welche Datei ist die richtige',
    or: 'oder',
    quoted: '„{ $text }“',
    bulkOpen: 'Eindeutiges zusammenführen…',
    bulkOpenTitle: 'Mit Vorschau vor dem Speichern (a)',
    bulkTitle: 'Eindeutiges zusammenführen',
    bulkSearching: 'Suche nach eindeutigen Fällen: { $checked } geprüft, { $found } gefunden.',
    bulkNothing: 'Nichts lässt sich ohne Rückfrage zusammenführen. In jedem Eintrag muss jemand etwas entscheiden.',
    bulkReview: `{ $count ->
      [one] In { $count } Eintrag widersprechen sich die Änderungen nicht. Das würde gespeichert.
     *[other] In { $count } Einträgen widersprechen sich die Änderungen nicht. Das würde gespeichert.
    }`,
    bulkMoreLeft: 'Weitere bleiben für eine zweite Runde.',
    bulkList: 'Was gespeichert würde',
    versionsBy: '{ $count } Versionen von { $names }',
    staysDeleted: 'Bleibt gelöscht: Alle haben den Eintrag gelöscht.',
    bulkAllAlike: 'Alle Versionen sind gleich.',
    onlyChangedFile: 'die einzige geänderte Datei',
    moreRows: 'und { $count } mehr',
    bulkSave: `{ $count ->
      [one] { $count } Eintrag zusammenführen
     *[other] { $count } Einträge zusammenführen
    }`,
    notNow: 'Jetzt nicht',
    bulkSaving: 'Wird gespeichert. Ersetzt werden genau die hier gezeigten Versionen.',
    progress: '{ $done } von { $total }',
    progressLabel: 'Fortschritt',
    bulkMerged: `{ $count ->
      [one] { $count } Eintrag zusammengeführt.
     *[other] { $count } Einträge zusammengeführt.
    }`,
    bulkSavedLocally: `{ $count ->
      [one] { $count } Eintrag liegt bisher nur auf diesem Gerät; die anderen erhalten ihn, sobald sie erreichbar sind.
     *[other] { $count } Einträge liegen bisher nur auf diesem Gerät; die anderen erhalten sie, sobald sie erreichbar sind.
    }`,
    bulkNewVersions: `{ $count ->
      [one] { $count } Eintrag hat inzwischen eine weitere Version: Sie bleibt erhalten und muss noch zusammengeführt werden.
     *[other] { $count } Einträge haben inzwischen eine weitere Version: Sie bleibt erhalten und muss noch zusammengeführt werden.
    }`,
    bulkFailed: 'Fehlgeschlagen: { $names }. Dabei ging nichts verloren.',
    bulkRestorable: 'Jede ersetzte Version lässt sich wiederherstellen.',
    bulkUndo: 'Alles rückgängig',
    bulkUndoing: 'Die früheren Versionen werden wiederhergestellt.',
    bulkUndone: 'Rückgängig gemacht: Die früheren Versionen stehen wieder unter „Konflikte“.',
    bulkKept: `{ $count ->
      [one] { $count } Eintrag wurde inzwischen geändert und bleibt, wie er ist.
     *[other] { $count } Einträge wurden inzwischen geändert und bleiben, wie sie sind.
    }`,
    stop: 'Anhalten',
    bulkUndoFailed: `{ $count ->
      [one] Bei { $count } Eintrag ließ sich das noch nicht rückgängig machen.
     *[other] Bei { $count } Einträgen ließ sich das noch nicht rückgängig machen.
    }`,
    tryAgain: 'Erneut versuchen',
    done: 'Fertig',
    mergeLoading: 'Alle Versionen werden vom Team geladen…',
    mergeFailed: 'Die Versionen konnten nicht gelesen werden',
    readerVersions: 'Diese Versionen wurden gleichzeitig geschrieben. Wer schreiben darf, kann sie zusammenführen.',
    noConflict: 'Hier gibt es keinen Konflikt',
    noConflictText: 'Es gibt nur eine Version. Falls es mehrere gab, hat sie schon jemand zusammengeführt.',
    backToList: 'Zurück zur Liste',
    breadcrumb: 'Navigationspfad',
    kindRecord: 'Eintrag',
    kindText: 'Text',
    kindFile: 'Datei',
    waitingCount: '{ $count } Konflikte',
    previousWithKey: 'Vorheriger Konflikt ( [ )',
    nextWithKey: 'Nächster Konflikt ( ] )',
    oneAuthor: '{ $name } hat jede Version geschrieben, ohne die andere gesehen zu haben.',
    severalAuthors: '{ $names } haben dies geändert, ohne die Version der anderen zu sehen.',
    noBaseNothingChosen: 'Der vorherige Stand ist unbekannt, daher ist nichts vorausgewählt.',
    nothingLost: 'Nichts ging verloren; Ihre Auswahl bleibt als Entwurf erhalten.',
    draftStorageFull:
      'Dieses Gerät kann keinen Entwurf ablegen: Der Speicher ist voll. Speichern Sie, bevor Sie die Seite verlassen.',
    othersMerging: `{ $count ->
      [one] { $names } führt dies ebenfalls zusammen. Wenn Sie beide Verschiedenes speichern, bleiben beide Ergebnisse als Konflikt erhalten.
     *[other] { $names } führen dies ebenfalls zusammen. Wenn Sie Verschiedenes speichern, bleiben alle Ergebnisse als Konflikt erhalten.
    }`,
    resolvedElsewhere:
      'Jemand anderes hat diesen Konflikt inzwischen gelöst. Wenn Sie trotzdem speichern, bleibt dieses Ergebnis neben Ihrem erhalten.',
    changedElsewhere:
      'Jemand anderes hat dies inzwischen geändert. Wenn Sie trotzdem speichern, bleibt diese Version hier als Konflikt stehen.',
    loadNewer: 'Laden',
    ignoreNewer: 'Behalten und weitermachen',
    draftKept: 'Ihr Entwurf ist erhalten; es geht dort weiter, wo Sie aufgehört haben.',
    draftPartlyKept: `{ $count ->
      [one] Ihr Entwurf ist erhalten. Die Versionen haben sich seither geändert, daher ist { $count } Frage wieder offen.
     *[other] Ihr Entwurf ist erhalten. Die Versionen haben sich seither geändert, daher sind { $count } Fragen wieder offen.
    }`,
    startOver: 'Neu beginnen',
    dismiss: 'OK',
    before: 'Vorher',
    nameOfYou: '{ $name } (Sie)',
    letteredVersion: '{ $name }, Version { $letter }',
    twoNames: '{ $first } und { $second }',
    nameAndMore: `{ $count ->
      [one] { $name } und eine weitere Person
     *[other] { $name } und { $count } weitere
    }`,
    legend: `{ $count ->
      [one] Wer was geschrieben hat: { $count } Version
     *[other] Wer was geschrieben hat: { $count } verschiedene Versionen
    }`,
    deletedBy: '<deletion>gelöscht</deletion> von { $name }',
    alikeCount: '{ $count } gleiche',
    takeAllTitle: 'Alles davon übernehmen (Umschalt { $number })',
    takeAllBefore: 'Alles übernehmen<hidden>, wie es vorher war</hidden>',
    takeAllOf: 'Alles übernehmen<hidden> von { $name }</hidden>',
    clockOwn: 'eigene Uhr',
    clockUnknown: 'Uhrzeit unbekannt',
    clockAgrees: 'Uhr stimmt überein',
    clockOff: 'Uhr derzeit { $offset }',
    clockAhead: 'Uhr geht mindestens { $span } vor',
    clockBeforeBase: '{ $span } vor der gemeinsamen Version datiert',
    differences: 'Unterschiede',
    nothingDiffers: 'Alle Versionen sind gleich. Beim Speichern werden sie wieder zu einer.',
    layoutTitle: 'Spalten oder Varianten (v)',
    layoutColumns: 'Eine Spalte je Version',
    layoutVariants: 'Jede Variante einmal',
    field: 'Feld',
    versions: 'Versionen',
    result: 'Ergebnis',
    passage: 'Abschnitt, { $label }',
    showVersions: 'Versionen zeigen',
    hideVersions: 'Versionen ausblenden',
    sharedLines: '{ $count } weitere gemeinsame Zeilen',
    picture: 'Bild: { $name }',
    stateAuto: 'automatisch',
    stateChosen: 'gewählt',
    stateOpen: 'offen',
    stateInvalid: 'ungültig',
    take: '{ $label } übernehmen:',
    takeUnchanged: '{ $label } übernehmen, unverändert:',
    unknown: 'unbekannt',
    deleted: 'gelöscht',
    empty: 'leer',
    removed: 'entfernt',
    leftOut: 'weggelassen',
    noSuchField: 'Feld fehlt',
    deletedHere: 'hier gelöscht',
    keepOrDelete: 'Behalten oder löschen?',
    youDeleted: 'Sie haben den Eintrag gelöscht. Inzwischen wurde er von { $names } geändert.',
    youEdited: 'Sie haben den Eintrag geändert. Inzwischen wurde er von { $names } gelöscht.',
    deletedAndEdited: 'Der Eintrag wurde von { $deleters } gelöscht und inzwischen von { $editors } geändert.',
    keepIt: 'Behalten',
    deleteIt: 'Löschen',
    bothChanged: 'von beiden geändert',
    allChanged: 'von allen geändert',
    unchangedBy: '{ $names }: unverändert',
    onlyYouChanged: 'nur von Ihnen geändert',
    onlyOneChanged: 'nur von { $names } geändert',
    partsChanged: 'an verschiedenen Stellen geändert von { $names }',
    changedAlike: 'gleich geändert von { $names }',
    changedAlikeByOne: '{ $count }-mal gleich geändert von { $names }',
    whyChangedDifferently: 'unterschiedlich geändert',
    whyEditedRemoved: 'bearbeitet und entfernt',
    whyEditedDeleted: 'bearbeitet und gelöscht',
    whySameNumber: 'auf dieselbe Zahl geändert: Zählt das einmal oder je Person?',
    whyInterdependent: 'passt vielleicht nicht zur Änderung in der anderen Version',
    whyNoBase: 'die Versionen unterscheiden sich',
    taken: 'übernommen: { $name }',
    anotherVersion: 'eine andere Version',
    choseBase: 'wie vorher',
    choseSum: 'vorheriger Wert plus alle Änderungen',
    choseBoth: 'beide behalten',
    choseEdit: 'hier bearbeitet',
    choseSplit: 'jede unter eigenem Titel',
    sumOfMany: '{ $base } mit { $count } Änderungen = { $result }',
    keepBoth: 'beide behalten',
    keepAll: 'alle behalten',
    keepAllSplit: 'alle behalten, unter eigenen Titeln',
    leaveOut: 'weglassen',
    resetToAuto: 'wie von Ringleaf vorgeschlagen',
    clearChoice: 'zurücknehmen',
    resultAll: 'alle',
    resultOne: 'eine gewählt',
    resultOpen: 'noch nichts gewählt',
    resultInvalid: 'noch ungültig',
    resultOf: 'Ergebnis für { $label }',
    resultOfAsJson: 'Ergebnis für { $label }, als JSON',
    editResult: 'Ergebnis für { $label } bearbeiten:',
    cannotAdd: 'Beim Zusammenführen fehlt eine eindeutige Zahl zum Addieren. Geben Sie das Ergebnis ein.',
    invalidJson: 'Noch kein gültiges JSON. Text braucht "Anführungszeichen".',
    preview: 'Vorschau des Ergebnisses',
    previewDelete: 'Der Eintrag wird gelöscht. Das lässt sich nach dem Speichern rückgängig machen.',
    ask: `{ $count ->
      [0] Jemanden fragen
      [one] { $name } fragen
     *[other] Die anderen fragen
    }`,
    askText: 'Welche Version ist richtig?',
    undecided: '⟨noch zu wählen⟩',
    versionKeepsTitle: 'Die Version von { $name } behält diesen Titel.',
    othersGetTitles: `{ $count ->
      [one] Die andere erhält einen eigenen Titel mit dem Namen der Person, von der sie stammt.
     *[other] Die anderen { $count } erhalten eigene Titel mit den Namen der Personen, von denen sie stammen.
    }`,
    decided: 'Entschieden',
    allAlike: 'Alle Versionen sind gleich',
    allDecided: 'Alles entschieden',
    openCount: 'noch { $count } offen',
    openOfTotal: '{ $count } von { $total } noch offen',
    autoMergedCount: '{ $count } automatisch gelöst',
    keyTake: 'übernehmen',
    keyBefore: 'vorher',
    keyBoth: 'beide',
    keyEdit: 'bearbeiten',
    resetAllToAuto: 'Rest wie vorgeschlagen',
    undo: 'Rückgängig',
    undoTitle: 'Rückgängig (u)',
    nextQuestion: 'Nächste Frage',
    nextQuestionTitle: 'Nächste Frage (n)',
    later: 'Später',
    laterTitle: 'Verlassen und Entwurf behalten (Esc)',
    save: 'Speichern',
    saveTitle: 'Speichern ({ $mod }+Eingabe)',
    saved: 'Gespeichert.',
    savedLocally: 'Gespeichert, bisher nur auf diesem Gerät.',
    othersGetItLater: 'Die anderen erhalten es, sobald sie erreichbar sind.',
    newVersionWaits: 'Inzwischen kam eine weitere Version hinzu, die noch zusammengeführt werden muss.',
    keptAsWell: 'Ebenfalls behalten: { $names }.',
    openMerged: 'Öffnen',
    mergeAgain: 'Jetzt zusammenführen',
    next: 'Weiter',
    backToTour: 'Zurück zur Tour',
    commandGroup: 'Zusammenführen',
    commandSave: 'Ergebnis speichern',
    commandLayout: 'Spalten oder Varianten',
    commandPrevious: 'Vorheriger Konflikt',
    commandNext: 'Nächster Konflikt',
  },
} satisfies Translation<typeof t>;
