import type { Translation } from '../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  client: {
    encoding: 'Zeichenkodierung des Textes',
    guessedEncoding: 'Wie erkannt',

    textTooLong:
      'Ein Text darf höchstens 1 MB groß sein. Teilen Sie ihn auf oder legen Sie ihn als Datei in den Ordner.',
    timedOut: 'Ringleaf hat nicht rechtzeitig geantwortet.',
    unknownError: 'Etwas ist schiefgegangen.',

    BAD_REQUEST: 'Die Eingabe ist ungültig.',
    CONTEXT_MISMATCH: 'Diese Änderung gehört zu einer anderen Notiz. Öffnen Sie die Notiz erneut.',
    NOT_LATER: 'Es gibt eine spätere Version, daher wurde diese nicht gespeichert.',
    UNAUTHORIZED: 'Dieses Fenster hat keinen Zugriff. Öffnen Sie Ringleaf erneut.',
    FORBIDDEN: 'Das ist nicht erlaubt.',
    NOT_FOUND: 'Das wurde nicht gefunden.',
    METHOD_NOT_ALLOWED: 'Das ist hier nicht möglich.',
    VALUE_TOO_LARGE: 'Das ist zu groß.',
    CONTEXT_REQUIRED: 'Öffnen Sie es erneut, bevor Sie es löschen.',
    OVERLOADED: 'Ringleaf ist ausgelastet. Versuchen Sie es gleich noch einmal.',
    QUORUM_UNREACHABLE: 'Zu wenige Geräte sind erreichbar.',
    NO_TEAM: 'Dieses Gerät ist in keinem Team.',
    STORE_READ_ONLY: 'Dieses Gerät kann zurzeit nicht speichern.',
    CONVERTING: 'Dieser Computer ver- oder entschlüsselt gerade seine Daten.',
    TEAM_UNAVAILABLE: 'Dieses Team ist nicht geöffnet.',
    QUARANTINED: 'Dieses Gerät ist gesperrt, weil anderswo eine Kopie seines Datenordners läuft.',
    ALREADY_IN_TEAM: 'Dieses Gerät ist bereits in einem Team.',
    FOREIGN_RECORDS: 'Auf diesem Gerät liegen Einträge eines anderen Teams.',
    INVITE_INVALID: 'Diese Einladung ist ungültig. Prüfen Sie, ob sie vollständig und nicht abgelaufen ist.',
    INVITE_REFUSED: 'Die Einladung wurde abgelehnt.',
    HAS_SIBLINGS: 'Dieser Eintrag hat mehrere Versionen. Führen Sie sie zuerst zusammen.',
    KEY_EXISTS: 'Dieser Titel ist schon vergeben.',
    CHANGED_MEANWHILE: 'Es wurde inzwischen geändert oder verschoben.',
    PRECONDITION_FAILED: 'Der Eintrag ist nicht im erwarteten Zustand.',
    INVITE_USED: 'Diese Einladung wurde schon verwendet. Bitten Sie um eine neue.',
    INVITER_UNREACHABLE:
      'Das einladende Gerät ist nicht erreichbar. Es muss eingeschaltet und im selben Netzwerk oder über einen Vermittler erreichbar sein.',
    NEEDS_UPDATE: 'Aktualisieren Sie Ringleaf zuerst auf allen Geräten.',
    CURSOR_EXPIRED: 'Diese Änderungen sind nicht mehr verfügbar.',
    PARTIAL_FEED: 'Dieses Gerät hat nur einen Teil der Einträge.',
    MDNS_OFF: 'Die Suche nach Geräten in der Nähe ist ausgeschaltet. Verwenden Sie eine Einladung.',
    CANNOT_LISTEN: 'Ringleaf kann unter dieser Adresse keine Verbindungen annehmen.',
    KEYCHAIN_UNAVAILABLE: 'Der Schlüsselbund ist nicht verfügbar.',
    NOT_YET: 'Das ist noch nicht möglich.',
    INTERNAL: 'Ein interner Fehler ist aufgetreten.',

    deviceUnreachable: '{ $device } ist nicht erreichbar.',
    computerUnreachable: 'Der Computer mit Ihren Notizen ist nicht erreichbar.',
    stopped: 'Ringleaf läuft auf diesem Computer nicht mehr.',

    nameMissing: `{ $kind ->
      [bucket] Geben Sie dem Ordner einen Namen.
     *[key] Geben Sie einen Titel ein.
    }`,
    earlierFolder: '{ $name } (früher)',
    ambiguousFolder: 'Mehrere Ordner heißen so. Geben Sie einen davon ein: { $names }.',
    nameHasSpace: 'Am Anfang oder Ende steht ein Leerzeichen.',
    nameTooLong: 'Das sind { $bytes } Bytes; höchstens { $max } passen.',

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
    layerAdmission: 'Aufnahme',
    layerClock: 'Uhr',
    layerSync: 'Abgleich',
    layerRelease: 'Version',
    severityOk: 'In Ordnung',
    severityNote: 'Hinweis',
    severityWarning: 'Bitte prüfen',
    severityProblem: 'Problem',
    milliseconds: '{ $amount } ms',
    seconds: '{ $amount } s',
    clockAgrees: 'stimmt',
    clockAhead: '{ $span } vor',
    clockBehind: '{ $span } nach',
    clockAheadWarning:
      'Die Uhr von { $device } geht { $span } vor: Die Zeiten seiner Änderungen werden falsch angezeigt.',
    clockBehindWarning:
      'Die Uhr von { $device } geht { $span } nach: Die Zeiten seiner Änderungen werden falsch angezeigt.',

    historyPartial: `{ $count ->
      [one] { $devices } war nicht erreichbar. Dort liegen vielleicht Versionen, die hier fehlen.
     *[other] { $devices } waren nicht erreichbar. Dort liegen vielleicht Versionen, die hier fehlen.
    }`,
    historyStale: `{ $count ->
      [one] { $devices } war nicht erreichbar. Dort liegen vielleicht neuere Änderungen und Versionen, die hier fehlen.
     *[other] { $devices } waren nicht erreichbar. Dort liegen vielleicht neuere Änderungen und Versionen, die hier fehlen.
    }`,
    historyCut: 'Es gibt mehr ältere Versionen, als sich auf einmal zeigen lassen.',
    historyFull: `Frühere Versionen sind vielleicht nicht mehr da: Jedes Gerät behält { $versions ->
      [one] die letzte ersetzte Version
     *[other] die letzten { $versions } ersetzten Versionen
    } und ältere in wachsenden Abständen, { $days ->
      [one] einen Tag
     *[other] { $days } Tage
    } lang.`,
    historyRule: `Jedes Gerät behält { $versions ->
      [one] die letzte ersetzte Version
     *[other] die letzten { $versions } ersetzten Versionen
    } und ältere in wachsenden Abständen, { $days ->
      [one] einen Tag
     *[other] { $days } Tage
    } lang.`,
    historyOff: 'Dieser Ordner behält keine früheren Versionen',
    historyOffHint:
      'Wie viele behalten werden, ist eine Einstellung des Ordners. Was ab jetzt behalten wird, erscheint hier.',
    historyUnreachable: 'Keine frühere Version greifbar',
    historyUnreachableHint: 'Die erreichbaren Geräte haben keine. Andere vielleicht schon, sobald sie wieder da sind.',
    historyExpired: 'Keine frühere Version mehr vorhanden',
    historyExpiredHint: 'Das Gelöschte wird nirgends mehr aufbewahrt.',
    historyEmpty: 'Keine frühere Version',
    historyEmptyHint: 'Es wurde noch nichts ersetzt, oder es ist zu lange her.',
    listOfAll: '{ $names } und { $last }',
    listOfSome: '{ $names } und { $count } weitere',
    nobody: 'niemand',

    exportMaybeStale: `{ $count ->
      [0] Die neueste Arbeit von ausgeschalteten Geräten fehlt vielleicht.
     *[other] Die neueste Arbeit von { $devices } (aus oder nicht erreichbar) fehlt vielleicht.
    }`,
    exportWithoutContents: `{ $count ->
      [one] Von einer Datei ist nur der Name enthalten.
     *[other] Von { $count } Dateien sind nur die Namen enthalten.
    }`,
    notCompared: `Die neueste Arbeit von { $devices } ist hier nicht bekannt, weil { $count ->
      [one] das Gerät aus oder nicht erreichbar ist
     *[other] die Geräte aus oder nicht erreichbar sind
    }. Sie bleibt erhalten und steht dann vielleicht daneben.`,
    lineOnOfflineDevices: `{ $count ->
      [one] Der Eintrag liegt auf { $devices }. Importieren Sie die Datei erneut, wenn dieses Gerät wieder erreichbar ist.
     *[other] Der Eintrag liegt auf { $devices }. Importieren Sie die Datei erneut, wenn eines dieser Geräte wieder erreichbar ist.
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
      'Diese Sicherung ist beschädigt. Der Rest lässt sich wiederherstellen, und die Sicherung eines anderen Tages enthält vielleicht das Verlorene.',
    backupUnverified:
      'Diese Sicherung ist beschädigt, und Ringleaf kann den Rest nicht prüfen. Es kann mehr fehlen, und ein wiederhergestellter Wert kann verfälscht sein. Wählen Sie möglichst einen anderen Tag.',
    lostContents: 'Verloren: Der Inhalt fehlt',
    lostLine: 'Verloren: beschädigt',
    lostSettings: 'Einstellungen von { $folder }',
    fileEmpty: 'Die Datei ist leer',
    fileEmptyHint: 'Sie enthält keine Zeile. Wählen Sie eine andere Datei.',
    nothingImportable: 'Nichts davon lässt sich importieren',
    notAnExport: 'Das ist kein Export von Ringleaf',
    notAnExportHint: `{ $count ->
      [one] Die einzige Zeile ist kein Eintrag.
     *[other] Keine der ersten { $count } Zeilen ist ein Eintrag.
    } Wählen Sie eine Sicherung von Ringleaf, eine Tabelle, ein Word-Dokument, einen Ordner oder eine ZIP-Datei mit Notizen oder einen Export aus Notion, Evernote, Joplin oder Google Keep.`,
    tooFewDevices: 'Zu wenige Geräte sind erreichbar',
    tooFewDevicesHint:
      'Die Einträge dieser Datei liegen auf Geräten, die aus oder nicht erreichbar sind. Prüfen Sie die Datei erneut, wenn eines davon wieder da ist.',
    transferInterrupted: 'Ringleaf wurde auf diesem Computer beendet',
    transferInterruptedHint:
      'Was bis dahin geschrieben wurde, bleibt. Prüfen Sie die Datei erneut, sobald Ringleaf wieder läuft: Vorhandenes bleibt unverändert.',
    transferExpired: 'Der Vorgang wurde abgebrochen',
    transferExpiredHint:
      'Ringleaf wurde neu gestartet oder hat eine Minute lang nichts empfangen. Prüfen Sie die Datei erneut: Vorhandenes bleibt unverändert.',
    tooManyTransfers: 'Es läuft gerade zu viel',
    tooManyTransfersHint: 'Auf diesem Gerät laufen andere Exporte oder Importe. Versuchen Sie es danach erneut.',
    noTeam: 'Dieses Gerät ist in keinem Team',
    noTeamHint: 'Seine Daten lassen sich exportieren. Um Einträge zu schreiben, treten Sie zuerst einem Team bei.',
    diskReadOnly: 'Die Festplatte lässt sich nicht beschreiben',
    diskReadOnlyHint: 'Schaffen Sie Platz oder beheben Sie den Fehler, und prüfen Sie die Datei erneut.',
    fileNotWritten: 'Die Datei konnte nicht geschrieben werden',
    fileNotWrittenHint:
      'Unter { $path } wurde nichts gespeichert. Vielleicht fehlt Ihnen der Zugriff auf den Ordner, oder der Datenträger ist voll oder entfernt: Speichern Sie an einem anderen Ort.',
    figureToWrite: 'zu schreiben',
    figureWritten: 'geschrieben',
    figurePresent: 'schon vorhanden',
    figureSuperseded: 'seit dem Export ersetzt: ausgelassen',
    figureToRestore: 'seither geändert oder gelöscht: wiederherzustellen',
    figureRestored: 'wiederhergestellt',
    figureSettingsToWrite: 'Ordner würden ihre Einstellungen erhalten',
    figureSettingsWritten: 'Ordner haben ihre Einstellungen erhalten',
    figureSettingsKept: 'Ordner behalten eigene Einstellungen',
    figureFailures: `{ $count ->
      [one] Zeile ist unbrauchbar
     *[other] Zeilen sind unbrauchbar
    }`,
    lines: `{ $count ->
      [one] 1 Zeile
     *[other] { $count } Zeilen
    }`,

    unknownDevice: 'unbekanntes Gerät ({ $id })',
    onDevices: 'auf { $devices }',
    unknownWriter: 'unbekannt',
    noFreeName: 'Kein freier Name für eine weitere Kopie von { $key }.',
  },
} satisfies Translation<typeof t>;
