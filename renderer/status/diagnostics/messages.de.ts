import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  diagnostics: {
    refresh: 'Aktualisieren',
    thisDevice: 'dieses Gerät',

    changes: 'Änderungen',
    activityScope:
      'Diese Liste zeigt die letzten Änderungen, die dieses Gerät kennt. Mehr finden Sie im Versionsverlauf eines Elements.',
    export: 'Exportieren',
    exportAction: 'Änderungen exportieren',
    exportHint: 'Alle bekannten Ereignisse als Textdatei, eines pro Zeile',
    filterLabel: 'Änderungen filtern',
    filterField: 'Suchbegriffe',
    filter: 'Filtern',
    showOnly: 'Nur anzeigen',
    showAll: 'Alle anzeigen',
    topic: `{ $topic ->
      [writes] Bearbeitungen
      [conflicts] Konflikte
      [members] Geräte
      [copies] Kopien
     *[trouble] Probleme
    }`,
    activityStale: 'Die Änderungen konnten nicht aktualisiert werden. { $error }',
    activityLoading: 'Änderungen werden geladen…',
    activityUnknown: 'Die Änderungen konnten nicht geladen werden',
    noMatches: 'Keine Treffer',
    noActivity: 'Noch keine Änderungen',
    today: 'Heute',
    yesterday: 'Gestern',
    moreKeys: 'und { $count } weitere',

    somebody: 'Jemand',
    records: `{ $count ->
      [one] 1 Element
     *[other] { $count } Elemente
    }`,
    itemIn: '{ $title } in { $folder }',
    recordsIn: '{ $count } Elemente in { $folder }',
    repeated: '{ $event } ({ $count }-mal)',
    youChanged: `{ $kind ->
      [delete] Sie haben { $what } gelöscht
      [resolved] Sie haben { $what } zusammengeführt
     *[put] Sie haben { $what } geändert
    }`,
    expired: 'Die Regel des Ordners hat { $what } automatisch gelöscht',
    otherChanged: `{ $kind ->
      [delete] { $name } hat { $what } gelöscht
      [resolved] { $name } hat { $what } zusammengeführt
     *[put] { $name } hat { $what } geändert
    }`,
    renamed: `{ $who ->
      [you] Sie haben { $from } in { $folder } zu { $to } umbenannt
     *[other] { $name } hat { $from } in { $folder } zu { $to } umbenannt
    }`,
    moved: `{ $who ->
      [you] Sie haben { $title } von { $from } nach { $to } verschoben
     *[other] { $name } hat { $title } von { $from } nach { $to } verschoben
    }`,
    movedAs: 'In { $title } umbenannt.',
    movedAway: `{ $who ->
      [you] Sie haben { $from } umbenannt oder verschoben
     *[other] { $name } hat { $from } umbenannt oder verschoben
    }`,
    movedFolder: `{ $who ->
      [you] Sie haben { $count } Elemente von { $from } nach { $to } verschoben
     *[other] { $name } hat { $count } Elemente von { $from } nach { $to } verschoben
    }`,
    movedMany: `{ $who ->
      [you] Sie haben { $count } Elemente aus { $folder } umbenannt oder verschoben
     *[other] { $name } hat { $count } Elemente aus { $folder } umbenannt oder verschoben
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
    renamedTwiceDetail: 'Die Notiz wurde nicht dupliziert. Öffnen Sie sie, um einen Titel zu wählen.',
    arrivedDetail: 'Früher geändert und synchronisiert, als die Geräte wieder verbunden waren.',
    conflict: 'Konflikt bei { $what }',
    conflictDetail: `{ $who ->
      [you] Zuletzt von Ihnen bearbeitet.
     *[other] Zuletzt von { $name } bearbeitet.
    } Alle Versionen bleiben erhalten, bis der Konflikt gelöst ist.`,
    autoMerged: `{ $count ->
      [one] { $key } wurde automatisch zusammengeführt
     *[other] { $count } Elemente wurden automatisch zusammengeführt
    }`,
    autoMergedDetail:
      'Die Änderungen haben sich nicht überschnitten. Im Versionsverlauf lässt sich das rückgängig machen.',
    wentOffline: 'Verbindung zu { $name } getrennt',
    wentOfflineDetail: 'Änderungen werden synchronisiert, sobald das Gerät wieder mit dem Team verbunden ist.',
    cameBack: '{ $name } ist wieder verbunden',
    status: `{ $status ->
      [joining] { $name } tritt bei
      [leaving] { $name } tritt aus
      [left] { $name } hat das Team verlassen
      [removed] { $name } wurde aus dem Team entfernt
     *[up] { $name } ist dem Team beigetreten
    }`,
    diskError: 'Schreiben auf den Datenträger fehlgeschlagen',
    hints: '{ $records } an { $name } übertragen',
    hintsDetail: 'Diese Änderungen entstanden, während { $name } nicht verbunden war.',
    repair: '{ $records } mit { $name } synchronisiert',
    repairDetail: 'Die Kopien waren verschieden und sind jetzt gleich.',
    transfer: '{ $records } mit { $name } ausgetauscht',
    transferDetail: 'Die Daten wurden neu verteilt, weil sich das Team geändert hat.',
    dropped: '{ $records } von diesem Gerät ausgelagert',
    droppedDetail: 'Andere Geräte haben bestätigt, dass sie diese Daten jetzt speichern.',
    damaged: '{ $records } auf diesem Datenträger beschädigt',
    damagedDetail: 'Beschädigte Daten werden nie angezeigt. Ringleaf stellt sie von anderen Geräten wieder her.',
    mended: '{ $records } auf diesem Datenträger repariert',
    mendedDetail: 'Aus den Kopien anderer Geräte wiederhergestellt.',
    reaped: `{ $count ->
      [one] 1 Löschmarkierung bereinigt
     *[other] { $count } Löschmarkierungen bereinigt
    }`,
    reapedDetail: 'Alte Markierungen werden entfernt, sobald alle Geräte die Löschung bestätigt haben.',

    connectionHelp: 'Verbindungshilfe',
    doctorIntro: 'Prüft dieses Gerät, sein Netzwerk und sein Team.',
    doctorSummary: `{ $more ->
      [0] { $title }.
      [one] { $title }, und 1 weiterer Befund.
     *[other] { $title }, und { $more } weitere Befunde.
    }`,
    findingsRegion: 'Ergebnis der Prüfung',
    findings: 'Ergebnisse',
    checking: 'Wird geprüft',
    advice: 'Was zu tun ist',
    connectByAddress: 'Über Adresse verbinden',
    addressHint:
      'Die Adresse steht auf dem anderen Gerät unter „Einstellungen“, „Erweitert“. Ringleaf speichert sie und verbindet sich automatisch erneut.',
    connect: 'Verbinden',
    connecting: 'Verbindet…',
    memberReached: 'Mit { $name } verbunden.',
    savedAddresses: 'Gespeicherte Adressen',
    forgetAddress: '{ $address } entfernen',

    ring: 'Ring',
    ringToggleAction: 'Zwischen Diagramm und Tabelle wechseln',
    ringToggleHint: 'Ansicht wechseln (t)',
    drawing: 'Diagramm',
    table: 'Tabelle',
    ringStale: 'Der Ring konnte nicht aktualisiert werden. { $error }',
    ringLoading: 'Ring wird geladen…',
    ringUnknown: 'Der Ring konnte nicht geladen werden',
    aboutRing: 'Über den Ring',
    ringSlider: 'Partitionen des Rings',
    ringHint:
      '{ $count } Partitionen. Zeigen Sie auf den Ring oder nutzen Sie die Pfeiltasten, um zu sehen, wer was speichert.',
    ringKey: 'Außen: erste Kopien. Weiter innen: zweite und dritte. Schraffiert: offline. Gepunktet: antwortet nicht.',
    partitionOwners: 'Partition { $partition } von { $count }: { $owners }',
    owners: '{ $first }, dann { $others }',
    nobody: 'keine Mitglieder',
    allAvailable: `{ $copies ->
      [one] Jede Partition liegt auf einem Gerät, das online ist.
      [2] Jede Partition liegt auf 2 Geräten, und beide sind online.
     *[other] Jede Partition liegt auf { $copies } Geräten, und alle sind online.
    }`,
    available: `{ $count ->
      [0] keine verfügbare Kopie
     *[other] { $count } von { $copies } Kopien verfügbar
    }`,
    allLacking: 'Alle { $partitions } Partitionen haben { $available }.',
    someLacking: 'Von { $partitions } Partitionen: { $groups }.',
    lackingGroup: `{ $count ->
      [one] 1 hat { $available }
     *[other] { $count } haben { $available }
    }`,
    members: 'Mitglieder',
    selectMember: 'Nur Partitionen dieses Mitglieds anzeigen',
    ownMember: '{ $name } (dieses Gerät)',
    liveness: `{ $liveness ->
      [alive] Online
      [suspect] Antwortet nicht
     *[down] Offline
    }`,
    memberState: `{ $status ->
      [joining] { $liveness }, tritt bei
      [leaving] { $liveness }, tritt aus
     *[other] { $liveness }
    }`,
    share: '{ $percent } % der ersten Kopien, insgesamt { $count } Partitionen',
    traffic: 'Hints und Übertragungen',
    hintsMeaning: 'Ein Hint ist eine Änderung, die für ein Offline-Mitglied gespeichert und später zugestellt wird.',
    hintsQueued: `{ $count ->
      [one] 1 ausstehende Änderung für { $name }
     *[other] { $count } ausstehende Änderungen für { $name }
    }`,
    fetchingFrom: `Empfängt { $count ->
      [one] 1 Partition
     *[other] { $count } Partitionen
    } von { $name }`,
    handingTo: `Sendet { $count ->
      [one] 1 Partition
     *[other] { $count } Partitionen
    } an { $name }`,
    toFetch: `Noch { $count ->
      [one] 1 Partition
     *[other] { $count } Partitionen
    } herunterzuladen`,
    isJoining: '{ $name } tritt bei',
    isLeaving: '{ $name } verlässt das Team',
    joinProgress: `{ $state ->
      [offline] { $name }: { $received } von { $total } Partitionen (offline)
      [verifying] { $name }: { $received } von { $total } Partitionen (wird geprüft)
     *[receiving] { $name }: { $received } von { $total } Partitionen
    }`,
    noTraffic: 'Keine ausstehenden Hints oder Übertragungen',

    membersCaption: 'Mitglieder des Rings',
    memberColumn: 'Mitglied',
    stateColumn: 'Status',
    firstCopiesColumn: 'Erste Kopien',
    allCopiesColumn: 'Alle Kopien',
    hintsColumn: 'Ausstehende Änderungen',
    movingColumn: 'Partitionen in Übertragung',
    moving: `{ $direction ->
      [in] { $count } eingehend
     *[out] { $count } ausgehend
    }`,
    groupsCaption: 'Partitionen nach Geräten, die mit den wenigsten erreichbaren Kopien zuerst',
    ownersColumn: 'Gespeichert auf (erste Kopie zuerst)',
    partitionsColumn: 'Partitionen',
    availableColumn: 'Verfügbare Kopien',
    countOf: '{ $count } von { $total }',
    moreGroups: 'Dazu { $count } weitere Kombinationen mit mindestens ebenso vielen erreichbaren Kopien.',
    ringParameters:
      '{ $count } Partitionen, { $tokens } virtuelle Knoten je Gewichtseinheit, Version <code>{ $version }</code>.',

    lookupForm: 'Schlüssel auf dem Ring suchen',
    lookupField: 'Ordner und Schlüssel',
    lookupPlaceholder: 'Ordner/Schlüssel suchen',
    lookUp: 'Suchen',
    lookupInvalid: 'Geben Sie einen Ordner, einen Schrägstrich und einen Schlüssel ein.',
    lookupClear: 'Suche zurücksetzen',
    lookingUp: 'Schlüssel wird gesucht…',
    position: 'Partition { $partition }, Position <code>{ $position }</code>.',
    noCopies: 'Keine Kopien gefunden. Der Schlüssel wurde nie geschrieben oder vor langer Zeit gelöscht.',
    copiesOnDisk: `{ $count ->
      [one] 1 Kopie gespeichert.
     *[other] { $count } Kopien gespeichert.
    }`,
    copiesN: 'Kopien (N)',
    readQuorum: 'Lesequorum (R)',
    writeQuorum: 'Schreibquorum (W)',
    maybeNewer: 'Ein nicht erreichbares Gerät hat möglicherweise eine neuere Version.',
    copyState: `{ $state ->
      [kept] Aktuell
      [behind] Veraltet
      [concurrent] Parallel
      [unsynced] Speichert gerade
      [missing] Noch keine Kopie
     *[unreachable] Nicht erreichbar
    }`,
    fallback: 'Vertretung',
    copyRank: ', Kopie { $rank }',
    vectors: 'Versionsvektoren',
    holderColumn: 'Replikat auf',
    vectorColumns: 'Versionsvektor: letzte bekannte Änderung von',
    versionColumns: 'Bekannte Änderungen → eigener Zähler',
    unknownWriter: 'Unbekannt',
    without: 'ohne { $counters }',
    holdsVersion: 'Hat Version { $letter }',
    deletion: 'Gelöscht',
    currentVersions: `{ $count ->
      [one] Aktuelle Version
     *[other] { $count } parallele Versionen
    }`,
    concurrentVersions: 'Jede Version entstand ohne Kenntnis der anderen.',
    compareVersions: 'Versionen vergleichen',
    actorsOmitted: `Ein Gerät beginnt bei jedem Start eine neue Spalte. { $count ->
      [one] 1 weitere Spalte wird
     *[other] { $count } weitere Spalten werden
    } verglichen, aber nicht gezeigt.`,

    repairTitle: 'Reparatur',
    lastRepair: 'Letzte Reparatur',
    comparedWith: 'Verglichen mit',
    repairResult: 'Ergebnis',
    noRepairYet: 'Seit dem Start von Ringleaf gab es keine Reparatur.',
    readerRepair: 'Dieses Gerät hat nur Lesezugriff und lädt fehlende Daten automatisch herunter.',
    repairNow: 'Jetzt reparieren',
    noDifferences: 'Keine Unterschiede gefunden.',
    repairedCount: `{ $differing ->
      [one] 1 Unterschied
     *[other] { $differing } Unterschiede
    } gefunden, { $repaired } behoben.`,
    repairIncomplete: 'Der Vergleich wurde nicht abgeschlossen.',
    notCompared: 'Noch zu vergleichen',
    comparing: 'Kopien werden verglichen…',
    checked: 'Geprüft',
    partitionCopies: `{ $count ->
      [one] 1 Partitionskopie
     *[other] { $count } Partitionskopien
    }`,
    transferred: 'Übertragen',
    keyCount: `{ $count ->
      [one] 1 Schlüssel
     *[other] { $count } Schlüssel
    }`,
    nothingToCompare: 'Kein erreichbares Gerät speichert dieselben Partitionen.',
    nobodyToCompare: 'Kein anderes Gerät ist zum Vergleichen online.',
  },
} satisfies Translation<typeof t>;
