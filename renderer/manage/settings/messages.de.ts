import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  settings: {
    settings: 'Einstellungen',
    advanced: 'Erweitert',
    spaceHint: 'Speicherbelegung ansehen und den Papierkorb leeren.',
    advancedHint: 'Kopien, Ordner, Netzwerkadressen und den Geräteschlüssel verwalten.',

    theme: 'Design',
    systemTheme: 'System',
    systemThemeHint: 'Folgt der Systemeinstellung',
    lightTheme: 'Hell',
    darkTheme: 'Dunkel',
    language: 'Sprache',
    systemLanguage: 'Automatisch',
    systemLanguageHint: 'Verwendet die Systemsprache, falls verfügbar',
    modelTranslated: 'Mit KI übersetzt',

    namesSaved: 'Änderungen gespeichert',
    names: 'Profil',
    personName: 'Ihr Name',
    personNameExample: 'Anna Berg',
    personNameCorrected:
      'Ihr Name wurde auf einem anderen Computer geändert. Speichern Sie, um ihn auch im Versionsverlauf zu aktualisieren.',
    personNameHint: 'Optional. Wird neben Ihren Änderungen angezeigt.',
    samePersonTitle: 'Ist das dieselbe Person?',
    samePerson: 'Dieselbe Person',
    samePersonText: 'Zuweisungen, Erinnerungen und Erwähnungen von { $from } gehen an { $to }.',
    otherPerson: 'Jemand anderes',
    otherPersonText: '{ $from } behält alle Zuweisungen, Erinnerungen und Erwähnungen.',
    othersFollow:
      'Der neue Name gilt auch für { $devices }. Arbeitet dort eine andere Person namens { $from }, wählen Sie „Jemand anderes“.',
    renameOthers:
      'Ändern Sie den Namen auch auf { $devices }. Bis dahin bleibt { $from } eine eigene Person und behält alle Zuweisungen, Erinnerungen und Erwähnungen.',
    handedOn:
      'Wir empfehlen, das Team auf diesem Computer zu verlassen und neu beizutreten. Sonst erscheinen seine früheren Änderungen unter { $to }, und er behält seine Berechtigungen.',
    teammatesName:
      'In diesem Team steht dieser Name für { $name }. Wenn Sie eine andere Person meinen, brechen Sie ab und wählen Sie einen anderen Namen.',
    deviceName: 'Gerätename',
    deviceNameExample: 'Laptop am Empfang',
    deviceNameHint: 'Hilft Ihrem Team, Geräte zu unterscheiden.',
    shownAs: 'Sie werden als <strong>{ $name }</strong> angezeigt.',
    save: 'Speichern',
    relayTitle: 'Fernzugriff',
    relaySwitch: 'Dieses Gerät als Vermittler verwenden',
    relayHint:
      'Ein Vermittler verbindet Geräte in verschiedenen Netzwerken. Verwenden Sie ein Gerät, das immer läuft, etwa einen Bürocomputer.',
    relayElsewhere: '{ $name } ist bereits Vermittler für dieses Team. Ein weiterer ist nicht nötig.',
    relayForward: 'Leiten Sie im Router den <strong>TCP-Port { $port }</strong> an dieses Gerät weiter.',
    relayForwardTo: 'Leiten Sie im Router den <strong>TCP-Port { $port }</strong> an dieses Gerät weiter ({ $hosts }).',
    relayAddress: 'Öffentliche Adresse',
    relayAddressExample: 'buero.example.org',
    relayAddressHint:
      'Öffentlicher Hostname oder IP-Adresse Ihres Routers. Ergänzen Sie :PORT, wenn der externe Port abweicht.',
    relayAddressSaved: 'Öffentliche Adresse gespeichert',
    relayNoAddress:
      'Wenn dieses Gerät hinter einem Router steht, geben Sie eine öffentliche Adresse ein, damit Geräte von außerhalb es finden.',
    relayCircuits: `{ $count ->
      [0] Zurzeit läuft keine Verbindung über dieses Gerät.
      [one] Zurzeit läuft eine Verbindung über dieses Gerät.
     *[other] Zurzeit laufen { $count } Verbindungen über dieses Gerät.
    }`,

    desktop: 'Desktop',
    startAtLogin: 'Bei der Anmeldung starten',
    startsInTray: 'Startet im Infobereich, ohne Fenster.',
    startsWithWindow: 'Öffnet das Ringleaf-Fenster bei der Anmeldung.',
    closeToTray: 'Nach dem Schließen des Fensters im Infobereich weiterlaufen',
    closeToTrayHint: 'Ringleaf synchronisiert im Hintergrund weiter.',
    noTray: 'Dieser Desktop hat keinen Infobereich.',
    notifications: 'Bei fälligen Terminen und Konflikten benachrichtigen',
    notificationsHint: 'Gleichzeitige Benachrichtigungen werden zusammengefasst.',
    notificationTitles: 'Titel in Benachrichtigungen anzeigen',
    notificationTitlesHint:
      'Deaktivieren Sie dies, wenn andere Ihren Bildschirm sehen können. Dann wird nur die Anzahl angezeigt.',
    spelling: 'Rechtschreibung prüfen',
    spellingHint:
      'Gilt nach einem Neustart. Unter Windows und Linux wird das Wörterbuch von Google geladen, das dabei Ihre IP-Adresse und Sprache sieht. Ihre Eingaben werden nicht gesendet.',
    diagnosticsHint:
      'Die Diagnose enthält Versionsnummern, Zähler und die letzten Protokolleinträge, aber keine Titel, Inhalte, Einladungen oder Namen.',
    showLog: 'Protokoll anzeigen',
    saveDiagnostics: 'Diagnose speichern…',
    inBrowser:
      'Sie verwenden Ringleaf im Browser. Autostart, Benachrichtigungen und Diagnosedateien gibt es nur in der Desktop-App.',

    ringHint: 'Sehen, wo Kopien liegen und was gerade synchronisiert wird.',
    folders: 'Ordner',
    noFolderYet: 'Noch keine Ordner. Erstellen Sie zuerst eine Notiz.',
    foldersHint: 'Anzahl der Kopien und Umgang mit Konflikten festlegen.',

    devices: 'Geräte',
    allDevices: 'Alle Geräte',
    device: 'Gerät',
    machine: 'Rechner',
    partitions: 'Partitionen',
    roundTrip: 'Latenz',
    clock: 'Uhr',
    version: 'Version',
    address: 'Adresse',
    ownDevice: 'dieses Gerät',
    ownAddress: 'lokal',
    unknownAddress: 'unbekannt',

    thisDevice: 'Dieses Gerät',
    machineHint:
      'Kopien werden auf verschiedenen Rechnern gespeichert. Mitglieder auf demselben Rechner zählen als eines.',
    team: 'Team',
    dataFolder: 'Datenordner',
    dataFolderHint:
      'Enthält die Daten und den Schlüssel dieses Geräts. Starten Sie Ringleaf nie mit zwei Kopien dieses Ordners.',
    key: 'Geräteschlüssel',
    httpAccess: 'HTTP-Zugriff',
    deviceId: 'Geräte-ID',
    sixWords: 'Prüfwörter',
    sixWordsHint: 'Diese Wörter kennzeichnen den Geräteschlüssel. Teammitglieder können damit dieses Gerät überprüfen.',
    addresses: 'Adressen',
    noAddresses: 'Andere Geräte können dieses Gerät derzeit nicht erreichen.',
    copy: '{ $label } kopieren',
    copied: '{ $label } kopiert',
    copyFailed: 'Kopieren fehlgeschlagen. Markieren und kopieren Sie den Text manuell.',

    httpOff: 'Aus',
    httpOffHint:
      'Nur dieses Fenster und die Kommandozeile dieses Computers können auf Ringleaf zugreifen. Für den HTTP-Zugriff durch Programme starten Sie Ringleaf mit { $option }.',
    httpHint: 'Programme authentifizieren sich mit dem Token in { $file }.',
    httpLoopback: 'Nur dieser Computer kann sich verbinden.',
    httpExposed: 'Andere Computer können sich verbinden, und die Übertragung ist unverschlüsselt.',
    keyIsFile: 'Der Geräteschlüssel ist in dieser Datei gespeichert.',
    keyModeUnknown: 'Wer sie öffnen darf, bestimmen die Berechtigungen des Ordners.',
    keyModePrivate: 'Nur Ihr Konto auf diesem Computer darf sie öffnen (Modus 0{ $mode }).',
    keyModeOpen:
      'Andere Konten auf diesem Computer können sie öffnen (Modus 0{ $mode }). Schränken Sie die Berechtigungen der Datei ein.',
    keyFileProtection: `{ $protection ->
      [keychain] Sie ist verschlüsselt, und der Schlüsselbund dieses Computers öffnet sie.
      [passphrase] Sie ist mit einer Passphrase verschlüsselt.
     *[nothing] Sie ist unverschlüsselt: Wer sie lesen kann, kann sich als dieses Gerät ausgeben.
    }`,
    noProtection: 'Kein Schutz',
    noProtectionHint: 'Wer die Schlüsseldatei lesen kann, kann sich als dieses Gerät ausgeben.',
    keychainProtection: 'Schlüsselbund des Systems',
    passphraseProtection: 'Passphrase',
    passphraseProtectionHint: 'Wird bei jedem Start von Ringleaf abgefragt.',
    keychainNeedsDesktop: 'Nur in der Desktop-App verfügbar.',
    keychainUsable: 'Keine Eingabe nötig: { $keychain } entsperrt den Schlüssel.',
    keychainUnusable: '{ $reason } Verwenden Sie stattdessen eine Passphrase.',

    keyProtection: 'Schutz des Schlüssels',
    keyState: `{ $protection ->
      [keychain] Der Schlüssel dieses Geräts ist verschlüsselt, und der Schlüsselbund dieses Computers entsperrt ihn bei jedem Start.
      [passphrase] Der Schlüssel dieses Geräts ist mit einer Passphrase verschlüsselt. Ringleaf fragt bei jedem Start danach.
     *[nothing] Der Schlüssel dieses Geräts ist unverschlüsselt. Wer Zugriff auf die Festplatte dieses Computers hat, kann sich als dieses Gerät ausgeben.
    }`,
    protectKeyWith: 'Schutzmethode',
    removeProtection: 'Schutz entfernen',
    useKeychain: 'Schlüsselbund verwenden',
    changePassphrase: 'Passphrase ändern',
    encryptKey: 'Schlüssel verschlüsseln',
    newPassphrase: 'Neue Passphrase',
    passphrase: 'Passphrase',
    repeatPassphrase: 'Passphrase bestätigen',
    passphrasesDiffer: 'Die Passphrasen stimmen nicht überein.',
    keychainWarning:
      'Wird der Schlüsselbund zurückgesetzt oder der Datenordner auf ein anderes Konto oder einen anderen Computer übertragen, lässt sich der Schlüssel nicht mehr entsperren. Dieses Gerät muss dem Team dann mit einer Einladung neu beitreten. Die Daten des Teams bleiben auf den anderen Geräten. Mit dem Schlüsselbund kann nur die Desktop-App Ringleaf in diesem Ordner starten.',
    passphraseWarning:
      'Eine verlorene Passphrase lässt sich nicht wiederherstellen. Dieses Gerät muss dem Team dann mit einer Einladung neu beitreten. Die Daten des Teams bleiben auf den anderen Geräten. Solange Ringleaf noch läuft, können Sie die Passphrase ändern oder entfernen.',
    protectionNeeded:
      'Verschlüsselte Daten benötigen einen geschützten Schlüssel. Deaktivieren Sie zuerst die Verschlüsselung in den Einstellungen.',
    unlocksData:
      'Dies entsperrt auch die verschlüsselten Daten. Geht die Passphrase verloren oder wird der Schlüsselbund zurückgesetzt, brauchen Sie die Entsperrwörter dieses Computers. Sie bleiben gleich, wenn Sie den Schutz ändern.',
    afterLeak:
      'Eine neue Passphrase ersetzt den Datenschlüssel nicht. Falls andere die alte Passphrase oder die Entsperrwörter kennen, ändern Sie die Passphrase und schalten Sie danach in den Einstellungen die Verschlüsselung aus und wieder ein.',
    protectionLimits: 'Ihre Daten und vorhandene Kopien des Schlüssels werden dadurch nicht verschlüsselt.',

    protectionChanged: `{ $protection ->
      [keychain] Der Schlüssel ist verschlüsselt. Ab jetzt entsperrt ihn der Schlüsselbund dieses Computers.
      [passphrase] Der Schlüssel ist verschlüsselt. Ringleaf fragt beim nächsten Start nach der Passphrase.
     *[nothing] Der Schlüssel ist nicht mehr verschlüsselt. Ringleaf startet ohne Nachfrage.
    }`,

    settingsOf: 'Einstellungen für { $name }',
    settingsFor: 'Tabelle oder Ordner',
    folderSettings: 'Konflikte und Verlauf',
    folderSettingsSaved: 'Einstellungen für { $folder } für das ganze Team gespeichert',
    folderSettingsLoading: 'Einstellungen werden geladen…',
    folderSettingsFailed: 'Einstellungen konnten nicht geladen werden',
    meaning: 'Was das bedeutet',
    changesWait: 'Nicht verbunden. Sie können speichern, sobald die Verbindung wiederhergestellt ist.',
    discardChanges: 'Änderungen verwerfen',
    saveForTeam: 'Für alle speichern',

    replication: 'Erweitert: Kopien, Quoren und Suche',
    copies: 'Kopien',
    deviceCount: `{ $count ->
      [one] 1 Gerät
     *[other] { $count } Geräte
    }`,
    everyDevice: 'Alle Geräte',
    writeQuorum: 'Schreibquorum',
    readQuorum: 'Lesequorum',
    quorumAny: 'Beliebiges Gerät, auch dieses',
    quorumOne: 'Eine Kopie',
    quorumMajority: 'Mehrheit der Kopien',
    quorumAll: 'Alle Kopien',
    quorumExact: `{ $count ->
      [one] Genau 1 Kopie
     *[other] Genau { $count } Kopien
    }`,
    search: 'Suche',
    searchOn: 'Aktiviert',
    searchOff: 'Deaktiviert',
    searchOffWarning:
      'Ohne Suche braucht das Speichern weniger Rechenzeit, aber dieser Ordner fehlt in der Suche sowie bei Tags, Backlinks, Erinnerungen und Doppelbuchungen.',
    whileOffline: 'Wenn ein Gerät offline ist',
    sloppy: 'Ersatzgerät verwenden (sloppy)',
    strict: 'Kein Ersatzgerät (strikt)',
    concurrentEdits: 'Gleichzeitige Änderungen',
    mergeAutomatically: 'Automatisch zusammenführen',
    mergeByHand: 'Beide behalten, manuell zusammenführen',
    lastWriteWins: 'Neueste Änderung behalten',
    historyVersions: 'Anzahl der Versionen',
    historyDays: 'Aufbewahrung in Tagen',

    keptEverywhere: 'Jedes Element wird auf allen Geräten gespeichert (derzeit { $copies }).',
    keptOnFewer: `Jedes Element soll auf { $wanted } Geräten liegen. Das Team hat nur { $machines }, daher liegt es vorerst auf { $machines ->
      [one] diesem einen
     *[other] allen
    }.`,
    keptOn: `{ $copies ->
      [one] Jedes Element liegt auf 1 Gerät.
     *[other] Jedes Element liegt auf { $copies } verschiedenen Geräten.
    }`,
    savesAnywhere:
      'Eine Änderung gilt als gespeichert, sobald ein beliebiges Gerät sie hat, auch wenn es nur dieses ist.',
    savesOnAll: `{ $copies ->
      [one] Eine Änderung gilt als gespeichert, sobald 1 Gerät sie auf die Festplatte geschrieben hat.
     *[other] Eine Änderung gilt als gespeichert, sobald alle { $copies } Geräte sie auf die Festplatte geschrieben haben.
    }`,
    savesOnSome: `{ $needed ->
      [one] Eine Änderung gilt als gespeichert, sobald 1 von { $copies } Geräten sie auf die Festplatte geschrieben hat.
     *[other] Eine Änderung gilt als gespeichert, sobald { $needed } von { $copies } Geräten sie auf die Festplatte geschrieben haben.
    }`,
    openingWaits: `Zum Öffnen liest Ringleaf { $needed } von { $copies ->
      [one] 1 Kopie
     *[other] { $copies } Kopien
    }.`,
    toleratesOffline: `{ $count ->
      [one] Das funktioniert auch, wenn ein Gerät offline ist.
     *[other] Das funktioniert auch, wenn { $count } Geräte offline sind.
    }`,
    savingFails: `{ $copies ->
      [one] Ist das Gerät offline, synchronisiert die App die Änderung später, und Skripte erhalten einen Fehler.
     *[other] Ist eines der Geräte offline, synchronisiert die App die Änderung später, und Skripte erhalten einen Fehler.
    }`,
    openingFails: `{ $copies ->
      [one] Ist das Gerät offline, ist das Element nicht verfügbar.
     *[other] Ist eines der Geräte offline, zeigt die App die erreichbare Version, und Skripte erhalten einen Fehler.
    }`,
    sloppyMeaning: 'Ist ein Gerät offline, speichert ein Ersatzgerät die Änderungen und synchronisiert sie später.',
    strictMeaning:
      'Für das Quorum zählen nur die Geräte, die das Element speichern. Die App funktioniert trotzdem offline.',
    lastWriteWinsMeaning: 'Ändern zwei Personen gleichzeitig, bleibt nur die neueste Änderung erhalten.',
    mergeByHandMeaning:
      'Ändern zwei Personen gleichzeitig, bleiben beide Versionen erhalten, bis jemand sie zusammenführt.',
    mergeAutomaticallyMeaning:
      'Ändern zwei Personen gleichzeitig, werden ihre Änderungen zusammengeführt. Nur wenn beide dieselbe Zeile oder dasselbe Feld geändert haben, bleiben beide Versionen erhalten, bis jemand den Konflikt löst.',
    readsMayBeStale: 'Direkt nach dem Speichern wird beim Öffnen eventuell noch die vorige Version angezeigt.',
    readsUsuallyFresh:
      'Beim Öffnen wird die zuletzt gespeicherte Version angezeigt, oder ein Hinweis, dass Offline-Geräte eine neuere haben könnten.',
    readsFresh:
      'Beim Öffnen wird die zuletzt gespeicherte Version angezeigt. Offline-Änderungen erscheinen nach der Synchronisierung.',
    noHistory: 'Der Versionsverlauf ist deaktiviert.',
    historyMeaning: `{ $versions ->
      [one] Die vorige Version lässt
     *[other] Die letzten { $versions } Versionen lassen
    } sich { $days ->
      [one] einen Tag
     *[other] { $days } Tage
    } lang wiederherstellen.`,
    singleCopyWarning: 'Bei nur einer Kopie geht mit dem Gerät auch das Element verloren.',
    singleWriteWarning:
      'Eine Änderung liegt vielleicht kurz auf nur einem Gerät. Fällt es vor der Synchronisierung aus, ist sie verloren.',
    strictWarning: 'Ist ein Gerät offline, können Skripte Elemente eventuell nicht lesen oder schreiben.',
    lastWriteWinsWarning:
      'Die frühere von zwei gleichzeitigen Änderungen wird ohne Nachfrage verworfen. Welche früher ist, entscheiden die Uhren der Geräte.',
    noHistoryWarning: 'Ohne Versionsverlauf lassen sich verworfene Änderungen nicht wiederherstellen.',
    readQuorumTooLarge: 'Das Lesequorum darf die Anzahl der Kopien ({ $copies }) nicht überschreiten.',
    writeQuorumTooLarge: 'Das Schreibquorum darf die Anzahl der Kopien ({ $copies }) nicht überschreiten.',
    outOfRange: 'Geben Sie eine ganze Zahl von { $min } bis { $max } ein.',

    files: 'Dateien',
    filesSize: 'Notizen und Dateien belegen { $size }.',
    filesSizeAtLeast: 'Notizen und Dateien belegen mindestens { $size }. Einige Geräte sind offline.',
    filesCounted: 'Für das Limit zählen nur Dateien über 1 MB. Sie belegen { $size }.',
    filesLimit: 'Speicherlimit (MB)',
    noLimit: 'Kein Limit',
    limitFiles: 'Limit speichern',
  },
} satisfies Translation<typeof t>;
