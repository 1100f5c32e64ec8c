import type { Translation } from '../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  client: {
    encoding: 'Textkodierung',
    guessedEncoding: 'Automatisch erkennen',

    textTooLong:
      'Text darf höchstens 1 MB groß sein. Teilen Sie ihn auf oder fügen Sie ihn dem Ordner als Datei hinzu.',
    timedOut: 'Ringleaf hat nicht rechtzeitig geantwortet.',
    unknownError: 'Etwas ist schiefgegangen.',
    diskFull: 'Die Festplatte ist voll. Geben Sie Speicherplatz frei.',
    diskFailed:
      'Schreiben auf die Festplatte fehlgeschlagen. Geben Sie Speicherplatz frei oder prüfen Sie die Festplatte auf Fehler.',

    BAD_REQUEST: 'Die Eingabe ist ungültig.',
    CONTEXT_MISMATCH: 'Diese Änderung gehört zu einer anderen Notiz. Öffnen Sie die Notiz erneut.',
    NOT_LATER: 'Speichern nicht möglich, weil es eine neuere Version gibt.',
    UNAUTHORIZED: 'Dieses Fenster hat keinen Zugriff. Öffnen Sie Ringleaf erneut.',
    FORBIDDEN: 'Dafür fehlt Ihnen die Berechtigung.',
    NOT_FOUND: 'Das Element wurde nicht gefunden.',
    METHOD_NOT_ALLOWED: 'Diese Aktion wird nicht unterstützt.',
    VALUE_TOO_LARGE: 'Dieses Element ist zu groß.',
    CONTEXT_REQUIRED: 'Öffnen Sie das Element erneut, bevor Sie es löschen.',
    OVERLOADED: 'Ringleaf ist ausgelastet. Versuchen Sie es gleich noch einmal.',
    QUORUM_UNREACHABLE: 'Es sind nicht genug Geräte online.',
    NO_TEAM: 'Dieses Gerät gehört zu keinem Team.',
    STORE_READ_ONLY: 'Dieses Gerät kann zurzeit keine Änderungen speichern.',
    CONVERTING: 'Dieser Computer ver- oder entschlüsselt gerade seine Daten.',
    TEAM_UNAVAILABLE: 'Dieses Team ist nicht geöffnet.',
    QUARANTINED: 'Dieses Gerät ist gesperrt, weil anderswo eine Kopie seines Datenordners verwendet wird.',
    ALREADY_IN_TEAM: 'Dieses Gerät ist bereits in einem Team.',
    FOREIGN_RECORDS: 'Auf diesem Gerät liegen Daten eines anderen Teams.',
    INVITE_INVALID: 'Diese Einladung ist ungültig. Prüfen Sie, ob sie vollständig und nicht abgelaufen ist.',
    INVITE_REFUSED: 'Die Einladung wurde abgelehnt.',
    HAS_SIBLINGS: 'Dieses Element hat einen Konflikt. Lösen Sie ihn zuerst.',
    KEY_EXISTS: 'Dieser Titel ist schon vergeben.',
    CHANGED_MEANWHILE: 'Dieses Element wurde inzwischen geändert oder verschoben.',
    PRECONDITION_FAILED: 'Das Element ist nicht im erwarteten Zustand.',
    INVITE_USED: 'Diese Einladung wurde schon verwendet. Bitten Sie um eine neue.',
    INVITER_UNREACHABLE:
      'Das einladende Gerät ist nicht erreichbar. Es muss eingeschaltet und im selben Netzwerk oder über einen Vermittler erreichbar sein.',
    NEEDS_UPDATE: 'Aktualisieren Sie Ringleaf auf diesem Gerät.',
    CURSOR_EXPIRED: 'Diese Änderungen sind nicht mehr verfügbar.',
    PARTIAL_FEED: 'Dieses Gerät speichert nur einen Teil der Daten.',
    MDNS_OFF: 'Die Suche nach Geräten in der Nähe ist deaktiviert. Verwenden Sie eine Einladung.',
    CANNOT_LISTEN: 'Ringleaf kann unter dieser Adresse keine Verbindungen annehmen.',
    KEYCHAIN_UNAVAILABLE: 'Der Schlüsselbund ist nicht verfügbar.',
    NOT_YET: 'Diese Aktion ist noch nicht verfügbar.',
    INTERNAL: 'Ein interner Fehler ist aufgetreten.',

    deviceUnreachable: '{ $device } ist nicht erreichbar.',
    computerUnreachable: 'Ihr Computer ist nicht erreichbar.',
    stopped: 'Ringleaf läuft auf diesem Computer nicht mehr.',

    nameMissing: `{ $kind ->
      [bucket] Geben Sie einen Namen ein.
     *[key] Geben Sie einen Titel ein.
    }`,
    unindexed: 'Möglicherweise fehlen Ergebnisse, weil die Suche für { $names } deaktiviert ist.',
    earlierFolder: '{ $name } (früher)',
    ambiguousFolder: 'Mehrere Ordner haben diesen Namen. Geben Sie einen davon ein: { $names }.',
    nameHasSpace: 'Namen dürfen nicht mit einem Leerzeichen beginnen oder enden.',
    nameTooLong: `{ $count ->
    [one] Dieser Name ist 1 Zeichen zu lang.
   *[other] Dieser Name ist { $count } Zeichen zu lang.
  }`,

    layerProcess: 'Ringleaf',
    layerFolder: 'Datenordner',
    layerDisk: 'Festplatte',
    layerTeam: 'Team',
    layerNetwork: 'Netzwerk',
    layerVpn: 'VPN',
    layerRelay: 'Vermittler',
    layerMdns: 'Gerätesuche (mDNS)',
    layerFirewall: 'Firewall oder WLAN-Isolierung',
    layerAddress: 'Adresse',
    layerAdmission: 'Mitgliedschaft',
    layerClock: 'Uhr',
    layerSync: 'Synchronisierung',
    layerRelease: 'Version',
    severityOk: 'OK',
    severityNote: 'Hinweis',
    severityWarning: 'Warnung',
    severityProblem: 'Problem',
    milliseconds: '{ $amount } ms',
    seconds: '{ $amount } s',
    clockAgrees: 'synchron',
    clockAhead: '{ $span } vor',
    clockBehind: '{ $span } nach',
    clockAheadWarning: 'Die Uhr von { $device } geht { $span } vor. Änderungen von dort zeigen daher die falsche Zeit.',
    clockBehindWarning:
      'Die Uhr von { $device } geht { $span } nach. Änderungen von dort zeigen daher die falsche Zeit.',

    historyPartial: `{ $count ->
      [one] { $devices } war nicht erreichbar und hat möglicherweise weitere Versionen.
     *[other] { $devices } waren nicht erreichbar und haben möglicherweise weitere Versionen.
    }`,
    historyStale: `{ $count ->
      [one] { $devices } war nicht erreichbar und hat möglicherweise neuere Änderungen und weitere Versionen.
     *[other] { $devices } waren nicht erreichbar und haben möglicherweise neuere Änderungen und weitere Versionen.
    }`,
    historyCut: 'Es gibt zu viele ältere Versionen, um alle anzuzeigen.',
    historyFull: `Ältere Versionen wurden möglicherweise entfernt. Jedes Gerät behält { $versions ->
      [one] die vorherige Version
     *[other] die vorherigen { $versions } Versionen
    } und eine Auswahl älterer { $days ->
      [one] einen Tag
     *[other] { $days } Tage
    } lang.`,
    historyRule: `Jedes Gerät behält { $versions ->
      [one] die vorherige Version
     *[other] die vorherigen { $versions } Versionen
    } und eine Auswahl älterer { $days ->
      [one] einen Tag
     *[other] { $days } Tage
    } lang.`,
    historyOff: 'Der Versionsverlauf ist für diesen Ordner deaktiviert',
    historyOffHint: 'Aktivieren Sie ihn in den Ordnereinstellungen, um künftige Versionen zu behalten.',
    historyUnreachable: 'Keine früheren Versionen verfügbar',
    historyUnreachableHint: 'Geräte, die offline sind, haben möglicherweise frühere Versionen.',
    historyExpired: 'Keine früheren Versionen mehr vorhanden',
    historyExpiredHint: 'Das gelöschte Element ist auf keinem Gerät mehr gespeichert.',
    historyEmpty: 'Keine früheren Versionen',
    historyEmptyHint: 'Dieses Element wurde noch nicht bearbeitet, oder seine früheren Versionen sind abgelaufen.',
    listOfAll: '{ $names } und { $last }',
    listOfSome: '{ $names } und { $count } weitere',
    nobody: 'niemand',

    exportMaybeStale: `{ $count ->
      [0] Neueste Änderungen von Offline-Geräten fehlen möglicherweise.
      [one] { $devices } ist nicht verbunden. Neueste Änderungen von dort fehlen möglicherweise.
     *[other] { $devices } sind nicht verbunden. Neueste Änderungen von dort fehlen möglicherweise.
    }`,
    exportWithoutContents: `{ $count ->
      [one] 1 Datei wurde ohne Inhalt exportiert.
     *[other] { $count } Dateien wurden ohne Inhalt exportiert.
    }`,
    notCompared: `{ $devices } { $count ->
      [one] ist
     *[other] sind
    } nicht verbunden. Nicht synchronisierte Änderungen bleiben erhalten und können zu Konflikten führen.`,
    lineOnOfflineDevices: `{ $count ->
      [one] Dieses Element liegt auf { $devices }. Importieren Sie die Datei erneut, wenn das Gerät online ist.
     *[other] Dieses Element liegt auf { $devices }. Importieren Sie die Datei erneut, wenn eines der Geräte online ist.
    }`,

    today: `{ $position ->
      [inside] heute, { $time }
     *[start] Heute, { $time }
    }`,
    yesterday: `{ $position ->
      [inside] gestern, { $time }
     *[start] Gestern, { $time }
    }`,
    unknownTime: `{ $position ->
      [inside] unbekannte Zeit
     *[start] Unbekannte Zeit
    }`,

    backupDamaged:
      'Ein Teil dieser Sicherung ist beschädigt. Sie können den Rest wiederherstellen. Die Sicherung eines anderen Tages enthält möglicherweise die fehlenden Elemente.',
    backupUnverified:
      'Diese Sicherung ist beschädigt und lässt sich nicht prüfen. Weitere Elemente können fehlen, und wiederhergestellte Daten können fehlerhaft sein. Wählen Sie möglichst die Sicherung eines anderen Tages.',
    lostContents: 'Inhalt fehlt',
    lostLine: 'Beschädigt',
    lostSettings: 'Einstellungen für { $folder }',
    fileEmpty: 'Diese Datei ist leer',
    fileEmptyHint: 'Wählen Sie eine andere Datei.',
    nothingImportable: 'Diese Datei konnte nicht importiert werden',
    notAnExport: 'Diese Datei ist kein Ringleaf-Export',
    notAnExportHint: `{ $count ->
      [one] Die einzige Zeile ist nicht lesbar.
     *[other] Die ersten { $count } Zeilen sind nicht lesbar.
    } Wählen Sie eine Ringleaf-Sicherung, eine Tabelle, ein Word-Dokument, einen Ordner oder eine ZIP-Datei mit Notizen oder einen Export aus Notion, Evernote, Joplin oder Google Keep.`,
    tooFewDevices: 'Nicht genug Geräte online',
    tooFewDevicesHint:
      'Die Geräte, die diese Elemente speichern, sind offline. Versuchen Sie es erneut, wenn eines davon online ist.',
    transferInterrupted: 'Ringleaf wurde auf diesem Computer beendet',
    transferInterruptedHint:
      'Der bisherige Fortschritt ist gespeichert. Versuchen Sie es nach dem Neustart erneut. Vorhandene Elemente bleiben unverändert.',
    transferExpired: 'Übertragung unterbrochen',
    transferExpiredHint:
      'Ringleaf wurde neu gestartet oder hat eine Minute lang keine Daten empfangen. Versuchen Sie es erneut. Vorhandene Elemente bleiben unverändert.',
    tooManyTransfers: 'Ringleaf ist ausgelastet',
    tooManyTransfersHint: 'Auf diesem Gerät laufen andere Exporte oder Importe. Versuchen Sie es danach erneut.',
    noTeam: 'Dieses Gerät gehört zu keinem Team',
    noTeamHint: 'Sie können seine Daten exportieren. Zum Importieren treten Sie zuerst einem Team bei.',
    diskReadOnly: 'Schreiben auf die Festplatte fehlgeschlagen',
    diskReadOnlyHint:
      'Geben Sie Speicherplatz frei oder prüfen Sie die Festplatte auf Fehler, und versuchen Sie es erneut.',
    fileNotWritten: 'Die Datei konnte nicht gespeichert werden',
    fileNotWrittenHint:
      'Unter { $path } wurde nichts gespeichert. Möglicherweise fehlt die Berechtigung, oder der Datenträger ist voll oder getrennt. Wählen Sie einen anderen Speicherort.',
    figureToWrite: 'zu importieren',
    figureWritten: 'importiert',
    figurePresent: 'bereits vorhanden',
    figureSuperseded: 'übersprungen (seit dem Export geändert)',
    figureToRestore: 'wiederherzustellen (seither geändert oder gelöscht)',
    figureRestored: 'wiederhergestellt',
    figureSettingsToWrite: 'Ordnereinstellungen zu importieren',
    figureSettingsWritten: 'Ordnereinstellungen importiert',
    figureQuotasSkipped: 'Speicherlimits übersprungen (nur für Admins)',
    figureReservedSkipped: 'übersprungen (reservierter Ordnername)',
    figureSettingsKept: 'Ordnereinstellungen unverändert',
    figureFailures: `{ $count ->
      [one] Zeile nicht importierbar
     *[other] Zeilen nicht importierbar
    }`,
    lines: `{ $count ->
      [one] 1 Zeile
     *[other] { $count } Zeilen
    }`,

    unknownDevice: 'unbekanntes Gerät ({ $id })',
    onDevices: 'auf { $devices }',
    unknownWriter: 'unbekannt',
    noFreeName: 'Für eine Kopie von { $key } wurde kein freier Name gefunden.',
    nameHasControl:
      'Dieser Name enthält einen Tabulator, einen Zeilenumbruch oder ein anderes unsichtbares Zeichen. Tippen Sie ihn neu ein.',
    nameOutOfBounds: 'Geben Sie einen Namen mit höchstens { $max } Zeichen ein. Umlaute und Emojis zählen mehrfach.',
    nameInvalid:
      'Geben Sie einen Namen mit höchstens { $max } Zeichen ein, ohne Tabulatoren oder andere unsichtbare Zeichen. Umlaute und Emojis zählen mehrfach.',
    itemTooLarge: 'Dieser Eintrag ist zu groß. Erlaubt sind höchstens { $size }.',
    textDamaged: 'Dieser Eintrag enthält ein beschädigtes Zeichen. Entfernen Sie es und versuchen Sie es erneut.',
    notARow: 'Dieser Eintrag ist keine Zeile. Seine Felder lassen sich daher nicht ändern.',
    itemsOffline: 'Einige Einträge liegen auf Geräten, die offline sind. Versuchen Sie es später erneut.',
    expiryNeedsConflicts:
      'Ein Ordner kann nicht zugleich Einträge automatisch löschen und die letzte Änderung gewinnen lassen. Schalten Sie eines davon aus.',
  },
} satisfies Translation<typeof t>;
