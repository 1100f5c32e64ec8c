import type { Translation } from '../shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  desktop: {
    fileMenu: '&Datei',
    editMenu: '&Bearbeiten',
    viewMenu: '&Ansicht',
    goMenu: '&Gehe zu',
    windowMenu: '&Fenster',
    helpMenu: '&Hilfe',
    licence: 'Freie Software unter der MIT-Lizenz',
    settings: 'Einstellungen…',
    newNote: 'Neue Notiz',
    import: 'Importieren…',
    exportRecords: 'Einträge exportieren…',
    print: 'Drucken…',
    palette: 'Suchen oder ausführen…',
    guide: 'Wie kann ich …?',
    shortcuts: 'Tastenkürzel',
    saveDiagnostics: 'Diagnosedaten speichern…',
    showLog: 'Protokoll anzeigen',
    substitutions: 'Ersetzungen',
    speech: 'Sprachausgabe',

    about: 'Über Ringleaf',
    services: 'Dienste',
    hide: 'Ringleaf ausblenden',
    hideOthers: 'Andere ausblenden',
    unhide: 'Alle einblenden',
    quit: `{ $platform ->
      [darwin] Ringleaf beenden
     *[other] Beenden
    }`,
    close: `{ $platform ->
      [darwin] Fenster schließen
     *[other] Schließen
    }`,
    undo: 'Rückgängig',
    redo: 'Wiederholen',
    cut: 'Ausschneiden',
    copy: 'Kopieren',
    paste: 'Einfügen',
    pasteAndMatchStyle: 'Einfügen und Stil anpassen',
    delete: 'Löschen',
    selectAll: 'Alles auswählen',
    showSubstitutions: 'Ersetzungen einblenden',
    toggleSmartQuotes: 'Intelligente Anführungszeichen',
    toggleSmartDashes: 'Intelligente Bindestriche',
    toggleTextReplacement: 'Textersetzung',
    startSpeaking: 'Sprachausgabe starten',
    stopSpeaking: 'Sprachausgabe stoppen',
    resetZoom: 'Originalgröße',
    zoomIn: 'Vergrößern',
    zoomOut: 'Verkleinern',
    togglefullscreen: 'Vollbild ein/aus',
    reload: 'Neu laden',
    toggleDevTools: 'Entwicklertools ein/aus',
    minimize: 'Minimieren',
    zoom: 'Zoomen',
    front: 'Alle nach vorne bringen',

    contextPastePlain: 'Ohne Formatierung einfügen',
    contextSelectAll: 'Alles auswählen',
    noSuggestions: 'Keine Vorschläge',
    addToDictionary: 'Zum Wörterbuch hinzufügen',
    lookUp: '„{ $text }“ nachschlagen',

    trayOpen: 'Ringleaf öffnen',
    trayPause: 'Benachrichtigungen pausieren',
    inTeam: '{ $team }: { $text }',
    teamLocked: 'Wartet auf die Passphrase',
    teamFailed: 'Konnte nicht starten',
    trayQuit: 'Beenden',
    trayConflicts: `{ $count ->
      [one] 1 Konflikt
     *[other] { $count } Konflikte
    }`,
    starting: 'Startet…',
    stopped: 'Angehalten',
    noTeam: 'Noch in keinem Team',
    hintsQueued: `Kann beendet werden. { $count ->
      [one] 1 Änderung wird später synchronisiert
     *[other] { $count } Änderungen werden später synchronisiert
    }`,
    alone: 'Noch ist niemand sonst im Team',
    isolated: 'Kein anderes Gerät ist erreichbar',
    fetching: 'Holt die Daten des Teams',
    inSync: `{ $count ->
      [one] Mit 1 anderen Gerät abgeglichen
     *[other] Mit { $count } anderen Geräten abgeglichen
    }`,
    removed: 'Dieses Gerät wurde aus seinem Team entfernt',
    readOnly: 'Dieses Gerät speichert zurzeit nichts',

    conflictTitle: `{ $count ->
      [one] Ein Eintrag wurde von zwei Personen geändert
     *[other] { $count } Einträge wurden von zwei Personen geändert
    }`,
    unstoredTitle: 'Ihr letzter Stand ist nicht übernommen',
    unstoredBody: 'Öffnen Sie Ringleaf, um den Grund zu sehen.',
    conflictBody: 'Öffnen Sie Ringleaf zum Zusammenführen.',
    conflictMore: 'und { $count } weitere',
    notificationFailed: 'Das System hat eine Benachrichtigung nicht angezeigt.',

    closeToTray: 'Soll Ringleaf weiterlaufen, wenn das Fenster geschlossen wird?',
    closeToTrayDetail:
      'Es bleibt im Infobereich, damit Änderungen Ihres Teams weiter ankommen und Ihre die anderen erreichen. Sie können das in den Einstellungen ändern.',
    keepRunning: 'Weiterlaufen lassen',
    quitWhenClosed: 'Beim Schließen beenden',
    cancel: 'Abbrechen',
    diagnosticsTitle: 'Diagnosedaten speichern',
    diagnosticsSaved: 'Die Diagnosedaten wurden gespeichert. Sehen Sie sie durch, bevor Sie sie weitergeben.',
    diagnosticsFailed: 'Die Diagnosedaten konnten nicht gespeichert werden.',
    settingFailed: 'Die Einstellung konnte nicht gespeichert werden.',
    loginNeedsDefaultFolder: 'macOS startet bei der Anmeldung nur den üblichen Datenordner',
    saveFile: '{ $name } speichern',
    fileTruncated: 'Die Datei ist unvollständig.',
    memberStarting: 'Ringleaf startet gerade. Versuchen Sie es erneut.',
    copiesChanged: 'Dateien, die Sie aus Ringleaf geöffnet haben, wurden geändert',
    copiesChangedDetail:
      'Ihr Team hat diese Änderungen nicht. Um sie zu teilen, fügen Sie die Dateien erneut zu Ringleaf hinzu. Sie bleiben hier, bis Sie sie löschen:',
    showFiles: 'Dateien anzeigen',
    remindLater: 'Beim nächsten Start erinnern',

    keyring: 'Schlüsselbund dieser Sitzung',
    kwallet: 'KWallet',
    macKeychain: 'Schlüsselbund von macOS',
    windowsKeychain: 'Datenschutz-API von Windows',
    noKeychain: 'In dieser Sitzung wurde kein Schlüsselbund gefunden.',
    keychainDenied:
      'Kein Zugriff ({ $keychain }): Der Dienst läuft nicht, ist gesperrt, oder der Zugriff wurde abgelehnt.',
    keychainFailed:
      'Der Schlüsselbund hat nichts gespeichert. Versuchen Sie es erneut oder wählen Sie eine Passphrase.',
    keychainUnreliable: 'Der Schlüsselbund hat den Schlüssel nicht behalten. Wählen Sie eine Passphrase.',

    quitTitle: 'Ringleaf wird beendet',
    quitting: 'Wird beendet…',
    handingOver: 'Übergabe',
    wait: 'Warten',
    quitAnyway: 'Trotzdem beenden',
    keepOpen: 'Geöffnet lassen',
    quitDeadline:
      'Ringleaf beendet sich spätestens in { $limit }; der Rest bleibt hier und wird beim nächsten Start übergeben.',
    unsavedTyping: 'Ihre Eingabe ist noch nicht gespeichert',
    unsavedTypingDetail:
      'Ringleaf beendet sich, sobald sie gespeichert ist, spätestens in { $limit }. Bis dahin ist sie nur ein Entwurf auf diesem Gerät.',
    converting: 'Die Verschlüsselung wird umgestellt',
    convertingDetail:
      'Beim Beenden bleiben alle gespeicherten Daten erhalten, aber Sie müssen vielleicht noch einmal umstellen. Ringleaf beendet sich danach, spätestens in { $limit }.',
    filesInTransit: 'Es werden noch Dateien übertragen',
    filesInTransitDetail:
      'Was beim Beenden unvollständig ist, muss erneut hinzugefügt oder gespeichert werden. Ringleaf beendet sich, sobald alles übertragen ist, spätestens in { $limit }.',
    minutes: '{ $count } Minuten',
    seconds: '{ $count } Sekunden',

    safeModeTitle: 'Ringleaf: abgesicherter Modus',
    cannotStart: 'Ringleaf kann auf diesem Gerät nicht starten',
    safeModeIntro: 'Ihre Einträge sind unverändert. Bis das Problem behoben ist, wird nichts gesendet oder empfangen.',
    reason: 'Ursache',
    noReason: 'Keine mehr: Versuchen Sie es erneut.',
    dataFolder: 'Datenordner: <code>{ $path }</code>',
    dataFolderUnusable: 'Der Datenordner lässt sich nicht verwenden: { $reason }',
    tryAgain: 'Erneut versuchen',
    showDataFolder: 'Datenordner anzeigen',

    unlockTitle: 'Ringleaf: entsperren',
    unlockHeading: 'Dieses Gerät entsperren',
    unlockIntro:
      'Der Schlüssel, an dem Ihr Team dieses Gerät erkennt, ist geschützt. Ringleaf startet, sobald er entsperrt ist.',
    passphrase: 'Passphrase',
    unlock: 'Entsperren',
    unlocking: 'Schlüssel wird entsperrt…',
    wrongPassphrase: 'Die Passphrase ist falsch. Nichts wurde geändert: Versuchen Sie es erneut.',
    lostHeading: 'Wenn die Passphrase verloren ist',
    lostEncrypted:
      'Die Einträge auf diesem Computer sind verschlüsselt. Seine 12 Entsperrwörter öffnen sie, und Sie wählen eine neue Passphrase.',
    useWords: 'Entsperrwörter verwenden…',
    lostWords:
      'Ohne die Wörter kann niemand sie lesen. Beenden Sie Ringleaf, benennen Sie den Datenordner um und treten Sie Ihrem Team mit einer neuen Einladung bei. Sie erhalten alles, was die anderen Geräte haben.',
    lostIntro: 'Niemand kann sie wiederherstellen, aber die Einträge auf diesem Gerät sind auch ohne sie lesbar:',
    lostQuit: 'Öffnen Sie den Datenordner und beenden Sie Ringleaf.',
    lostRename: 'Benennen Sie die Datei <code>identity.key</code> um, etwa in <code>identity.key.old</code>.',
    lostRejoin:
      'Starten Sie Ringleaf. Treten Sie Ihrem Team mit einer neuen Einladung bei oder gründen Sie eines, falls dies Ihr einziges Gerät war. Ringleaf bietet dann an, Ihre Einträge zurückzuholen.',
  },
} satisfies Translation<typeof t>;
