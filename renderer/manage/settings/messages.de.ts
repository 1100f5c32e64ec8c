import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  settings: {
    settings: 'Einstellungen',
    advanced: 'Erweitert',
    spaceHint: 'Sehen, was den Platz belegt, und den Papierkorb leeren.',
    advancedHint: 'Kopien, Ordner, Adressen und der Schlüssel dieses Geräts. Für die tägliche Arbeit nicht nötig.',

    theme: 'Design',
    systemTheme: 'Wie das System',
    systemThemeHint: 'Folgt diesem Gerät, bei Tag und bei Nacht',
    lightTheme: 'Hell',
    darkTheme: 'Dunkel',
    fixedThemeHint: 'Immer',
    language: 'Sprache',
    systemLanguage: 'Automatisch',
    systemLanguageHint: 'Die Sprache des Systems, sonst Englisch',
    originalLanguage: 'Das Original',
    modelTranslated: 'Von einem Sprachmodell übersetzt',

    namesSaved: 'Ihr Team sieht das ab jetzt',
    names: 'Sie und dieses Gerät',
    personName: 'Ihr Name',
    personNameExample: 'Anna Berg',
    personNameCorrected:
      'Auf einem anderen Computer korrigiert. Speichern Sie, damit auch der Verlauf diesen Namen zeigt.',
    personNameHint: 'Freiwillig. Steht neben dem, was Sie schreiben.',
    samePersonTitle: 'Dieselbe Person, oder gehört der Computer jetzt jemand anderem?',
    samePerson: 'Dieselbe Person',
    samePersonText: 'Zuweisungen, Erinnerungen und Erwähnungen von { $from } gehen an { $to }.',
    otherPerson: 'Jemand anderes',
    otherPersonText: '{ $from } behält alle Zuweisungen, Erinnerungen und Erwähnungen.',
    othersFollow:
      'Der neue Name gilt auch für { $devices }. Arbeitet dort eine andere Person namens { $from }, wählen Sie „Jemand anderes“.',
    renameOthers:
      'Ändern Sie den Namen auch auf { $devices }. Bis dahin bleibt { $from } eine eigene Person und behält all das.',
    handedOn:
      'Verlassen Sie besser auf diesem Computer das Team und treten Sie neu bei. Sonst erscheinen seine früheren Änderungen unter { $to }, und er behält seine Rechte.',
    teammatesName:
      'In diesem Team steht dieser Name für { $name }. Wenn Sie eine andere Person meinen, brechen Sie ab und wählen Sie einen anderen Namen.',
    deviceName: 'Name dieses Geräts',
    deviceNameExample: 'Laptop am Empfang',
    deviceNameHint: 'Damit das Team seine Geräte unterscheiden kann.',
    shownAs: 'Ihr Team sieht <strong>{ $name }</strong>.',
    save: 'Speichern',
    relayTitle: 'Von zu Hause arbeiten',
    relaySwitch: 'Für das Team vermitteln',
    relayHint:
      'Verbindet Geräte in verschiedenen Netzwerken. Wählen Sie ein Gerät, das immer läuft, etwa eines im Büro.',
    relayElsewhere: '{ $name } vermittelt schon für das Team, dieses Gerät muss es also nicht.',
    relayForward: 'Leiten Sie im Router den <strong>TCP-Port { $port }</strong> an dieses Gerät weiter.',
    relayForwardTo: 'Leiten Sie im Router den <strong>TCP-Port { $port }</strong> an dieses Gerät weiter ({ $hosts }).',
    relayAddress: 'Öffentliche Adresse',
    relayAddressExample: 'buero.example.org',
    relayAddressHint:
      'Name oder IP-Adresse des Routers im Internet. Ergänzen Sie :PORT, wenn er außen einen anderen Port nutzt.',
    relayAddressSaved: 'Die öffentliche Adresse ist gespeichert.',
    relayNoAddress:
      'Es ist keine öffentliche Adresse eingetragen. Hinter einem Router finden Geräte zu Hause dieses Gerät nur damit.',
    relayCircuits: `{ $count ->
      [0] Zurzeit läuft keine Verbindung über dieses Gerät.
      [one] Zurzeit läuft eine Verbindung über dieses Gerät.
     *[other] Zurzeit laufen { $count } Verbindungen über dieses Gerät.
    }`,

    desktop: 'Desktop',
    startAtLogin: 'Bei der Anmeldung starten',
    startsInTray: 'Startet im Infobereich, ohne Fenster.',
    startsWithWindow: 'Startet mit Fenster.',
    closeToTray: 'Nach dem Schließen des Fensters im Infobereich weiterlaufen',
    closeToTrayHint: 'Änderungen Ihres Teams kommen weiter an, und Ihre erreichen die anderen.',
    noTray: 'Dieser Desktop hat keinen Infobereich.',
    notifications: 'Bei fälligen Terminen und Konflikten benachrichtigen',
    notificationsHint: 'Mehrere zugleich ergeben eine Benachrichtigung.',
    notificationTitles: 'Titel in Benachrichtigungen zeigen',
    notificationTitlesHint: 'Andere könnten Ihren Bildschirm sehen. Ausgeschaltet wird nur die Anzahl genannt.',
    spelling: 'Rechtschreibung prüfen',
    spellingHint:
      'Ab dem nächsten Start. Unter Windows und Linux lädt Chromium dann das Wörterbuch Ihrer Sprache von Google, das dabei Ihre Adresse und Sprache sieht; was Sie schreiben, wird nicht gesendet.',
    diagnosticsHint:
      'Die Diagnose enthält Versionen, Zähler und das Ende des Protokolls: keine Titel, Texte, Einladungen oder Namen.',
    showLog: 'Protokoll zeigen',
    saveDiagnostics: 'Diagnose speichern…',
    inBrowser:
      'Das ist Ringleaf im Browser. Nur die Desktop-App kann mit dem Computer starten, Sie benachrichtigen und eine Diagnosedatei speichern.',

    ringHint: 'Welches Gerät was aufbewahrt und was unterwegs ist',
    folders: 'Ordner',
    noFolderYet: 'Mit der ersten Notiz gibt es einen Ordner zum Einrichten.',
    foldersHint: 'Wie viele Kopien jeder erhält und wer entscheidet, wenn zwei dasselbe ändern',

    devices: 'Geräte',
    allDevices: 'Alle Geräte',
    device: 'Gerät',
    machine: 'Rechner',
    partitions: 'Partitionen',
    roundTrip: 'Antwortzeit',
    clock: 'Uhr',
    version: 'Version',
    address: 'Adresse',
    ownDevice: 'dieses Gerät',
    ownAddress: 'hier',
    unknownAddress: 'unbekannt',

    thisDevice: 'Dieses Gerät',
    machineHint: 'Kopien kommen auf verschiedene Rechner. Zwei Mitglieder auf einem Rechner zählen als eines.',
    team: 'Team',
    dataFolder: 'Datenordner',
    dataFolderHint: 'Alles, was dieses Gerät aufbewahrt, samt Schlüssel. Starten Sie nie zwei Kopien davon.',
    key: 'Schlüssel',
    httpAccess: 'HTTP-Zugriff',
    deviceId: 'Geräte-ID',
    sixWords: 'Wörter',
    sixWordsHint: 'Sie gehören zum Schlüssel dieses Geräts. Wer anderswo dieselben Wörter sieht, sieht dieses Gerät.',
    addresses: 'Adressen',
    noAddresses: 'Andere können dieses Gerät zurzeit nicht erreichen.',
    copy: 'Kopieren: { $label }',
    copied: '{ $label } kopiert',
    copyFailed: 'Das System hat das Kopieren nicht erlaubt. Markieren Sie stattdessen den Text.',

    httpOff: 'Aus',
    httpOffHint:
      'Außer diesem Fenster erreicht nur die Kommandozeile dieses Computers Ringleaf. Um Programmen HTTP anzubieten, starten Sie es mit { $option }.',
    httpHint: 'Für Programme, die das Token aus { $file } senden.',
    httpLoopback: 'Nur auf diesem Computer.',
    httpExposed: 'Auch andere Computer erreichen es, und die Übertragung ist unverschlüsselt.',
    keyIsFile: 'Der Schlüssel dieses Geräts ist eine Datei.',
    keyModeUnknown: 'Wer sie öffnen darf, bestimmen die Rechte ihres Ordners.',
    keyModePrivate: 'Nur Ihr Konto auf diesem Computer darf sie öffnen (Modus 0{ $mode }).',
    keyModeOpen: 'Andere auf diesem Computer dürfen sie öffnen (Modus 0{ $mode }): Entziehen Sie ihnen dieses Recht.',
    keyFileProtection: `{ $protection ->
      [keychain] Sie ist verschlüsselt, und der Schlüsselbund dieses Computers öffnet sie.
      [passphrase] Sie ist mit einer Passphrase verschlüsselt.
     *[nothing] Sie ist unverschlüsselt: Wer sie lesen kann, kann sich als dieses Gerät ausgeben.
    }`,
    noProtection: 'Nichts',
    noProtectionHint: 'Wer die Datei lesen kann, kann sich als dieses Gerät ausgeben.',
    keychainProtection: 'Schlüsselbund dieses Computers',
    passphraseProtection: 'Eine Passphrase',
    passphraseProtectionHint: 'Jemand gibt sie bei jedem Start ein.',
    keychainNeedsDesktop: 'Nur die Desktop-App kann ihn verwenden.',
    keychainUsable: 'Keine Eingabe nötig: { $keychain } öffnet den Schlüssel.',
    keychainUnusable: '{ $reason } Der Ersatz dafür bietet keinen Schutz: Verwenden Sie eine Passphrase.',

    keyProtection: 'Schutz des Schlüssels',
    keyState: `{ $protection ->
      [keychain] Der Schlüssel dieses Geräts ist verschlüsselt, und der Schlüsselbund dieses Computers öffnet ihn bei jedem Start.
      [passphrase] Der Schlüssel dieses Geräts ist mit einer Passphrase verschlüsselt. Ringleaf fragt bei jedem Start danach.
     *[nothing] Der Schlüssel dieses Geräts ist unverschlüsselt: Wer an die Festplatte dieses Computers kommt, kann sich als dieses Gerät ausgeben.
    }`,
    protectKeyWith: 'Den Schlüssel dieses Geräts schützen mit',
    removeProtection: 'Schutz entfernen',
    useKeychain: 'Schlüsselbund verwenden',
    changePassphrase: 'Passphrase ändern',
    encryptKey: 'Schlüssel verschlüsseln',
    newPassphrase: 'Neue Passphrase',
    passphrase: 'Passphrase',
    repeatPassphrase: 'Noch einmal',
    passphrasesDiffer: 'Die Eingaben stimmen nicht überein.',
    keychainWarning:
      'Wird der Schlüsselbund zurückgesetzt oder der Datenordner auf ein anderes Konto oder einen anderen Computer übertragen, lässt sich der Schlüssel nicht mehr öffnen: Dieses Gerät muss dem Team dann mit einer Einladung neu beitreten. Die Einträge des Teams liegen auf dessen anderen Geräten. Mit dem Schlüsselbund kann nur die Desktop-App Ringleaf in diesem Ordner starten.',
    passphraseWarning:
      'Eine verlorene Passphrase lässt sich nicht wiederherstellen. Dieses Gerät muss dem Team dann mit einer Einladung neu beitreten; die Einträge des Teams liegen auf dessen anderen Geräten. Solange Ringleaf noch läuft, können Sie hier eine andere Passphrase setzen oder sie entfernen.',
    protectionNeeded:
      'Dann könnte jeder die verschlüsselten Daten öffnen. Schalten Sie zuerst in den Einstellungen die Verschlüsselung aus.',
    unlocksData:
      'Dies entsperrt auch die verschlüsselten Daten. Geht die Passphrase verloren oder wird der Schlüsselbund zurückgesetzt, brauchen Sie die Entsperrwörter dieses Computers. Sie bleiben gleich, wenn Sie den Schutz ändern.',
    afterLeak:
      'Eine neue Passphrase ersetzt den Datenschlüssel nicht. Falls andere die alte Passphrase oder die Entsperrwörter kennen, ändern Sie die Passphrase und schalten Sie danach in den Einstellungen die Verschlüsselung aus und wieder ein.',
    protectionLimits: 'Einträge werden dadurch nicht verschlüsselt, frühere Kopien des Schlüssels auch nicht.',

    protectionChanged: `{ $protection ->
      [keychain] Der Schlüssel ist verschlüsselt. Ab jetzt öffnet ihn der Schlüsselbund dieses Computers.
      [passphrase] Der Schlüssel ist verschlüsselt. Ringleaf fragt beim nächsten Start nach der Passphrase.
     *[nothing] Der Schlüssel ist nicht mehr verschlüsselt. Ringleaf startet ohne Nachfrage.
    }`,

    settingsOf: 'Einstellungen für { $name }',
    settingsFor: 'Tabelle oder Ordner',
    folderSettings: 'Konflikte und Verlauf',
    folderSettingsSaved: 'Einstellungen von { $folder } gespeichert. Sie gelten auf jedem Gerät.',
    folderSettingsLoading: 'Einstellungen werden abgefragt…',
    folderSettingsFailed: 'Die Einstellungen sind nicht bekannt',
    meaning: 'Was das bedeutet',
    changesWait: 'Zurzeit nicht erreichbar: Ihre Änderungen warten.',
    discardChanges: 'Änderungen verwerfen',
    saveForTeam: 'Für das Team speichern',

    replication: 'Erweitert: Kopien und Quoren',
    copies: 'Kopien',
    deviceCount: `{ $count ->
      [one] Ein Gerät
     *[other] { $count } Geräte
    }`,
    everyDevice: 'Jedes Gerät',
    writeQuorum: 'Schreibquorum',
    readQuorum: 'Lesequorum',
    quorumAny: 'Irgendein Gerät, auch nur dieses',
    quorumOne: 'Eine Kopie',
    quorumMajority: 'Die Mehrheit der Kopien',
    quorumAll: 'Alle Kopien',
    quorumExact: `{ $count ->
      [one] Genau 1 Kopie
     *[other] Genau { $count } Kopien
    }`,
    whileOffline: 'Wenn ein Gerät nicht erreichbar ist',
    sloppy: 'Ein anderes springt ein',
    strict: 'Keines springt ein (strikt)',
    concurrentEdits: 'Gleichzeitige Änderungen',
    mergeAutomatically: 'Zusammenführen, bei Widerspruch fragen',
    mergeByHand: 'Beide behalten, von Hand zusammenführen',
    lastWriteWins: 'Die spätere gewinnt',
    historyVersions: 'Frühere Versionen',
    historyDays: 'Aufbewahrung in Tagen',

    keptEverywhere: 'Jedes Gerät bewahrt jeden Eintrag auf, derzeit sind es { $copies }.',
    keptOnFewer: `Jeder Eintrag soll auf { $wanted } Geräten liegen. Das Team hat { $machines }, daher liegt er vorerst auf { $machines ->
      [one] diesem einen
     *[other] allen
    }.`,
    keptOn: `{ $copies ->
      [one] Jeder Eintrag liegt auf 1 Gerät.
     *[other] Jeder Eintrag liegt auf { $copies } verschiedenen Geräten.
    }`,
    savesAnywhere: 'Das Speichern ist fertig, sobald irgendein Gerät den Eintrag hat, auch wenn es nur dieses ist.',
    savesOnAll: `{ $copies ->
      [one] Das Speichern ist fertig, wenn das eine Gerät den Eintrag auf der Festplatte hat.
     *[other] Das Speichern ist fertig, wenn alle { $copies } Geräte den Eintrag auf der Festplatte haben.
    }`,
    savesOnSome: `{ $needed ->
      [one] Das Speichern ist fertig, wenn 1 von { $copies } Geräten den Eintrag auf der Festplatte hat.
     *[other] Das Speichern ist fertig, wenn { $needed } von { $copies } Geräten den Eintrag auf der Festplatte haben.
    }`,
    openingWaits: `Das Öffnen wartet auf { $needed } von { $copies ->
      [one] 1 Kopie
     *[other] { $copies } Kopien
    }.`,
    toleratesOffline: `{ $count ->
      [one] Das geht auch, wenn ein Gerät nicht erreichbar ist.
     *[other] Das geht auch, wenn { $count } Geräte nicht erreichbar sind.
    }`,
    savingFails: `{ $copies ->
      [one] Ist das Gerät nicht erreichbar, schlägt das Speichern fehl.
     *[other] Ist eines der Geräte nicht erreichbar, schlägt das Speichern fehl.
    }`,
    openingFails: `{ $copies ->
      [one] Ist das Gerät nicht erreichbar, schlägt das Öffnen fehl.
     *[other] Ist eines der Geräte nicht erreichbar, schlägt das Öffnen fehl.
    }`,
    sloppyMeaning: 'Ist ein Gerät nicht erreichbar, springt ein anderes ein und übergibt später.',
    strictMeaning: 'Kein Gerät springt ein: Beteiligt sind nur die Geräte, die den Eintrag aufbewahren.',
    lastWriteWinsMeaning: 'Ändern zwei Personen gleichzeitig, gewinnt die später gespeicherte Änderung.',
    mergeByHandMeaning:
      'Ändern zwei Personen gleichzeitig, bleiben beide Versionen erhalten, bis jemand sie zusammenführt.',
    mergeAutomaticallyMeaning:
      'Ändern zwei Personen gleichzeitig, werden ihre Änderungen zusammengeführt. Nur wenn beide dieselbe Zeile oder dasselbe Feld geändert haben, bleiben beide Versionen erhalten, bis jemand entscheidet.',
    readsMayBeStale: 'Wer einen Eintrag direkt nach dem Speichern öffnet, sieht vielleicht noch die vorige Version.',
    readsUsuallyFresh:
      'Wer einen Eintrag nach dem Speichern öffnet, sieht die Änderung, außer wenn andere Geräte einspringen mussten.',
    readsFresh: 'Wer einen Eintrag nach dem Speichern öffnet, sieht die Änderung.',
    noHistory: 'Frühere Versionen werden nicht aufbewahrt.',
    historyMeaning: `{ $versions ->
      [one] Die vorige Version lässt
     *[other] Die letzten { $versions } Versionen lassen
    } sich { $days ->
      [one] einen Tag
     *[other] { $days } Tage
    } lang wiederherstellen.`,
    singleCopyWarning: 'Bei nur einer Kopie geht mit dem Gerät auch der Eintrag verloren.',
    singleWriteWarning:
      'Eine Änderung liegt vielleicht kurz auf nur einem Gerät. Fällt es vor der Übergabe aus, ist sie verloren.',
    strictWarning: 'Ein ausgeschaltetes Gerät hält die anderen auf.',
    lastWriteWinsWarning:
      'Die frühere von zwei gleichzeitigen Änderungen wird ohne Nachfrage verworfen. Welche früher ist, entscheiden die Uhren.',
    noHistoryWarning: 'Ohne frühere Versionen lässt sich eine verworfene Änderung nicht wiederherstellen.',
    readQuorumTooLarge: 'So viele Kopien gibt es nicht, nur { $copies }.',
    writeQuorumTooLarge: 'So viele Kopien gibt es nicht, nur { $copies }.',
    outOfRange: 'Eine ganze Zahl von { $min } bis { $max }.',

    files: 'Dateien',
    filesSize: 'Seine Notizen und Dateien belegen { $size }.',
    filesCounted: 'Für die Grenze zählen nur Dateien über 1 MB; sie belegen { $size }.',
    filesLimit: 'Höchstens, in MB',
    noLimit: 'unbegrenzt',
    limitFiles: 'Dateien begrenzen',
  },
} satisfies Translation<typeof t>;
