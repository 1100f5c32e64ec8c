import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  conflicts: {
    title: 'Konflikte',
    staysDeleted: 'Alle haben { $subject } gelöscht. Die Löschung bleibt bestehen.',
    moreRows: 'und { $count } weitere',
    progress: '{ $done } von { $total }',
    mergeLoading: 'Versionen werden geladen…',
    mergeFailed: 'Versionen konnten nicht geladen werden',
    readerVersions: 'Diese Versionen stehen im Konflikt. Bearbeiter und Administratoren können sie zusammenführen.',
    noConflict: 'Kein Konflikt',
    noConflictText: 'Es gibt nur eine Version. Möglicherweise hat jemand den Konflikt bereits gelöst.',
    backToList: 'Zurück zu den Konflikten',
    breadcrumb: 'Navigationspfad',
    subject: `{ $kind ->
      [Note] diese Notiz
      [Checklist] diese Checkliste
      [Record] diese Zeile
      [Picture] dieses Bild
      [File] diese Datei
     *[other] dieses Element
    }`,
    waitingCount: `{ $count ->
      [one] { $count } Konflikt
     *[other] { $count } Konflikte
    }`,
    previousWithKey: 'Vorheriger Konflikt ( [ )',
    nextWithKey: 'Nächster Konflikt ( ] )',
    oneAuthor: '{ $name } hat diese Versionen getrennt gespeichert, bevor sie synchronisiert wurden.',
    severalAuthors: '{ $names } haben { $subject } unabhängig voneinander bearbeitet.',
    disputants: '{ $names } haben { $subject } unterschiedlich geändert.',
    noOriginal: 'Das Original ist nicht verfügbar.',
    resolvedDifferently: 'Derselbe Konflikt wurde von { $names } unterschiedlich gelöst.',
    chose: '{ $value } gewählt von { $names }',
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
      'Jemand hat { $subject } inzwischen bearbeitet. Wenn Sie trotzdem speichern, bleibt die neue Version als Konflikt erhalten.',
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
    inVersionOf: 'in der Version von { $name }',
    inYourVersion: 'in Ihrer Version',
    inLetteredVersion: 'in „{ $name }“',
    twoNames: '{ $first } und { $second }',
    nameAndMore: `{ $count ->
      [one] { $name } und eine weitere Person
     *[other] { $name } und { $count } weitere
    }`,
    you: 'Sie',
    moreActions: 'Weitere Aktionen',
    answerFrom: 'Rest lösen mit der Version von',
    wholeVersionOpen: 'Ganze Version übernehmen…',
    wholeVersion: 'Ganze Version übernehmen',
    useVersion: 'Version übernehmen',
    discards: `{ $count ->
      [0] Es werden keine Änderungen verworfen.
      [one] { $count } Änderung wird verworfen:
     *[other] { $count } Änderungen werden verworfen:
    }`,
    deletion: 'Löschung',
    editedVersion: 'Bearbeitete Version',
    clockOff: 'Uhr derzeit { $offset }',
    clockAhead: 'Uhr geht mindestens { $span } vor',
    clockBeforeBase: '{ $span } vor dem Original datiert',
    differences: 'Unterschiede',
    nothingDiffers: 'Alle Versionen sind identisch. Speichern Sie, um sie zusammenzuführen.',
    versions: 'Versionen',
    result: 'Ergebnis',
    deleted: 'gelöscht',
    empty: 'leer',
    removed: 'entfernt',
    removedText: 'Entfernt: { $text }',
    noSuchField: 'nicht gesetzt',
    keepOrDelete: 'Möchten Sie { $subject } behalten oder löschen?',
    youDeleted: 'Sie haben { $subject } gelöscht. Gleichzeitig gab es Änderungen von { $names }.',
    youEdited: 'Während Ihrer Bearbeitung wurde { $subject } von { $names } gelöscht.',
    deletedAndEdited: 'Während der Bearbeitung durch { $editors } wurde { $subject } von { $deleters } gelöscht.',
    keepIt: 'Behalten',
    deleteIt: 'Löschen',
    whySameNumber: 'Dieselbe Zahl wurde mehrfach eingegeben. Soll die Änderung einmal oder je Person zählen?',
    whyInterdependent: 'Diese Änderung widerspricht möglicherweise einer Änderung in einer anderen Version.',
    allChanges: 'Alle Änderungen zählen',
    sumOfMany: '{ $base } mit { $count } Änderungen = { $result }',
    keepBoth: 'Beide behalten',
    keepAll: 'Alle behalten',
    anotherValue: 'Anderer Wert…',
    anotherText: 'Eigener Text…',
    typedValue: 'Ihre Eingabe',
    reviewTyped: 'Seit Ihrer Eingabe ist eine neue Version eingetroffen.',
    confirmTyped: 'Eingabe behalten',
    endBeforeStart: 'Das Ende liegt vor dem Beginn.',
    unplaced:
      'Die Versionen haben sich geändert, und Ihre Eingabe ist nicht mehr Teil des Ergebnisses. Kopieren Sie sie bei Bedarf.',
    copy: 'Kopieren',
    copied: 'Kopiert.',
    copyFailed: 'Kopieren fehlgeschlagen. Markieren Sie den Text und kopieren Sie ihn manuell.',
    resultInvalid: 'Ungültiger Wert',
    resultOf: 'Ergebnis für { $label }',
    resultOfAsJson: 'Ergebnis für { $label }, als JSON',
    editResult: 'Ergebnis für { $label } bearbeiten:',
    cannotAdd: 'Beim Zusammenführen können Sie nicht addieren oder subtrahieren. Geben Sie den Endwert ein.',
    invalidJson: 'Geben Sie gültiges JSON ein. Setzen Sie Text in "Anführungszeichen".',
    preview: 'Ergebnisvorschau',
    previewDelete: 'Beim Speichern wird { $subject } gelöscht. Sie können das danach rückgängig machen.',
    ask: `{ $count ->
      [0] Jemanden fragen
      [one] { $name } fragen
     *[other] Die anderen fragen
    }`,
    askText: 'Welche Version ist richtig?',
    undecided: 'Offen',
    versionKeepsTitle: 'Die Version von { $name } behält diesen Titel.',
    othersGetTitles: `{ $count ->
      [one] Die andere Version wird separat gespeichert, mit dem Namen des Verfassers im Titel.
     *[other] Die anderen { $count } Versionen werden separat gespeichert, mit dem Namen des Verfassers im Titel.
    }`,
    allDecided: 'Alles gelöst',
    openCount: '{ $count } offen',
    resolvedOfTotal: '{ $count } von { $total } gelöst',
    autoMerged: `{ $count ->
      [one] { $count } Änderung automatisch zusammengeführt
     *[other] { $count } Änderungen automatisch zusammengeführt
    }`,
    overruled: '{ $count } überschrieben',
    allOverruled: `{ $count ->
      [one] { $count } automatische Änderung überschrieben
     *[other] { $count } automatische Änderungen überschrieben
    }`,
    autoMergedCount: '{ $count } automatisch zusammengeführt',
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
    commandPrevious: 'Vorheriger Konflikt',
    commandNext: 'Nächster Konflikt',
  },
} satisfies Translation<typeof t>;
