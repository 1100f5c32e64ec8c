import type { Translation } from '../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  app: {
    everywhereAccepted: 'Alles wird auf alle Geräte synchronisiert',
    lostOnPhone:
      'Ihre Eingaben bleiben auf diesem Handy und werden synchronisiert, sobald beide Geräte im selben Netzwerk sind.',
    lostOnComputer: 'Ihre Eingaben bleiben erhalten. Ringleaf startet automatisch neu.',
    lostInBrowser: 'Ihre Eingaben bleiben in diesem Browser. Starten Sie Ringleaf neu, um fortzufahren.',
    tryNow: 'Erneut versuchen',
    wantsToJoin: '{ $person } möchte beitreten.',
    compareWords: 'Wörter vergleichen',
    readOnly: 'Dieses Gerät kann keine Änderungen speichern. { $reason }',
    backups: 'Sicherungen',
    backupsDetail: 'Einstellungen',
    restoreBackup: 'Sicherung wiederherstellen…',
    freeSpace: 'Speicherplatz freigeben',
    everywhereOffer: 'Alles auf jedem Gerät behalten ({ $size })?',
    everywhereOfferAtLeast: 'Alles auf jedem Gerät behalten (über { $size })?',
    everywhereHint:
      'So können Sie alles öffnen und bearbeiten, auch wenn andere Geräte offline sind. Das gilt für das ganze Team.',
    everywhereAccept: 'Alles behalten',
    everywhereDecline: 'Nein, danke',
    askLater: 'Später fragen',
    unsavedDrafts: `{ $others ->
      [0] Ringleaf wurde beendet, bevor Ihre Änderungen an { $title } gespeichert waren.
      [one] Ringleaf wurde beendet, bevor Ihre Änderungen an { $title } und einer weiteren Notiz gespeichert waren.
     *[other] Ringleaf wurde beendet, bevor Ihre Änderungen an { $title } und { $others } weiteren Notizen gespeichert waren.
    }`,
    readerDrafts: `{ $others ->
      [0] Ihre Änderungen an { $title } sind nicht im Team gespeichert.
     *[other] Ihre Änderungen an { $title } und { $others } weiteren sind nicht im Team gespeichert.
    }`,
    openDraft: 'Entwurf öffnen',
    archived: 'Auf diesem Gerät gibt es archivierte Daten.',
    archivedOfTeam: 'Auf diesem Gerät gibt es archivierte Daten des Teams „{ $team }“.',
    archivedWithoutTeam: 'Erstellen Sie ein Team oder treten Sie einem bei, um sie wiederherzustellen.',
    archivedHint: 'Möglicherweise ist das die einzige Kopie.',
    restoreArchived: 'Wiederherstellen…',
    dismissArchived: 'Ausblenden',
    newerRelease: '{ $summary }. Aktualisieren Sie dieses Gerät bei Gelegenheit. Bis dahin geht nichts verloren.',

    foldersLoading: 'Ordner werden geladen…',
    foldersFailed: 'Ordner konnten nicht geladen werden',
    firstNote: 'Schreiben Sie die erste Notiz Ihres Teams',
    firstNoteHint:
      'Notizen werden automatisch gespeichert und mit Ihrem Team synchronisiert. Zum Importieren aus einer anderen App ziehen Sie deren Export oder einen Ordner hierher.',
    firstNoteAlone: 'Schreiben Sie Ihre erste Notiz',
    firstNoteHintAlone:
      'Ihre Notizen bleiben privat auf diesem Gerät, bis Sie jemanden einladen. Zum Importieren aus einer anderen App ziehen Sie deren Export oder einen Ordner hierher.',
    writeNote: 'Neue Notiz',
    startTable: 'Neue Tabelle…',
    inviteFirst: 'Einladen…',
    importFirstFile: 'Importieren…',
    nothingToRead: 'Noch keine Notizen',
    nothingToReadHint: 'Die Notizen Ihres Teams erscheinen hier.',
    chooseToRead: 'Wählen Sie eine Notiz aus der Liste.',
    readerKeys: '<choose/> zum Auswählen, <open/> zum Öffnen',
    readOnlyMark: 'Schreibgeschützt',
    recentWork: 'Zuletzt verwendet',
    noRecentWorkHint: 'Elemente, die Sie öffnen, erscheinen hier.',
    nothingOpen: 'Keine Notiz ausgewählt',
    nothingOpenHint: 'Wählen Sie eine Notiz aus der Liste oder erstellen Sie eine neue.',
    listKeys: '<choose/> zum Auswählen, <open/> zum Öffnen, <create/> zum Erstellen',

    palette: 'Suche und Befehle',
    palettePlaceholder: 'Suchen oder Befehl ausführen…',
    results: 'Ergebnisse',

    newFromTemplate: 'Neue Notiz aus Vorlage: { $name }',
    taggedCount: `{ $count ->
      [one] { $count } Notiz
     *[other] { $count } Notizen
    }`,
    searching: 'Suche läuft…',
    searchFailed: 'Die Suche ist fehlgeschlagen. { $reason }',
    indexing: 'Die Indexierung läuft noch. Die Ergebnisse sind möglicherweise unvollständig.',
    noResults: 'Keine Ergebnisse für „{ $query }“.',

    mainNavigation: 'Hauptmenü',
    search: 'Suchen',
    inOtherTeam: 'In „{ $team }“',
    conflictCountUnit: 'mit Konflikt',
    unreadCountUnit: 'ungelesen',
    inComment: 'Kommentar: { $text }',
    inboxPartial: 'Möglicherweise fehlen Erwähnungen und Doppelbuchungen, weil einige Geräte nicht geantwortet haben.',
    inboxLoading: 'Posteingang wird geladen …',
    inboxEmpty: 'Alles erledigt',
    inboxEmptyHint: 'Hier erscheinen Konflikte, Erinnerungen und Erwähnungen.',
    dueCountUnit: 'fällig',
    new: 'Neu',
    newFolder: 'Neuer Ordner',
    guide: 'Hilfe',
    switchTheme: `{ $theme ->
      [light] Design: Hell
      [dark] Design: Dunkel
     *[system] Design: System
    }`,

    startFailedOnPhone:
      'Prüfen Sie, ob der Computer eingeschaltet und im selben Netzwerk ist. Die Verbindung wird automatisch erneut versucht.',
    startFailed:
      'Die Verbindung wird automatisch erneut versucht. Falls das Problem bestehen bleibt, starten Sie Ringleaf neu.',
    noToken: 'Token erforderlich',
    noTokenText:
      'Ergänzen Sie die Adresse um ?token= und das Token aus der Datei http-token im Datenordner von Ringleaf.',
    tryAgainNow: 'Erneut versuchen',
    starting: 'Ringleaf wird gestartet',

    unsavedTyping: 'Noch nicht gespeichert',
    unsavedTypingHint:
      'Ihre letzten Änderungen sind noch nicht gespeichert. Sie liegen nur als Entwurf auf diesem Gerät.',
    safeToClose: 'Kann Ringleaf beendet werden?',
    stopped: 'Ringleaf läuft nicht',
    devicesOnline: `{ $count ->
      [one] { $online } von 1 Gerät online
     *[other] { $online } von { $count } Geräten online
    }`,
    stoppedHint:
      'Der Status ist nicht verfügbar, weil Ringleaf nicht läuft. Gespeicherte Änderungen liegen auf diesem Gerät und werden nach dem Neustart synchronisiert.',

    setTheme: `{ $theme ->
      [light] Helles Design
      [dark] Dunkles Design
     *[system] Systemdesign
    }`,
    goTo: 'Gehe zu',
    writeGroup: 'Erstellen',
    teamGroup: 'Team',
    appearanceGroup: 'Darstellung',
    helpGroup: 'Hilfe',
    folderGroup: 'Ordner',
    tableGroup: 'Tabelle',
    viewOf: 'Ansicht in { $table }',
    homeDetail: 'Zuletzt verwendet, Änderungen',
    inboxDetail: 'Konflikte und Fälligkeiten',
    inboxKeywords: 'conflicts, siblings, zusammenführen',
    ringScreenDetail: 'Wo Kopien liegen',
    ringDetail: 'Ring',
    ringSection: `{ $section ->
      [replicas] Replikate und Versionsvektoren
      [hints] Hints für Offline-Geräte
     *[repair] Reparatur von Replikaten
    }`,
    ringKeywords: `{ $section ->
      [replicas] Replikation, Vektoruhren, replicas
      [hints] Hinweise, hinted handoff
     *[repair] jetzt reparieren, Abgleich, repair, Merkle
    }`,
    quorums: 'Lese- und Schreibquorum',
    advancedGroup: 'Erweitert',
    exportFile: 'Exportieren',
    exportFileDetail: 'Alles oder einen Ordner',
    restoreToTime: 'Früheren Stand wiederherstellen',
    importFile: 'Importieren',
    importFileDetail: 'Ordner, andere Apps, Sicherungen',
    rejoin: 'Team erneut beitreten',
    invite: 'Ins Team einladen',
    letIn: 'Gerät in der Nähe hinzufügen',
    letInDetail: 'Ohne Link einladen',
    openInvitations: 'Einladungen',
    connectionHelp: 'Verbindungshilfe',
    connectionHelpDetail: 'Probleme beim Synchronisieren beheben',
    openGuide: 'Hilfe öffnen',
    shortcuts: 'Tastenkürzel',
  },
} satisfies Translation<typeof t>;
