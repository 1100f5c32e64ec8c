import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  diagnostics: {
    refresh: 'Aktualisieren',
    thisDevice: 'dieses Gerät',

    changes: 'Änderungen',
    activityIntro: 'Was dieses Gerät zuletzt gesehen hat. Ältere Änderungen stehen im Verlauf jeder Notiz.',
    export: 'Exportieren',
    exportAction: 'Änderungen exportieren',
    exportHint: 'Alle bekannten Ereignisse als Textdatei, eines pro Zeile',
    filterLabel: 'Änderungen filtern',
    filterField: 'Suchbegriffe',
    filter: 'Filtern',
    showOnly: 'Nur anzeigen',
    showAll: 'Alle anzeigen',
    topic: `{ $topic ->
      [writes] Geschrieben
      [conflicts] Konflikte
      [members] Geräte
      [copies] Kopien
     *[trouble] Probleme
    }`,
    activityStale: 'Das ist der letzte bekannte Stand: { $error }',
    activityLoading: 'Änderungen werden geladen…',
    activityUnknown: 'Die Änderungen sind nicht bekannt',
    noMatches: 'Keine Treffer',
    noMatchesText: 'Keine der letzten Änderungen passt zu Ihrer Suche.',
    noActivity: 'Bisher ist es ruhig',
    noActivityText: 'Was Ihr Team schreibt, zusammenführt und löscht, erscheint hier.',
    today: 'Heute',
    yesterday: 'Gestern',
    moreKeys: 'und { $count } weitere',

    somebody: 'Unbekannt',
    records: `{ $count ->
      [one] 1 Eintrag
     *[other] { $count } Einträge
    }`,
    recordsIn: '{ $count } Einträge in { $folder }',
    repeated: '{ $event } ({ $count }-mal)',
    youChanged: `{ $kind ->
      [delete] Sie haben { $what } gelöscht
      [resolved] Sie haben { $what } zusammengeführt
     *[put] Sie haben { $what } gespeichert
    }`,
    expired: 'Die Regel des Ordners hat { $what } automatisch gelöscht',
    otherChanged: `{ $kind ->
      [delete] { $name } hat { $what } gelöscht
      [resolved] { $name } hat { $what } zusammengeführt
     *[put] { $name } hat { $what } gespeichert
    }`,
    renamed: `{ $who ->
      [you] Sie haben { $from } in { $to } umbenannt
     *[other] { $name } hat { $from } in { $to } umbenannt
    }`,
    moved: `{ $who ->
      [you] Sie haben { $from } nach { $to } verschoben
     *[other] { $name } hat { $from } nach { $to } verschoben
    }`,
    movedAway: `{ $who ->
      [you] Sie haben { $from } umbenannt oder verschoben
     *[other] { $name } hat { $from } umbenannt oder verschoben
    }`,
    movedFolder: `{ $who ->
      [you] Sie haben { $count } Einträge von { $from } nach { $to } verschoben
     *[other] { $name } hat { $count } Einträge von { $from } nach { $to } verschoben
    }`,
    movedMany: `{ $who ->
      [you] Sie haben { $count } Einträge aus { $folder } umbenannt oder verschoben
     *[other] { $name } hat { $count } Einträge aus { $folder } umbenannt oder verschoben
    }`,
    columnsChanged: `{ $who ->
    [you] Sie haben Spalten oder Ansichten von { $folder } geändert
   *[other] { $name } hat Spalten oder Ansichten von { $folder } geändert
  }`,
    adminNow: `{ $who ->
    [you] Sie sind jetzt Administrator
   *[other] { $name } ist jetzt Administrator
  }`,
    editorNow: `{ $who ->
    [you] Sie sind jetzt Bearbeiter
   *[other] { $name } ist jetzt Bearbeiter
  }`,
    readerNow: `{ $who ->
    [you] Sie sind jetzt Leser
   *[other] { $name } ist jetzt Leser
  }`,
    renamedTwice: 'Eine Notiz wurde sowohl in { $to } als auch in { $from } umbenannt',
    renamedTwiceDetail: 'Es bleibt eine Notiz. Sie fragt nach ihrem Titel, bis jemand gewählt hat.',
    saves: '{ $count }-mal gespeichert.',
    arrived: `{ $kind ->
      [delete] { $what } als gelöscht angekommen ({ $name })
     *[put] { $what } angekommen ({ $name })
    }`,
    arrivedDetail: 'Früher geschrieben, als dieses Gerät nicht erreichbar war.',
    conflict: '{ $what } hat getrennt bearbeitete Versionen',
    conflictDetail: 'Zuletzt geschrieben hat { $name }. Alle Versionen bleiben erhalten, bis jemand sie zusammenführt.',
    autoMerged: `{ $count ->
      [one] { $key } wurde automatisch zusammengeführt
     *[other] { $count } Einträge wurden automatisch zusammengeführt
    }`,
    autoMergedDetail: 'Es wurden verschiedene Stellen geändert. Im Verlauf lassen sie sich wieder trennen.',
    wentOffline: '{ $name } ist nicht mehr erreichbar',
    wentOfflineDetail: 'Änderungen für dieses Mitglied warten auf anderen Geräten.',
    cameBack: '{ $name } ist zurück',
    status: `{ $status ->
      [joining] { $name } tritt bei
      [leaving] { $name } tritt aus
      [left] { $name } hat das Team verlassen
      [removed] { $name } wurde aus dem Team entfernt
     *[up] { $name } ist im Team
    }`,
    statusDetail: `{ $status ->
      [joining] Das Gerät holt seine Daten.
      [leaving] Das Gerät übergibt seine Daten.
     *[up] Das Gerät hat alle seine Daten.
    }`,
    diskError: 'Der Datenträger hat das Schreiben verweigert',
    hints: '{ $records } an { $name } übergeben',
    hintsDetail: 'Geschrieben, während { $name } nicht erreichbar war, und bis jetzt hier aufbewahrt.',
    repair: '{ $records } mit { $name } abgeglichen',
    repairDetail: 'Die Kopien waren verschieden und sind jetzt gleich.',
    transfer: '{ $records } mit { $name } ausgetauscht',
    transferDetail: 'Das Team hat sich geändert und damit auch, wer was speichert.',
    dropped: '{ $records } hier freigegeben',
    droppedDetail: 'Andere speichern sie jetzt und haben das bestätigt.',
    damaged: '{ $records } auf diesem Datenträger beschädigt',
    damagedDetail: 'Beschädigtes wird nie angezeigt, sondern von anderen Geräten geholt.',
    mended: '{ $records } auf diesem Datenträger repariert',
    mendedDetail: 'Hier beschädigt und aus den Kopien anderer Geräte neu geschrieben.',
    reaped: `{ $count ->
      [one] 1 Löschung hier bereinigt
     *[other] { $count } Löschungen hier bereinigt
    }`,
    reapedDetail: 'Sie waren alt genug, und alle Geräte des Teams haben zugestimmt.',

    connectionHelp: 'Verbindungshilfe',
    doctorIntro: 'Prüft dieses Gerät, sein Netzwerk und sein Team.',
    doctorSummary: `{ $more ->
      [0] { $title }.
      [one] { $title }, und 1 weiterer Befund.
     *[other] { $title }, und { $more } weitere Befunde.
    }`,
    findingsRegion: 'Ergebnis der Prüfung',
    findings: 'Befunde',
    checking: 'Wird geprüft',
    advice: 'Was zu tun ist',
    connectByAddress: 'Über Adresse verbinden',
    addressHint:
      'Das andere Gerät zeigt sie unter „Erweiterte Einstellungen“. Sie wird sofort und später automatisch versucht, auch nach einem Neustart.',
    connect: 'Verbinden',
    connecting: 'Verbindet…',
    memberReached: '{ $name } wurde erreicht.',
    savedAddresses: 'Gespeicherte Adressen',
    forgetAddress: '{ $address } entfernen',

    ring: 'Ring',
    ringToggleAction: 'Ring als Zeichnung oder Tabelle',
    ringToggleHint: 'Dasselbe als Tabellen (t)',
    drawing: 'Zeichnung',
    table: 'Tabelle',
    ringStale: 'Das ist der letzte bekannte Stand des Rings: { $error }',
    ringLoading: 'Ring wird geladen…',
    ringUnknown: 'Der Ring ist nicht bekannt',
    aboutRing: 'Über den Ring',
    ringSlider: 'Partitionen des Rings',
    ringHint:
      '{ $count } Partitionen. Zeigen Sie auf den Ring oder nutzen Sie die Pfeiltasten, um zu sehen, wer was speichert.',
    ringKey:
      'Außen: erste Kopien. Weiter innen: zweite und dritte. Schraffiert: nicht erreichbar. Gepunktet: antwortet nicht.',
    partitionOwners: 'Partition { $partition } von { $count }: { $owners }',
    owners: '{ $first }, dann { $others }',
    nobody: 'niemand',
    allAvailable: `{ $copies ->
      [one] Von jeder Partition ist die einzige Kopie erreichbar.
     *[other] Von jeder Partition sind alle { $copies } Kopien erreichbar.
    }`,
    available: `{ $count ->
      [0] keine Kopie in Reichweite
     *[other] { $count } von { $copies } Kopien in Reichweite
    }`,
    allLacking: 'Alle { $partitions } Partitionen haben { $available }.',
    someLacking: 'Von { $partitions } Partitionen: { $groups }.',
    lackingGroup: `{ $count ->
      [one] 1 hat { $available }
     *[other] { $count } haben { $available }
    }`,
    tooFewDevices: 'Die Geräte reichen für { $copies } der { $wanted } gewünschten Kopien.',
    members: 'Mitglieder',
    selectMember: 'Nur seine Partitionen zeigen',
    ownMember: '{ $name } (dieses Gerät)',
    liveness: `{ $liveness ->
      [alive] Erreichbar
      [suspect] Antwortet nicht
     *[down] Nicht erreichbar
    }`,
    memberState: `{ $status ->
      [joining] { $liveness }, tritt bei
      [leaving] { $liveness }, tritt aus
     *[other] { $liveness }
    }`,
    share: '{ $percent } % der ersten Kopien, insgesamt { $count } Partitionen',
    traffic: 'Hints und Übertragungen',
    hintsMeaning: 'Ein Hint ist eine Änderung, die dieses Gerät für ein abwesendes aufbewahrt und ihm später übergibt.',
    hintsQueued: `{ $count ->
      [one] 1 Änderung wartet hier auf { $name }
     *[other] { $count } Änderungen warten hier auf { $name }
    }`,
    fetchingFrom: `Holt { $count ->
      [one] 1 Partition
     *[other] { $count } Partitionen
    } von { $name }`,
    handingTo: `Übergibt { $count ->
      [one] 1 Partition
     *[other] { $count } Partitionen
    } an { $name }`,
    toFetch: `Noch { $count ->
      [one] 1 Partition
     *[other] { $count } Partitionen
    } vollständig zu holen`,
    noTraffic: 'Nichts wartet, und nichts wird übertragen.',

    membersCaption: 'Mitglieder des Rings',
    memberColumn: 'Mitglied',
    stateColumn: 'Zustand',
    firstCopiesColumn: 'Erste Kopien',
    allCopiesColumn: 'Alle Kopien',
    hintsColumn: 'Wartende Änderungen',
    movingColumn: 'Partitionen unterwegs',
    moving: `{ $direction ->
      [in] { $count } eingehend
     *[out] { $count } ausgehend
    }`,
    groupsCaption: 'Partitionen nach Geräten, die mit den wenigsten erreichbaren Kopien zuerst',
    ownersColumn: 'Gespeichert auf (erste Kopie zuerst)',
    partitionsColumn: 'Partitionen',
    availableColumn: 'Erreichbare Kopien',
    countOf: '{ $count } von { $total }',
    moreGroups: 'Dazu { $count } weitere Kombinationen mit mindestens ebenso vielen erreichbaren Kopien.',
    ringParameters:
      '{ $count } Partitionen, { $tokens } virtuelle Knoten je Gewichtseinheit, Version <code>{ $version }</code>.',

    lookupForm: 'Schlüssel auf dem Ring suchen',
    lookupField: 'Ordner und Schlüssel',
    lookupPlaceholder: 'Ordner/Schlüssel suchen',
    lookUp: 'Suchen',
    lookupInvalid: 'Geben Sie einen Ordner, einen Schrägstrich und einen Schlüssel ein.',
    lookupClear: 'Keinen Schlüssel zeigen',
    lookingUp: 'Die Geräte werden gefragt…',
    position: 'Partition { $partition }, Position <code>{ $position }</code>.',
    noCopies: 'Kein Gerät hat ihn: Er wurde nie geschrieben oder vor langer Zeit gelöscht.',
    copiesOnDisk: `{ $count ->
      [one] 1 Kopie gespeichert.
     *[other] { $count } Kopien gespeichert.
    }`,
    maybeNewer: 'Ein nicht erreichbares Gerät kann Neueres haben.',
    copyState: `{ $state ->
      [kept] Aktuell
      [behind] Veraltet
      [concurrent] Parallel
      [unsynced] Speichert gerade
      [missing] Hat noch keine
     *[unreachable] Nicht erreichbar
    }`,
    fallback: 'Vertretung',
    copyRank: ', Kopie { $rank }',
    vectors: 'Versionsvektoren',
    holderColumn: 'Replikat auf',
    vectorColumns: 'Versionsvektor: letzte bekannte Änderung von',
    versionColumns: 'Was sie kannte → ihre eigene Nummer',
    unknownWriter: 'Unbekannt',
    without: 'ohne { $counters }',
    holdsVersion: 'Hat Version { $letter }',
    deletion: 'Gelöscht',
    currentVersions: `{ $count ->
      [one] Aktuelle Version
     *[other] { $count } parallele Versionen
    }`,
    concurrentVersions: 'Jede Version entstand ohne Kenntnis der anderen.',
    compareVersions: 'Vergleichen',
    actorsOmitted: `Ein Gerät beginnt bei jedem Start eine neue Spalte. { $count ->
      [one] 1 weitere Spalte wird
     *[other] { $count } weitere Spalten werden
    } verglichen, aber nicht gezeigt.`,

    repairTitle: 'Reparatur',
    lastRepair: 'Letzte Reparatur',
    comparedWith: 'Verglichen mit',
    repairResult: 'Ergebnis',
    noRepairYet: 'Dieses Gerät hat seine Kopien seit dem Start noch mit keinem anderen verglichen.',
    readerRepair: 'Dieses Gerät liest nur. Es holt laufend, was seiner Kopie fehlt.',
    repairNow: 'Jetzt reparieren',
    noDifferences: 'Keine Unterschiede gefunden.',
    repairedCount: `{ $differing ->
      [one] 1 Unterschied
     *[other] { $differing } Unterschiede
    } gefunden, { $repaired } behoben.`,
    repairIncomplete: 'Der Vergleich wurde nicht abgeschlossen.',
    notCompared: 'Noch zu vergleichen: { $names }.',
    nobodyToCompare: 'Es ist kein Gerät zum Vergleichen der Kopien erreichbar.',
  },
} satisfies Translation<typeof t>;
