import type { Translation } from '../i18n/translator.ts';
import type { t } from './findings.ts';

export default {
  findings: {
    allWell: 'Alles in Ordnung',
    allWellSeen: `Erreicht: { $reached } von { $count ->
      [one] 1 anderen Gerät
     *[other] { $count } anderen Geräten
    }.`,
    noTeam: 'Dieses Gerät ist noch in keinem Team',
    noTeamTodo: 'Gründen Sie ein Team oder treten Sie mit einer Einladung einem bei.',
    removed: 'Dieses Gerät ist nicht mehr in seinem Team',
    removedSeen: 'Es wurde aus dem Team entfernt.',
    removedBySeen: 'Es wurde von { $name } aus dem Team entfernt.',
    removedTodo: 'Bitten Sie im Team um eine neue Einladung. Die Daten hier lassen sich weiter lesen und exportieren.',
    alone: 'Niemand sonst ist im Team',
    aloneSeen: 'Deshalb liegt nichts auf einem zweiten Gerät, und es gibt niemanden zu erreichen.',
    aloneTodo: 'Laden Sie unter „Team“ oder mit „ringleaf invite“ ein weiteres Gerät ein.',
    quarantined: 'Dieses Gerät nimmt vorerst nicht am Team teil',
    quarantinedCopyTodo:
      'Läuft der Ordner zweimal, beenden Sie eines der Geräte; um beide zu behalten, starten Sie eines mit „ringleaf start --new-identity --join INVITE“.',
    quarantinedBackupTodo:
      'Stammt er aus einer Sicherung, sorgen Sie dafür, dass ein anderes Gerät des Teams erreichbar ist.',

    diskFull: 'Der Datenträger ist voll: Dieses Gerät speichert nichts',
    diskReadOnly: 'Der Datenträger verweigert das Schreiben: Dieses Gerät speichert nichts',
    diskReadOnlyTodo:
      'Schaffen Sie Platz auf dem Datenträger mit dem Datenordner oder prüfen Sie, warum er das Schreiben verweigert. Danach geht es von selbst weiter.',
    diskSpaceSeen: 'Auf dem Datenträger sind noch { $megabytes } MB frei.',
    diskLow: 'Der Datenträger ist fast voll',
    diskLowSeen: 'Dieses Gerät speichert keine Dateien oder großen Werte für andere.',
    diskLowTodo: 'Schaffen Sie Platz auf dem Datenträger mit dem Datenordner, bevor er voll ist.',
    peerDiskLow: `{ $count ->
      [one] 1 anderes Gerät hat wenig Speicherplatz
     *[other] { $count } andere Geräte haben wenig Speicherplatz
    }`,
    peerDiskLowTodo: 'Schaffen Sie dort Platz. Was abgelehnt wurde, wird dann automatisch kopiert.',
    damaged: `{ $count ->
      [one] 1 Eintrag auf diesem Datenträger ist beschädigt
     *[other] { $digits } Einträge auf diesem Datenträger sind beschädigt
    }`,
    damagedSeen: 'Beschädigtes wird nie angezeigt; kein erreichbares Gerät hat eine intakte Kopie.',
    damagedTodo: 'Schalten Sie die Geräte ein, die eine Kopie haben: Sie wird automatisch von dort geholt.',
    checkDiskTodo: 'Wenn das wieder vorkommt, lassen Sie den Datenträger prüfen.',
    repaired: `{ $count ->
      [one] 1 Zeile auf diesem Datenträger war beschädigt
     *[other] { $digits } Zeilen auf diesem Datenträger waren beschädigt
    }`,
    repairedSeen: 'Was beschädigt war, wird von den anderen neu geholt.',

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
      [own] Lassen Sie dieses Gerät die Zeit aus dem Netzwerk beziehen.
      [unknown] Lassen Sie das Gerät mit der falschen Uhr die Zeit aus dem Netzwerk beziehen.
     *[other] Lassen Sie { $names } die Zeit aus dem Netzwerk beziehen.
    } Durch eine falsche Uhr geht nichts verloren, aber Zeiten werden falsch angezeigt, und in Ordnern, in denen die letzte Änderung gilt, kann die falsche gewinnen.`,
    sameMachine: '{ $names } zählen als ein Computer und teilen sich eine Kopie',
    sameMachineHostSeen: '{ $name } ist unter { $hosts } erreichbar.',
    sameMachineSeen: 'Sie haben dieselbe Rechner-ID. Jeder Eintrag liegt deshalb nur auf einem von ihnen.',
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
    otherReleaseTodo: 'Sie arbeiten trotzdem zusammen. Aktualisieren Sie die älteren bei Gelegenheit.',
    updateNeeded: `{ $count ->
      [one] { $names } braucht ein Update
     *[other] { $names } brauchen ein Update
    }`,
    updateAwaitedSeen:
      'Bis dahin wird eine geänderte Datei ganz übertragen und gespeichert, und der Papierkorb lässt sich nicht leeren.',
    tooOldSeen: `{ $count ->
      [one] Das Team nutzt ein neueres Format für große Dateien, das dieses Gerät weder öffnen noch sichern kann.
     *[other] Das Team nutzt ein neueres Format für große Dateien, das diese Geräte weder öffnen noch sichern können.
    }`,
    actsAwaited:
      'Bis dahin kann ein offline verschobenes oder gelöschtes Element zurückkehren oder in einem anderen Ordner landen.',
    tooOldForActs: `{ $count ->
      [one] Dieses Gerät kann offline Verschobenes oder Gelöschtes zurückholen.
     *[other] Diese Geräte können offline Verschobenes oder Gelöschtes zurückholen.
    }`,
    basesAwaited:
      'Bis dahin kann der Import einer exportierten Tabelle neuere Änderungen überschreiben, und gespeicherte Formeln können KEY() nicht verwenden.',
    tooOldForBases: `{ $count ->
      [one] Dieses Gerät liest exportierte Tabellen womöglich falsch ein und kann Formeln mit KEY() nicht berechnen.
     *[other] Diese Geräte lesen exportierte Tabellen womöglich falsch ein und können Formeln mit KEY() nicht berechnen.
    }`,
    identityAwaited:
      'Bis dahin wird beim Umbenennen eines Ordners jedes Element verschoben, und ein neues Element mit dem Titel eines gelöschten setzt dieses fort.',
    tooOldForIdentity: `{ $count ->
      [one] Dieses Gerät zeigt umbenannte Ordner unter ihrem alten Namen und kann Elemente verwechseln, die denselben Titel hatten.
     *[other] Diese Geräte zeigen umbenannte Ordner unter ihrem alten Namen und können Elemente verwechseln, die denselben Titel hatten.
    }`,
    updateNeededTodo:
      'Installieren Sie dort Ringleaf { $release }, und lassen Sie es einmal verbinden. Entfernen Sie ein Gerät, das es nicht mehr gibt.',
    joinerTooOld: 'Ein Gerät konnte nicht beitreten',
    joinerTooOldSeen: 'Sein Ringleaf ist zu alt für dieses Team.',
    joinerTooOldTodo:
      'Installieren Sie dort Ringleaf { $release }, und versuchen Sie es erneut. Die Einladung ist nicht verbraucht.',

    firstSync: 'Der erste Abgleich läuft',
    leaving: 'Dieses Gerät verlässt das Team und übergibt seine Daten',
    fetching: 'Dieses Gerät holt die Daten, für die es neu zuständig ist',
    syncSeen: `Noch { $count ->
      [one] 1 Partition
     *[other] { $digits } Partitionen
    } zu holen, { $keys ->
      [one] 1 Schlüssel
     *[other] { $keyDigits } Schlüssel
    } seit dem Start übertragen.`,
    syncTodo: 'Das läuft von selbst; lassen Sie dieses Gerät und ein weiteres eingeschaltet.',
    syncIsolatedTodo: 'Es geht weiter, sobald ein anderes Gerät erreichbar ist.',

    noNetwork: 'Dieses Gerät ist in keinem Netzwerk',
    noNetworkSeen: 'Kein Kabel, kein WLAN: Es hat nur seine interne Adresse.',
    noNetworkTodo: 'Verbinden Sie es mit dem Netzwerk der anderen.',
    portTaken: 'Ein anderes Programm belegt den Port dieses Geräts',
    portTakenSeen: 'Andere kannten es unter Port { $ports }. Jetzt ist es unter { $addresses } erreichbar.',
    portTakenTodo:
      'Die anderen erfahren die neue Adresse voneinander oder per mDNS. Falls nicht, geben Sie sie dort ein oder beenden Sie das andere Programm und starten Sie Ringleaf neu.',
    notListening: 'Dieses Gerät nimmt keine Verbindungen an',
    notListeningSeen: 'Andere können sich nicht mit ihm verbinden; umgekehrt geht es.',
    notListeningTodo: 'Starten Sie es mit „--listen /ip4/0.0.0.0/tcp/0“ oder ohne „--listen“.',
    loopbackOnly: 'Dieses Gerät ist nur von sich selbst aus erreichbar',
    loopbackOnlySeen: 'Es nimmt Verbindungen unter { $addresses } an.',
    loopbackOnlyTodo:
      'Starten Sie es ohne „--listen“ oder mit „--listen /ip4/0.0.0.0/tcp/0“, damit die anderen es erreichen.',
    looking: 'Die anderen Geräte werden gesucht',
    lookingSeen: 'Ringleaf wurde vor { $span } gestartet.',
    lookingTodo: 'Sehen Sie gleich noch einmal nach.',
    nobodyReached: 'Kein anderes Gerät des Teams ist erreichbar',
    nobodyReachedTodo:
      'Sorgen Sie dafür, dass ein anderes Gerät eingeschaltet ist, Ringleaf ausführt und im selben Netzwerk ist.',
    nobodyReachedDialTodo:
      'Oder geben Sie die Adresse ein, die es unter „Erweiterte Einstellungen“ zeigt: im Fenster oder mit „ringleaf dial ADDRESS“.',
    refusedAsRemoved: `{ $count ->
      [one] { $names } weist dieses Gerät ab: Es wurde entfernt
     *[other] { $names } weisen dieses Gerät ab: Es wurde entfernt
    }`,
    refusedAsRemovedSeen: 'Ein signierter Nachweis der Entfernung liegt vor.',
    refusedAsRemovedTodo: 'Bitten Sie im Team um eine neue Einladung.',
    refusedAsCopy: `{ $count ->
      [one] { $names } weist dieses Gerät ab: Es scheint doppelt zu laufen
     *[other] { $names } weisen dieses Gerät ab: Es scheint doppelt zu laufen
    }`,
    refusedAsCopySeen: 'Ein anderes Gerät mit einer Kopie dieses Datenordners wurde gesehen.',
    refusedAsCopyTodo:
      'Beenden Sie eines der beiden. Um beide zu behalten, starten Sie eines mit „ringleaf start --new-identity --join INVITE“.',

    dialRefused: 'An der letzten Adresse von { $names } nimmt nichts Verbindungen an',
    dialRefusedTodo:
      'Starten Sie dort Ringleaf. Läuft es schon, hat sich der Port geändert: Geben Sie die Adresse ein, die es unter „Erweiterte Einstellungen“ zeigt.',
    dialTimedOut: 'Keine Antwort von der letzten Adresse von { $names }',
    dialTimedOutTodo:
      'Läuft das Gerät, verwirft eine Firewall die Verbindung: Erlauben Sie Ringleaf in der Firewall, hier und dort.',
    guestWifiTodo:
      'Ein Gast-WLAN trennt Geräte oft voneinander (Client- oder AP-Isolation): Verwenden Sie ein anderes Netzwerk oder ein Kabel.',
    dialUnreachable: 'Kein Weg führt zu { $names }',
    dialUnreachableTodo:
      'Schalten Sie das Gerät ein und bringen Sie beide ins selbe Netzwerk oder verbinden Sie die Netzwerke über einen Router.',
    dialUnreachableFirewallTodo: 'Läuft es und ist es in diesem Netzwerk, erlauben Sie Ringleaf in seiner Firewall.',
    dialNoSuchName: 'Die Adresse von { $names } ist ein Name, der hier unbekannt ist',
    dialNoSuchNameTodo: 'Geben Sie stattdessen die IP-Adresse ein.',
    dialOtherPeer: 'An der letzten Adresse von { $names } ist ein anderes Gerät',
    dialNotRingleaf: 'An der letzten Adresse von { $names } antwortet etwas anderes',
    addressChangedTodo:
      'Die Adresse hat sich geändert: Geben Sie die ein, die das Gerät unter „Erweiterte Einstellungen“ zeigt.',
    dialTurnedAway: `{ $count ->
      [one] { $names } antwortet, lässt dieses Gerät aber nicht herein
     *[other] { $names } antworten, lassen dieses Gerät aber nicht herein
    }`,
    dialTurnedAwayTodo:
      'Sehen Sie dort unter „Team“ nach, ob dieses Gerät noch Mitglied ist. Falls nicht, bitten Sie um eine neue Einladung.',
    dialSilent: `{ $count ->
      [one] { $names } ist verbunden, antwortet aber nicht
     *[other] { $names } sind verbunden, antworten aber nicht
    }`,
    dialSilentTodo: 'Vielleicht hängt Ringleaf dort: Starten Sie es neu.',
    dialNoAddress: 'Von { $names } ist keine Adresse bekannt',
    dialNoAddressTodo: 'Geben Sie die ein, die das Gerät unter „Erweiterte Einstellungen“ zeigt.',
    dialFailed: 'Die Verbindung zu { $names } schlägt fehl',
    dialFailedTodo:
      'Geben Sie die Adresse ein, die das Gerät unter „Erweiterte Einstellungen“ zeigt, und sehen Sie sich das Ergebnis an.',
    outcome: `{ $outcome ->
      [reached] wurde erreicht
      [knocking] ist verbunden und hat noch nicht geantwortet
      [turned-away] antwortet, lässt dieses Gerät aber nicht herein
      [silent] ist verbunden, antwortet aber nicht
      [other-peer] ist nicht da: Unter der Adresse antwortet ein anderes Gerät
      [not-ringleaf] ist nicht da: Unter der Adresse antwortet etwas anderes als Ringleaf
      [self] ist dieses Gerät selbst
      [refused] nimmt nichts an: Die Verbindung wurde abgelehnt
      [unreachable] ist nicht erreichbar: Kein Weg führt zu der Adresse
      [no-such-name] ist nicht zu finden: Der Name ist in diesem Netzwerk unbekannt
      [timed-out] hat nicht rechtzeitig geantwortet
      [no-address] hat keine hier bekannte Adresse
     *[failed] ließ sich nicht verbinden
    }`,
    dialSeen: '{ $subject }.',
    dialAtSeen: '{ $subject } ({ $addresses }).',
    nameAndOutcome: '{ $name } { $outcome }',
    absentSeen: '{ $name }: { $contact }.',
    absentDialSeen: '{ $name }: { $contact }; { $outcome }.',
    noContact: 'noch kein Kontakt',
    noContactSinceStart: 'kein Kontakt seit dem Start',
    lastContact: 'vor { $span } zuletzt gehört',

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
      'Ist es schon erlaubt, schalten Sie es aus und wieder ein. Beenden Sie dann Ringleaf und öffnen Sie es erneut.',
    macFirewallTodo:
      'Ist die Firewall eingeschaltet, öffnen Sie Systemeinstellungen, Netzwerk, Firewall, Optionen. Schalten Sie „Alle eingehenden Verbindungen blockieren“ aus und erlauben Sie Ringleaf.',

    mdnsOff: 'Dieses Gerät sucht nicht per mDNS nach anderen',
    mdnsOffSeen: 'Es wurde mit „--no-mdns“ gestartet und findet andere nur über bekannte Adressen.',
    mdnsOffTodo: 'Starten Sie es ohne „--no-mdns“ oder geben Sie eine Adresse ein.',
    mdnsDeaf: 'Dieses Gerät empfängt kein mDNS',
    mdnsDeafSeen: 'Über { $addresses } kommen nicht einmal seine eigenen Anfragen zurück.',
    mdnsDeafTodo:
      'Erlauben Sie UDP-Port 5353 in der Firewall dieses Geräts, in beide Richtungen. Geben Sie bis dahin eine Adresse ein.',
    mdnsSilent: 'Per mDNS meldet sich niemand',
    mdnsNeverSeen: 'Seit dem Start vor { $span } hat sich kein Gerät gemeldet.',
    mdnsLastSeen: 'Zuletzt hat sich vor { $span } ein Gerät gemeldet.',
    mdnsSilentTodo:
      'Erlauben Sie UDP-Port 5353 in der Firewall. Gast-WLANs, VPNs und viele Router leiten ihn nicht weiter (AP-Isolation): Geben Sie dann eine Adresse ein.',
    discoveredOnly: 'Andere Geräte melden sich, lassen sich aber nicht verbinden',
    discoveredOnlySeen: `{ $count ->
      [one] 1 Gerät des Teams hat sich per mDNS gemeldet.
     *[other] { $count } Geräte des Teams haben sich per mDNS gemeldet.
    }`,
    discoveredOnlyTodo:
      'Die Suche funktioniert, also blockiert etwas die Verbindungen: Erlauben Sie Ringleaf in der Firewall, hier und dort.',
    vpn: 'Ein VPN könnte an den anderen vorbeiführen',
    vpnSeen: 'Hier ist ein Tunnel aktiv: { $tunnels }.',
    vpnTodo: 'Schalten Sie das VPN aus oder erlauben Sie ihm das lokale Netzwerk, auf beiden Geräten.',
    otherNetwork: `{ $count ->
      [one] { $names } war zuletzt in einem anderen Netzwerk
     *[other] { $names } waren zuletzt in einem anderen Netzwerk
    }`,
    otherNetworkSeen: '{ $name } war zuletzt unter { $addresses }, außerhalb der Netzwerke dieses Geräts.',
    otherNetworkTodo: 'Bringen Sie beide ins selbe Netzwerk. Auch ein VPN auf dem anderen Gerät kann so aussehen.',
    blocked: `{ $count ->
      [one] { $names } läuft, ist aber von hier nicht erreichbar
     *[other] { $names } laufen, sind aber von hier nicht erreichbar
    }`,
    blockedSeen: 'Andere Geräte hatten eben noch Kontakt.',
    blockedTodo:
      'Erlauben Sie Ringleaf in der Firewall beider Geräte. Bis dahin kommen Änderungen über die anderen an.',
    offline: `{ $count ->
      [one] { $names } ist nicht erreichbar
     *[other] { $names } sind nicht erreichbar
    }`,
    offlineTodo: 'Nichts, falls das Gerät aus ist: Änderungen werden für es aufbewahrt.',
    badAddress: `{ $count ->
      [one] Eine eingegebene Adresse führt ins Leere
     *[other] { $count } eingegebene Adressen führen ins Leere
    }`,
    badAddressSeen: 'Das Ziel { $address } { $outcome }.',
    badAddressTodo:
      'Prüfen oder entfernen Sie sie: unter „Verbindungshilfe“, mit „ringleaf dial ADDRESS --forget“ oder aus „--peer“.',
    otherTeam: `{ $count ->
      [one] 1 Gerät eines anderen Teams hat angefragt
     *[other] { $count } Geräte eines anderen Teams haben angefragt
    }`,
    otherTeamSeen: 'Das letzte hat vor { $span } angefragt und nichts erfahren.',
    otherTeamTodo: 'Soll es in dieses Team, laden Sie es ein; es muss zuerst sein eigenes verlassen.',
  },
} satisfies Translation<typeof t>;
