import type { Translation } from '../i18n/translator.ts';
import type { t } from './findings.ts';

export default {
  findings: {
    allWell: 'Keine Probleme gefunden',
    allWellSeen: `Online: { $reached } von { $count ->
      [one] 1 anderen Gerät
     *[other] { $count } anderen Geräten
    }.`,
    noTeam: 'Dieses Gerät ist noch in keinem Team',
    noTeamTodo: 'Erstellen Sie ein Team oder treten Sie mit einer Einladung bei.',
    removed: 'Dieses Gerät ist nicht mehr in seinem Team',
    removedSeen: 'Dieses Gerät wurde aus dem Team entfernt.',
    removedBySeen: '{ $name } hat dieses Gerät aus dem Team entfernt.',
    removedTodo:
      'Bitten Sie im Team um eine neue Einladung. Die Daten auf diesem Gerät lassen sich weiter lesen und exportieren.',
    alone: 'Dies ist das einzige Gerät im Team',
    aloneSeen: 'Kein anderes Gerät hat eine Kopie Ihrer Daten.',
    aloneTodo: 'Laden Sie unter „Team“ oder mit „ringleaf invite“ ein weiteres Gerät ein.',
    quarantined: 'Die Synchronisierung ist auf diesem Gerät angehalten',
    quarantinedCopyTodo:
      'Nutzen zwei Geräte Kopien dieses Datenordners, beenden Sie eines. Um beide zu behalten, starten Sie eines mit „ringleaf start --new-identity --join INVITE“.',
    quarantinedBackupTodo: 'Stammt der Datenordner aus einer Sicherung, muss ein anderes Gerät des Teams online sein.',

    diskFull: 'Speichern nicht möglich, weil der Datenträger voll ist',
    diskReadOnly: 'Speichern auf dem Datenträger nicht möglich',
    diskReadOnlyTodo:
      'Geben Sie Platz auf dem Datenträger mit dem Datenordner frei oder prüfen Sie ihn auf Fehler. Das Speichern wird automatisch fortgesetzt.',
    diskSpaceSeen: 'Auf dem Datenträger sind noch { $megabytes } MB frei.',
    diskLow: 'Der Datenträger ist fast voll',
    diskLowSeen: 'Dieses Gerät speichert keine Dateien und großen Elemente mehr für andere.',
    diskLowTodo: 'Schaffen Sie Platz auf dem Datenträger mit dem Datenordner, bevor er voll ist.',
    peerDiskLow: `{ $count ->
      [one] 1 anderes Gerät hat wenig Speicherplatz
     *[other] { $count } andere Geräte haben wenig Speicherplatz
    }`,
    peerDiskLowTodo:
      'Geben Sie auf den betroffenen Geräten Speicherplatz frei. Die Synchronisierung wird automatisch fortgesetzt.',
    damaged: `{ $count ->
      [one] 1 Element auf diesem Datenträger ist beschädigt
     *[other] { $digits } Elemente auf diesem Datenträger sind beschädigt
    }`,
    damagedSeen: 'Beschädigte Daten werden nie angezeigt. Kein erreichbares Gerät hat eine intakte Kopie.',
    damagedTodo: 'Schalten Sie die Geräte ein, die eine Kopie haben. Ringleaf stellt die Daten automatisch wieder her.',
    checkDiskTodo: 'Wenn das wieder vorkommt, lassen Sie den Datenträger prüfen.',
    repaired: `{ $count ->
      [one] 1 beschädigter Eintrag auf diesem Datenträger gefunden
     *[other] { $digits } beschädigte Einträge auf diesem Datenträger gefunden
    }`,
    repairedSeen: 'Beschädigte Daten werden automatisch von anderen Geräten wiederhergestellt.',

    clockSeen: `{ $direction ->
      [ahead] Die Uhr von { $name } geht gegenüber dieser { $span } vor.
     *[behind] Die Uhr von { $name } geht gegenüber dieser { $span } nach.
    }`,
    ownClock: `{ $direction ->
      [ahead] Die Uhr dieses Geräts geht gegenüber den anderen { $span } vor
     *[behind] Die Uhr dieses Geräts geht gegenüber den anderen { $span } nach
    }`,
    clocksDiffer: 'Die Uhren dieses Geräts und von { $names } weichen um { $span } voneinander ab',
    clocksWrong: `{ $count ->
      [one] Die Uhr von { $names } geht falsch
     *[other] Die Uhren von { $names } gehen falsch
    }`,
    clockTodo: `{ $whose ->
      [own] Aktivieren Sie auf diesem Gerät die automatische Zeiteinstellung.
      [unknown] Aktivieren Sie auf dem Gerät mit der falschen Uhr die automatische Zeiteinstellung.
     *[other] Aktivieren Sie auf { $names } die automatische Zeiteinstellung.
    } Eine falsche Uhr führt zu falschen Zeitangaben. In Ordnern, die nur die letzte Änderung behalten, kann eine ältere eine neuere ersetzen. In anderen Ordnern geht nichts verloren.`,
    sameMachine: '{ $names } zählen als ein Computer und teilen sich eine Kopie',
    sameMachineHostSeen: '{ $name } ist unter { $hosts } erreichbar.',
    sameMachineSeen: 'Die Geräte haben dieselbe Rechner-ID. Jedes Element liegt deshalb nur auf einem von ihnen.',
    sameMachineTodo:
      'Sind es getrennte Computer, etwa Klone eines Abbilds, öffnen Sie auf allen bis auf einen „Team“ und wählen Sie „Als eigenen Computer zählen“, oder führen Sie dort „ringleaf machine own“ aus.',
    sameComputerTodo:
      'Laufen sie auf demselben Computer, behalten Sie die ID. Fügen Sie für eine zweite Kopie einen weiteren Computer hinzu.',
    sameHostContainersTodo:
      'Container auf einem Host teilen sich dessen Festplatte. Behalten Sie die ID, und starten Sie für eine zweite Kopie ein Mitglied auf einem anderen Host.',
    otherHostContainersTodo:
      'Laufen die Container auf verschiedenen Hosts, geben Sie jedem Host einen eigenen Wert für RINGLEAF_MACHINE.',
    otherRelease: 'Nicht alle Geräte haben dieselbe Version',
    otherReleaseSeen: '{ $name } hat { $release }, dieses Gerät { $own }.',
    otherReleaseTodo: 'Die Versionen sind kompatibel. Aktualisieren Sie die älteren Geräte bei Gelegenheit.',
    updateNeeded: `{ $count ->
      [one] { $names } braucht ein Update
     *[other] { $names } brauchen ein Update
    }`,
    updateUnknownToSync: '{ $name } verwendet eine ältere Ringleaf-Version. Zum Synchronisieren ist ein Update nötig.',
    updateNeededTodo:
      'Installieren Sie Ringleaf { $release } auf diesen Geräten. Die Änderungen dieser Geräte werden nach dem Update synchronisiert.',
    joinerTooOld: 'Ein Gerät konnte nicht beitreten',
    joinerTooOldSeen: 'Seine Ringleaf-Version ist zu alt für dieses Team.',
    joinerTooOldTodo:
      'Installieren Sie dort Ringleaf { $release }, und versuchen Sie es erneut. Sie können dieselbe Einladung verwenden.',

    firstSync: 'Die erste Synchronisierung läuft',
    leaving: 'Dieses Gerät verlässt das Team und übergibt seine Daten',
    fetching: 'Dieses Gerät lädt seinen Anteil der Daten herunter',
    syncSeen: `Noch { $count ->
      [one] 1 Partition
     *[other] { $digits } Partitionen
    } herunterzuladen, { $keys ->
      [one] 1 Schlüssel
     *[other] { $keyDigits } Schlüssel
    } seit dem Start übertragen.`,
    syncTodo: 'Lassen Sie dieses und mindestens ein weiteres Gerät online, bis die Synchronisierung abgeschlossen ist.',
    syncStartTodo: `Die Synchronisierung wartet auf { $names }. Starten Sie Ringleaf auf { $count ->
      [one] dem Gerät
     *[other] den Geräten
    }.`,
    syncIsolatedTodo: 'Die Synchronisierung wird fortgesetzt, sobald ein anderes Gerät online ist.',

    noNetwork: 'Dieses Gerät ist mit keinem Netzwerk verbunden',
    noNetworkSeen: 'Es wurde keine WLAN- oder Kabelverbindung gefunden.',
    noNetworkTodo: 'Verbinden Sie das Gerät mit demselben Netzwerk wie die anderen Geräte des Teams.',
    noRoute: 'Dieses Gerät ist nicht mit dem Netzwerk des Teams verbunden',
    noRouteSeen: 'Das System kennt keine Route zu den anderen Geräten.',
    portTaken: 'Ein anderes Programm belegt den Port von Ringleaf',
    portTakenSeen: 'Ringleaf hat bisher Port { $ports } verwendet und ist jetzt unter { $addresses } erreichbar.',
    portTakenTodo:
      'Die anderen erfahren die neue Adresse voneinander oder per mDNS. Falls nicht, geben Sie sie dort ein oder beenden Sie das andere Programm und starten Sie Ringleaf neu.',
    notListening: 'Dieses Gerät nimmt keine Verbindungen an',
    notListeningSeen: 'Andere können sich nicht mit ihm verbinden; umgekehrt geht es.',
    notListeningTodo: 'Starten Sie Ringleaf mit „--listen /ip4/0.0.0.0/tcp/0“ oder ohne „--listen“.',
    loopbackOnly: 'Dieses Gerät ist nur von sich selbst aus erreichbar',
    loopbackOnlySeen: 'Ringleaf nimmt Verbindungen unter { $addresses } an.',
    loopbackOnlyTodo:
      'Starten Sie Ringleaf ohne „--listen“ oder mit „--listen /ip4/0.0.0.0/tcp/0“, damit die anderen es erreichen.',
    looking: 'Die anderen Geräte werden gesucht',
    lookingSeen: 'Ringleaf wurde vor { $span } gestartet.',
    lookingTodo: 'Sehen Sie gleich noch einmal nach.',
    nobodyReached: 'Kein anderes Gerät des Teams ist erreichbar',
    nobodyReachedTodo:
      'Sorgen Sie dafür, dass ein anderes Gerät eingeschaltet ist, Ringleaf ausführt und im selben Netzwerk ist.',
    nobodyReachedDialTodo:
      'Oder geben Sie die Adresse, die das Gerät unter „Einstellungen“, „Erweitert“ zeigt, in der Verbindungshilfe oder mit „ringleaf dial ADDRESS“ ein.',
    refusedAsRemoved: `{ $count ->
      [one] { $names } meldet, dass dieses Gerät entfernt wurde
     *[other] { $names } melden, dass dieses Gerät entfernt wurde
    }`,
    refusedAsRemovedSeen: 'Ein signierter Nachweis der Entfernung liegt vor.',
    refusedAsRemovedTodo: 'Bitten Sie im Team um eine neue Einladung.',
    refusedAsCopy: `{ $count ->
      [one] { $names } blockiert dieses Gerät als mögliches Duplikat
     *[other] { $names } blockieren dieses Gerät als mögliches Duplikat
    }`,
    refusedAsCopySeen: 'Ein anderes Gerät mit einer Kopie dieses Datenordners wurde gesehen.',
    refusedAsCopyTodo:
      'Beenden Sie eines der beiden. Um beide zu behalten, starten Sie eines mit „ringleaf start --new-identity --join INVITE“.',

    dialRefused: 'Die Verbindung zu { $names } wurde abgelehnt',
    dialRefusedTodo:
      'Starten Sie dort Ringleaf. Läuft es schon, hat sich der Port geändert. Geben Sie die Adresse ein, die es unter „Einstellungen“, „Erweitert“ zeigt.',
    dialTimedOut: 'Zeitüberschreitung bei der Verbindung zu { $names }',
    dialTimedOutTodo:
      'Ist das Gerät eingeschaltet, blockiert vermutlich eine Firewall die Verbindung. Erlauben Sie Ringleaf in der Firewall beider Geräte.',
    guestWifiTodo:
      'Ein Gast-WLAN trennt Geräte oft voneinander (Client- oder AP-Isolation). Verwenden Sie ein anderes Netzwerk oder ein Kabel.',
    dialUnreachable: 'Keine Verbindung zu { $names }',
    dialUnreachableTodo:
      'Schalten Sie das Gerät ein und bringen Sie beide ins selbe Netzwerk oder verbinden Sie die Netzwerke über einen Router.',
    dialUnreachableFirewallTodo:
      'Ist das Gerät eingeschaltet und in diesem Netzwerk, erlauben Sie Ringleaf in seiner Firewall.',
    dialNoSuchName: 'Der Hostname von { $names } konnte nicht aufgelöst werden',
    dialNoSuchNameTodo: 'Geben Sie stattdessen die IP-Adresse ein.',
    dialOtherPeer: 'An der letzten Adresse von { $names } ist ein anderes Gerät',
    dialNotRingleaf: 'An der letzten Adresse von { $names } antwortet ein anderes Programm',
    addressChangedTodo:
      'Die Adresse hat sich geändert. Geben Sie die Adresse ein, die das Gerät unter „Einstellungen“, „Erweitert“ zeigt.',
    dialTurnedAway: `{ $count ->
      [one] { $names } ist online, weist dieses Gerät aber ab
     *[other] { $names } sind online, weisen dieses Gerät aber ab
    }`,
    dialTurnedAwayTodo:
      'Sehen Sie dort unter „Team“ nach, ob dieses Gerät noch Mitglied ist. Falls nicht, bitten Sie um eine neue Einladung.',
    dialSilent: `{ $count ->
      [one] { $names } ist verbunden, antwortet aber nicht
     *[other] { $names } sind verbunden, antworten aber nicht
    }`,
    dialSilentTodo: 'Starten Sie Ringleaf auf dem Gerät neu.',
    dialNoAddress: 'Von { $names } ist keine Adresse bekannt',
    dialNoAddressTodo: 'Geben Sie die Adresse ein, die das Gerät unter „Einstellungen“, „Erweitert“ zeigt.',
    dialFailed: 'Die Verbindung zu { $names } ist fehlgeschlagen',
    dialFailedTodo: 'Versuchen Sie es mit der Adresse, die das Gerät unter „Einstellungen“, „Erweitert“ zeigt.',
    outcome: `{ $outcome ->
      [reached] ist erreichbar
      [knocking] ist verbunden und hat noch nicht geantwortet
      [turned-away] weist dieses Gerät ab
      [silent] ist verbunden, antwortet aber nicht
      [other-peer] wurde nicht gefunden (ein anderes Gerät antwortet)
      [not-ringleaf] wurde nicht gefunden (ein anderes Programm als Ringleaf antwortet)
      [self] ist dieses Gerät selbst
      [refused] hat die Verbindung abgelehnt
      [unreachable] ist aus diesem Netzwerk nicht erreichbar
      [no-such-name] wurde nicht gefunden (unbekannter Hostname)
      [timed-out] hat nicht rechtzeitig geantwortet
      [no-address] hat keine bekannte Adresse
     *[failed] konnte nicht erreicht werden
    }`,
    dialSeen: '{ $subject }.',
    dialAtSeen: '{ $subject } ({ $addresses }).',
    nameAndOutcome: '{ $name } { $outcome }',
    absentSeen: '{ $name }: { $contact }.',
    absentDialSeen: '{ $name }: { $contact }; { $outcome }.',
    noContact: 'noch kein Kontakt',
    noContactSinceStart: 'kein Kontakt seit dem Start',
    lastContact: 'zuletzt vor { $span } gesehen',

    windowsFirewall: 'Prüfen Sie die Windows-Firewall, wenn sich andere nicht verbinden können',
    windowsFirewallSeen: 'Windows blockiert Verbindungen zu Ringleaf, bis ein Administrator sie erlaubt.',
    windowsProfileTodo:
      'Öffnen Sie in den Windows-Einstellungen Netzwerk und Internet, dann die Eigenschaften Ihres Büronetzwerks. Steht es auf Öffentlich, wählen Sie Privat.',
    windowsRuleTodo:
      'Tippen Sie im Startmenü „cmd“, wählen Sie „Als Administrator ausführen“ und geben Sie diese zwei Zeilen ein. Sie ersetzen die Regeln für dieses Programm.',
    windowsManagedTodo:
      'Verwaltet Ihre Firma diesen Computer oder hat er eine andere Firewall, lassen Sie das Programm dort erlauben.',
    macNetwork: 'Prüfen Sie die Berechtigungen dieses Macs, wenn sich Geräte nicht verbinden können',
    macNetworkSeen: 'Seit macOS 15 braucht eine App Ihre Erlaubnis für das lokale Netzwerk.',
    macRestartTodo:
      'Ist Ringleaf schon erlaubt, deaktivieren Sie die Berechtigung und aktivieren Sie sie wieder. Starten Sie dann Ringleaf neu.',
    macFirewallTodo:
      'Ist die Firewall eingeschaltet, öffnen Sie Systemeinstellungen, Netzwerk, Firewall, Optionen. Schalten Sie „Alle eingehenden Verbindungen blockieren“ aus und erlauben Sie Ringleaf.',

    mdnsOff: 'Die Gerätesuche (mDNS) ist deaktiviert',
    mdnsOffSeen: 'Ringleaf wurde mit „--no-mdns“ gestartet und findet andere nur über bekannte Adressen.',
    mdnsOffTodo: 'Starten Sie Ringleaf ohne „--no-mdns“ oder geben Sie eine Adresse ein.',
    mdnsDeaf: 'Die Gerätesuche (mDNS) ist auf diesem Gerät blockiert',
    mdnsDeafSeen: 'Dieses Gerät empfängt über { $addresses } seine eigenen mDNS-Anfragen nicht.',
    mdnsDeafTodo:
      'Erlauben Sie UDP-Port 5353 in der Firewall dieses Geräts, in beide Richtungen. Geben Sie bis dahin eine Adresse ein.',
    mdnsSilent: 'Keine Geräte in diesem Netzwerk gefunden (mDNS)',
    mdnsNeverSeen: 'Seit dem Start vor { $span } hat sich kein Gerät gemeldet.',
    mdnsLastSeen: 'Zuletzt hat sich vor { $span } ein Gerät gemeldet.',
    mdnsSilentTodo:
      'Erlauben Sie UDP-Port 5353 in der Firewall. Gast-WLANs, VPNs und viele Router leiten ihn nicht weiter (AP-Isolation). Geben Sie dann eine Adresse ein.',
    discoveredOnly: 'Andere Geräte gefunden, aber keine Verbindung möglich',
    discoveredOnlySeen: `{ $count ->
      [one] 1 Gerät des Teams hat sich per mDNS gemeldet.
     *[other] { $count } Geräte des Teams haben sich per mDNS gemeldet.
    }`,
    discoveredOnlyTodo: 'Etwas blockiert die Verbindung. Erlauben Sie Ringleaf in der Firewall beider Geräte.',
    vpn: 'Ein VPN blockiert möglicherweise andere Geräte',
    vpnSeen: 'Aktive VPN-Verbindung auf diesem Gerät: { $tunnels }.',
    vpnCapturedSeen:
      '{ $name } war zuletzt in diesem Netzwerk, aber Verbindungen dorthin werden über { $adapter } geleitet.',
    vpnTodo: 'Deaktivieren Sie auf beiden Geräten das VPN oder erlauben Sie darin den Zugriff auf das lokale Netzwerk.',
    otherNetwork: `{ $count ->
      [one] { $names } war zuletzt in einem anderen Netzwerk
     *[other] { $names } waren zuletzt in einem anderen Netzwerk
    }`,
    otherNetworkSeen: '{ $name } war zuletzt unter { $addresses }, außerhalb der Netzwerke dieses Geräts.',
    otherNetworkTodo:
      'Verbinden Sie beide Geräte mit demselben Netzwerk. Auch ein VPN auf dem anderen Gerät kann die Ursache sein.',
    blocked: `{ $count ->
      [one] { $names } ist online, aber von diesem Gerät nicht erreichbar
     *[other] { $names } sind online, aber von diesem Gerät nicht erreichbar
    }`,
    blockedSeen: 'Andere Geräte hatten eben noch Kontakt.',
    blockedTodo:
      'Erlauben Sie Ringleaf in der Firewall beider Geräte. Bis dahin werden Änderungen über andere Geräte synchronisiert.',
    offline: `{ $count ->
      [one] { $names } ist offline
     *[other] { $names } sind offline
    }`,
    offlineTodo:
      'Ist das Gerät ausgeschaltet, müssen Sie nichts tun. Änderungen werden synchronisiert, sobald es wieder online ist.',
    offlineNeededTodo: 'Prüfen Sie, ob Ringleaf auf den Offline-Geräten läuft.',
    badAddress: `{ $count ->
      [one] Keine Verbindung zu einer gespeicherten Adresse
     *[other] Keine Verbindung zu { $count } gespeicherten Adressen
    }`,
    badAddressSeen: '{ $address } { $outcome }.',
    badAddressTodo:
      'Prüfen oder entfernen Sie die Adresse unter „Verbindungshilfe“, mit „ringleaf dial ADDRESS --forget“ oder aus „--peer“.',
    otherTeam: `{ $count ->
      [one] 1 Gerät eines anderen Teams wollte sich verbinden
     *[other] { $count } Geräte eines anderen Teams wollten sich verbinden
    }`,
    otherTeamSeen: 'Der letzte Versuch war vor { $span }. Es wurden keine Daten geteilt.',
    otherTeamTodo:
      'Laden Sie das Gerät ein, um es diesem Team hinzuzufügen. Es muss zuerst sein bisheriges Team verlassen.',
  },
} satisfies Translation<typeof t>;
