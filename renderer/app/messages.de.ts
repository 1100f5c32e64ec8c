import type { Translation } from '../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  app: {
    everywhereAccepted: 'Jedes Gerät erhält jetzt seine Kopien.',
    lostOnPhone:
      'Ihre Eingaben bleiben auf diesem Handy. Es geht von selbst weiter, sobald beide im selben Netzwerk sind.',
    lostOnComputer: 'Ihre Eingaben bleiben erhalten. Es wird von selbst neu gestartet.',
    lostInBrowser: 'Ihre Eingaben bleiben erhalten. Falls Ringleaf beendet wurde, starten Sie es neu.',
    tryNow: 'Jetzt versuchen',
    wantsToJoin: '{ $person } möchte beitreten.',
    compareWords: 'Wörter vergleichen',
    readOnly: 'Dieses Gerät kann zurzeit nicht speichern: { $reason }',
    backups: 'Sicherungen',
    backupsDetail: 'In den Einstellungen',
    restoreBackup: 'Sicherung wiederherstellen…',
    freeSpace: 'Platz schaffen',
    everywhereOffer: 'Alles auf jedem Gerät aufbewahren? { $size }',
    everywhereOfferAtLeast: 'Alles auf jedem Gerät aufbewahren? Über { $size }',
    everywhereHint:
      'Dann lässt sich alles öffnen und ändern, auch wenn andere Geräte aus sind. Die Antwort gilt für das ganze Team.',
    everywhereAccept: 'Alles aufbewahren',
    everywhereDecline: 'So lassen',
    askLater: 'Später fragen',
    unsavedDrafts: `{ $others ->
      [0] Ihre Eingaben in { $title } wurden vor dem Schließen von Ringleaf nicht gespeichert.
      [one] Ihre Eingaben in { $title } und einer weiteren Notiz wurden vor dem Schließen von Ringleaf nicht gespeichert.
     *[other] Ihre Eingaben in { $title } und { $others } weiteren Notizen wurden vor dem Schließen von Ringleaf nicht gespeichert.
    }`,
    readerDrafts: `{ $others ->
      [0] Was Sie in { $title } geschrieben haben, ist nicht für das Team gespeichert.
     *[other] Was Sie in { $title } und { $others } weiteren geschrieben haben, ist nicht für das Team gespeichert.
    }`,
    openDraft: 'Öffnen',
    archived: 'Auf diesem Computer liegen Einträge von früher.',
    archivedOfTeam: 'Auf diesem Computer liegen frühere Einträge des Teams „{ $team }“.',
    archivedWithoutTeam:
      'Sie bleiben erhalten. Gründen Sie ein Team oder treten Sie einem bei, um sie wiederherzustellen.',
    archivedHint: 'Manche davon gibt es vielleicht nur hier.',
    restoreArchived: 'Wiederherstellen…',
    dismissArchived: 'Dort lassen',
    newerRelease: '{ $summary }. Aktualisieren Sie bei Gelegenheit auch hier; bis dahin geht nichts verloren.',

    foldersLoading: 'Ordner werden gelesen…',
    foldersFailed: 'Die Ordner konnten nicht gelesen werden',
    firstNote: 'Schreiben Sie die erste Notiz Ihres Teams',
    firstNoteHint:
      'Sie speichert sich selbst und ist kurz darauf auf den Geräten Ihres Teams. Für den Umzug aus einer anderen App ziehen Sie deren Export oder einen Ordner hierher.',
    firstNoteAlone: 'Schreiben Sie Ihre erste Notiz',
    firstNoteHintAlone:
      'Ihre Notizen hier sind privat: Sie bleiben auf diesem Gerät, solange Sie niemanden einladen. Für den Umzug aus einer anderen App ziehen Sie deren Export oder einen Ordner hierher.',
    writeNote: 'Notiz schreiben',
    startTable: 'Tabelle anlegen…',
    inviteFirst: 'Jemanden einladen…',
    importFirstFile: 'Importieren…',
    nothingToRead: 'Noch nichts zu lesen',
    nothingToReadHint: 'Was Ihr Team schreibt, erscheint hier.',
    chooseToRead: 'Wählen Sie eine Notiz aus der Liste.',
    readerKeys: '<choose/> zum Auswählen, <open/> zum Öffnen',
    readOnlyMark: 'Nur lesen',
    recentWork: 'Zuletzt verwendet',
    noRecentWork: 'Machen Sie weiter, wo Sie aufgehört haben',
    noRecentWorkHint: 'Seiten, die Sie öffnen, erscheinen hier.',
    nothingOpen: 'Nichts geöffnet',
    nothingOpenHint: 'Wählen Sie eine Notiz aus der Liste oder beginnen Sie eine neue.',
    listKeys: '<choose/> zum Auswählen, <open/> zum Öffnen, <create/> für eine neue',

    palette: 'Suche und Befehle',
    palettePlaceholder: 'Wort suchen oder Befehl ausführen…',
    results: 'Ergebnisse',

    newFromTemplate: 'Neue Notiz aus Vorlage: { $name }',
    taggedCount: `{ $count ->
      [one] { $count } Notiz
     *[other] { $count } Notizen
    }`,
    searching: 'Suche läuft…',
    searchFailed: 'Ihre Notizen konnten nicht durchsucht werden. { $reason }',
    indexing: 'Der Index wird erstellt: Gleich gibt es vielleicht mehr Treffer.',
    noResults: 'Nichts auf diesem Gerät enthält „{ $query }“.',

    mainNavigation: 'Hauptmenü',
    search: 'Suchen',
    inOtherTeam: 'In „{ $team }“',
    conflictCountUnit: 'zusammenzuführen',
    unreadCountUnit: 'ungelesen',
    inComment: 'Kommentar: { $text }',
    dueCountUnit: 'fällig',
    new: 'Neu',
    folders: 'Ordner',
    newFolder: 'Neuer Ordner',
    guide: 'Wie geht …?',
    switchTheme: `{ $theme ->
      [light] Design: hell
      [dark] Design: dunkel
     *[system] Design: wie das System
    }`,

    startFailedOnPhone:
      'Er muss eingeschaltet und im selben Netzwerk wie dieses Gerät sein. Es wird von selbst erneut versucht.',
    startFailed: 'Es wird von selbst erneut versucht. Wenn das so bleibt, starten Sie Ringleaf neu.',
    tryAgainNow: 'Jetzt erneut versuchen',
    starting: 'Ringleaf wird gestartet',

    unsavedTyping: 'Noch nicht gespeichert',
    unsavedTypingHint: 'Noch nicht. Eine Eingabe ist nicht gespeichert und deshalb nur ein Entwurf auf diesem Gerät.',
    safeToClose: 'Kann dieses Gerät ausgeschaltet werden?',
    stopped: 'Ringleaf läuft nicht',
    devicesOnline: `{ $count ->
      [one] { $online } von 1 Gerät da
     *[other] { $online } von { $count } Geräten da
    }`,
    stoppedHint:
      'Ringleaf läuft auf diesem Computer nicht, daher ist das unbekannt. Gespeichertes liegt auf dieser Festplatte; wartende Kopien werden gesendet, sobald es wieder läuft.',

    setTheme: `{ $theme ->
      [light] Helles Design
      [dark] Dunkles Design
     *[system] Design des Systems
    }`,
    goTo: 'Gehe zu',
    writeGroup: 'Schreiben',
    teamGroup: 'Team',
    appearanceGroup: 'Aussehen',
    helpGroup: 'Hilfe',
    folderGroup: 'Ordner',
    tableGroup: 'Tabelle',
    viewOf: 'Ansicht von { $table }',
    homeDetail: 'Zuletzt verwendet, Änderungen',
    inboxDetail: 'Konflikte, fällig',
    inboxKeywords: 'conflicts, siblings',
    ringDetail: 'Ring',
    ringSection: `{ $section ->
      [replicas] Replikate und Versionsvektoren
      [hints] Hints für abwesende Geräte
     *[repair] Reparatur der Kopien
    }`,
    ringKeywords: `{ $section ->
      [replicas] Replikation, Vektoruhren, replicas
      [hints] Hinweise, hinted handoff
     *[repair] jetzt reparieren, Abgleich, repair, Merkle
    }`,
    quorums: 'Quorum für Lesen und Schreiben',
    advancedGroup: 'Erweitert',
    exportFile: 'In eine Datei exportieren',
    exportFileDetail: 'Alles oder einen Ordner',
    restoreToTime: 'Auf einen Zeitpunkt zurücksetzen',
    importFile: 'Importieren',
    importFileDetail: 'Ordner, andere Apps, Sicherungen',
    rejoin: 'Dem Team wieder beitreten',
    invite: 'Ins Team einladen',
    letIn: 'Gerät in der Nähe hinzufügen',
    letInDetail: 'Ohne Link einladen',
    openInvitations: 'Offene Einladungen',
    connectionHelp: 'Verbindungshilfe',
    connectionHelpDetail: 'Warum kommen Änderungen nicht an?',
    openGuide: 'Wie geht …? Die Anleitung',
    shortcuts: 'Tastenkürzel',
  },
} satisfies Translation<typeof t>;
