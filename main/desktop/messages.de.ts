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
    exportRecords: 'Exportieren…',
    print: 'Drucken…',
    palette: 'Suche und Befehle…',
    guide: 'Ringleaf-Hilfe',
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

    contextPastePlain: 'Als reinen Text einfügen',
    contextSelectAll: 'Alles auswählen',
    noSuggestions: 'Keine Vorschläge',
    addToDictionary: 'Zum Wörterbuch hinzufügen',
    lookUp: '„{ $text }“ nachschlagen',

    trayOpen: 'Ringleaf öffnen',
    trayPause: 'Benachrichtigungen pausieren',
    inTeam: '{ $team }: { $text }',
    teamLocked: 'Passphrase erforderlich',
    teamFailed: 'Start fehlgeschlagen',
    trayQuit: 'Beenden',
    trayConflicts: `{ $count ->
      [one] 1 Konflikt
     *[other] { $count } Konflikte
    }`,
    starting: 'Wird gestartet…',
    stopped: 'Angehalten',
    noTeam: 'Noch in keinem Team',
    hintsQueued: 'Kann beendet werden. Einige Geräte werden später synchronisiert',
    alone: 'Noch keine anderen Geräte',
    isolated: 'Keine anderen Geräte online',
    fetching: 'Teamdaten werden synchronisiert…',
    uploads: `{ $state ->
      [paused] Upload angehalten
      [failed] Upload fehlgeschlagen
     *[running] Wird hochgeladen…
    }`,
    inSync: `{ $count ->
      [one] Mit 1 anderen Gerät synchronisiert
     *[other] Mit { $count } anderen Geräten synchronisiert
    }`,
    removed: 'Dieses Gerät wurde aus dem Team entfernt',
    readOnly: 'Dieses Gerät kann keine Änderungen speichern',

    conflictTitle: `{ $count ->
      [one] 1 neuer Konflikt
     *[other] { $count } neue Konflikte
    }`,
    unstoredTitle: 'Ihre letzten Änderungen konnten nicht gespeichert werden',
    unstoredBody: 'Details finden Sie in Ringleaf.',
    mirrorPaused: 'Ein Spiegelordner ist pausiert',
    mirrorPausedNamed: 'Die Synchronisierung von „{ $folder }“ ist pausiert',
    mirrorPausedBody: 'Ihre Änderungen werden nicht synchronisiert. Entscheiden Sie in Ringleaf, wie es weitergeht.',
    openElsewhere: 'Ein Teammitglied hat diese Datei geöffnet',
    openElsewhereNamed: `{ $count ->
      [one] { $names } hat { $file } geöffnet
     *[other] { $names } haben { $file } geöffnet
    }`,
    openElsewhereBody: 'Wenn Sie ebenfalls Änderungen speichern, müssen Sie zwischen zwei Versionen wählen.',
    conflictBody: 'Öffnen Sie Ringleaf, um die Versionen zu prüfen.',
    conflictMore: 'und { $count } weitere',
    notificationFailed: 'Eine Benachrichtigung konnte nicht angezeigt werden.',

    closeToTray: 'Soll Ringleaf weiterlaufen, wenn Sie das Fenster schließen?',
    closeToTrayDetail:
      'Ringleaf bleibt im Infobereich und synchronisiert weiter mit Ihrem Team. Sie können das in den Einstellungen ändern.',
    keepRunning: 'Weiterlaufen lassen',
    quitWhenClosed: 'Beim Schließen beenden',
    cancel: 'Abbrechen',
    diagnosticsTitle: 'Diagnosedaten speichern',
    diagnosticsSaved: 'Diagnosedaten gespeichert. Prüfen Sie die Datei, bevor Sie sie weitergeben.',
    diagnosticsFailed: 'Die Diagnosedaten konnten nicht gespeichert werden.',
    settingFailed: 'Die Einstellung konnte nicht gespeichert werden.',
    loginNeedsDefaultFolder: 'Unter macOS kann Ringleaf nur mit dem Standard-Datenordner bei der Anmeldung starten',
    saveFile: '{ $name } speichern',
    fileTruncated: 'Die Datei ist unvollständig.',
    memberStarting: 'Ringleaf wird noch gestartet. Versuchen Sie es gleich erneut.',
    copiesChanged: 'Aus Ringleaf geöffnete Dateien haben nicht synchronisierte Änderungen',
    copiesChangedDetail:
      'Um die Änderungen mit Ihrem Team zu teilen, fügen Sie die Dateien erneut zu Ringleaf hinzu. Diese Kopien bleiben auf diesem Gerät, bis Sie sie löschen:',
    showFiles: 'Dateien anzeigen',
    remindLater: 'Beim nächsten Start erinnern',
    upgraded: 'Ringleaf wurde aktualisiert',
    upgradedDetail: 'Starten Sie Ringleaf neu, um die neue Version zu verwenden.',
    restartNow: 'Jetzt neu starten',
    later: 'Später',

    keyring: 'System-Schlüsselbund',
    kwallet: 'KWallet',
    macKeychain: 'macOS-Schlüsselbund',
    windowsKeychain: 'Windows-Datenschutz-API',
    noKeychain: 'In dieser Sitzung wurde kein Schlüsselbund gefunden.',
    keychainDenied:
      'Kein Zugriff ({ $keychain }). Der Dienst ist gesperrt oder läuft nicht, oder der Zugriff wurde verweigert. Entsperren Sie ihn, beenden Sie Ringleaf und öffnen Sie es erneut.',
    keychainUnreliable:
      'Der Schlüsselbund hat den Schlüssel nicht korrekt gespeichert. Verwenden Sie stattdessen eine Passphrase.',

    quitTitle: 'Ringleaf wird beendet',
    quitting: 'Wird beendet…',
    handingOver: 'Wird synchronisiert',
    wait: 'Warten',
    quitAnyway: 'Trotzdem beenden',
    keepOpen: 'Geöffnet lassen',
    quitDeadline:
      'Ringleaf wird spätestens in { $limit } beendet. Übrige Änderungen bleiben auf diesem Gerät und werden beim nächsten Start synchronisiert.',
    unsavedTyping: 'Ihre Änderungen sind noch nicht gespeichert',
    unsavedTypingDetail:
      'Ringleaf wird nach dem Speichern beendet, spätestens in { $limit }. Ungespeicherte Änderungen liegen nur als Entwurf auf diesem Gerät.',
    converting: 'Verschlüsselung wird umgestellt',
    convertingDetail:
      'Ringleaf wird danach beendet, spätestens in { $limit }. Wenn Sie jetzt beenden, gehen keine gespeicherten Daten verloren, aber Sie müssen die Verschlüsselung möglicherweise erneut umstellen.',
    filesInTransit: 'Es werden noch Dateien übertragen',
    filesInTransitDetail:
      'Ringleaf wird nach der Übertragung beendet. Wenn Sie jetzt beenden, müssen Sie unvollständige Dateien erneut hinzufügen oder speichern.',
    uploadsStalled: 'Einige Uploads sind nicht abgeschlossen',
    uploadsStalledDetail:
      'Sie wurden angehalten oder sind fehlgeschlagen. Wenn Sie jetzt beenden, müssen Sie diese Dateien erneut hinzufügen.',
    reloadDuringUploads: 'Neu laden und die Uploads abbrechen?',
    reloadDuringUploadsDetail: 'Unvollständige Dateien müssen Sie erneut hinzufügen.',
    minutes: '{ $count } Minuten',
    seconds: '{ $count } Sekunden',

    safeModeTitle: 'Ringleaf (abgesicherter Modus)',
    cannotStart: 'Ringleaf kann auf diesem Gerät nicht starten',
    safeModeIntro: 'Ihre Daten sind unverändert. Die Synchronisierung pausiert, bis das Problem behoben ist.',
    reason: 'Ursache',
    noReason: 'Das Problem scheint behoben zu sein. Versuchen Sie es erneut.',
    dataFolder: 'Datenordner: <code>{ $path }</code>',
    dataFolderUnusable: 'Der Datenordner lässt sich nicht verwenden: { $reason }',
    storeLocked:
      'Ein anderes Programm hat die Daten von Ringleaf gesperrt, etwa ein Virenscanner, ein Backup-Programm oder Ringleaf in der Befehlszeile. Beenden Sie das Programm oder warten Sie, bis es fertig ist, und versuchen Sie es dann erneut.',
    tryAgain: 'Erneut versuchen',
    showDataFolder: 'Datenordner anzeigen',

    unlockTitle: 'Ringleaf entsperren',
    unlockHeading: 'Dieses Gerät entsperren',
    unlockIntro: 'Geben Sie Ihre Passphrase ein, um den Schlüssel dieses Geräts zu entsperren und Ringleaf zu starten.',
    passphrase: 'Passphrase',
    unlock: 'Entsperren',
    unlocking: 'Wird entsperrt…',
    wrongPassphrase: 'Falsche Passphrase. Versuchen Sie es erneut.',
    lostHeading: 'Passphrase vergessen?',
    lostEncrypted:
      'Die Daten auf diesem Computer sind verschlüsselt. Mit Ihren 12 Entsperrwörtern können Sie sie entsperren und eine neue Passphrase festlegen.',
    useWords: 'Entsperrwörter verwenden…',
    lostWords:
      'Ohne diese Wörter lassen sich die Daten nicht wiederherstellen. Beenden Sie Ringleaf, benennen Sie den Datenordner um und treten Sie Ihrem Team mit einer neuen Einladung bei. Alles, was die anderen Geräte haben, wird dann synchronisiert.',
    lostIntro: 'Ihre Passphrase lässt sich nicht wiederherstellen, die Daten auf diesem Gerät aber schon:',
    lostQuit: 'Öffnen Sie den Datenordner und beenden Sie Ringleaf.',
    lostRename: 'Benennen Sie die Datei <code>identity.key</code> um, etwa in <code>identity.key.old</code>.',
    lostRejoin:
      'Starten Sie Ringleaf und treten Sie Ihrem Team mit einer neuen Einladung bei. Falls dies Ihr einziges Gerät war, erstellen Sie ein Team. Ringleaf bietet dann an, Ihre Daten wiederherzustellen.',
  },
} satisfies Translation<typeof t>;
