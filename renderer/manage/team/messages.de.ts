import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  team: {
    team: 'Team',
    theTeam: 'das Team',
    back: 'Zurück',
    no: 'Nein',
    stop: 'Beenden',
    close: 'Schließen',
    done: 'Fertig',
    showRing: 'Ring: wo Kopien liegen',
    connectionHelp: 'Verbindungshilfe',
    yourTeammate: 'Ihr Teammitglied',

    welcome: 'Willkommen bei Ringleaf',
    tagline: 'Die Daten Ihres Teams auf den eigenen Geräten. Kein Server, kein Konto, keine verlorene Änderung.',
    howToBegin: 'Wie möchten Sie beginnen?',
    createMode: 'Team gründen',
    createModeText: 'Sie fangen an und laden dann die anderen ein.',
    joinMode: 'Einem Team beitreten',
    joinModeText: 'Mit einem Link oder Bild aus dem Team.',
    joinNamedTeam: '{ $team } beitreten',
    deviceName: 'Dieses Gerät heißt <strong>{ $name }</strong>.',
    teamName: 'Name des Teams',
    teamNameExample: 'Obstgarten',
    personName: 'Ihr Name',
    personNameExample: 'Anna Berg',
    personNameHint: 'Optional. Ihr Team sieht ihn neben dem, was Sie schreiben.',
    inviteField: 'Einladungslink oder Code',
    inviteFieldHint: 'Ein Teammitglied erstellt ihn unter „Team“, „Einladen“.',
    inviteTooLong: 'Das ist keine Ringleaf-Einladung: Der Text ist zu lang.',
    fromPicture: 'Aus einem Bild des QR-Codes…',
    orPaste: 'oder ein Bild einfügen',
    submitCreate: 'Team gründen',
    submitJoin: 'Dem Team beitreten',
    creating: 'Team wird erstellt…',
    reachingInviter: 'Verbindung zum einladenden Gerät…',
    inviteContent: 'Inhalt der Einladung',
    inviteInto: 'In das Team <team>{ $team }</team>, vom Gerät mit diesen Wörtern:',
    compareWithInviter:
      'Vergleichen Sie mit den Wörtern auf dem einladenden Gerät. Weicht eines ab, treten Sie nicht bei.',
    inviteExpired: 'Nach der Uhr dieses Geräts ist sie abgelaufen (<time/>). Bitten Sie um eine neue.',
    inviteExpires: 'Sie läuft <time/> ab.',
    linkTitle: 'Mit diesem Link einem Team beitreten?',
    linkText:
      'Ein Link lädt dieses Gerät in ein Team ein. Treten Sie nur bei, wenn er von einem Teammitglied stammt: Alle Mitglieder können lesen und ändern, was im Team geschrieben wird.',
    linkToOwnTeamTitle: 'Dieses Gerät ist schon in diesem Team',
    linkToOwnTeam: 'Der Link führt zu „{ $team }“. Öffnen Sie ihn auf dem Gerät, das beitreten soll.',
    linkToOtherTeamTitle: 'Einem weiteren Team beitreten?',
    joinFurther: 'Als weiterem Team beitreten',
    openOtherTeam: 'Dieses Team öffnen',
    linkToOtherTeam:
      'Dieses Gerät bleibt in „{ $team }“. Die Teams sehen nichts voneinander. Treten Sie nur bei, wenn Sie wissen, von wem der Link stammt.',
    notNow: 'Nicht jetzt',
    rejoinText:
      'Dieses Gerät wird ein neues Mitglied. Seine jetzigen Daten werden im Datenordner archiviert und hier nicht mehr angezeigt.',

    teamsNearby: 'Teams in der Nähe',
    noTeamsNearby:
      'Noch keine. Bitten Sie ein Teammitglied, <strong>Einladen</strong> und dann <strong>Gerät in der Nähe hinzufügen</strong> zu wählen.',
    letsYouIn: '<name>{ $person }</name> lässt Sie herein',
    duplicateTeam: 'Zwei Geräte melden dasselbe. Vergleichen Sie die Wörter genau.',
    askToJoin: 'Beitritt anfragen',
    askingToJoin: 'Beitrittsanfrage',
    askingHost: '<name>{ $person }</name> wird gefragt…',
    compareWithHost: 'Sieht <name>{ $person }</name> dieselben sechs Wörter?',
    compareHint:
      'Lesen Sie sie einander vor. Weicht eines ab oder zeigt der Bildschirm keine, wählen Sie „Nein“: Dann hat jemand anderes geantwortet.',
    waitingForHost: 'Warten, bis <name>{ $person }</name> Sie hereinlässt…',
    admitted: '<name>{ $person }</name> hat Sie hereingelassen. Beitritt läuft…',
    askAgain: 'Erneut anfragen',
    sameWordsJoin: 'Gleiche Wörter: beitreten',

    addNearby: 'Gerät in der Nähe hinzufügen',
    nearbyHint: 'Ein Computer im selben Netzwerk braucht keinen Link.',
    pairingOpen: 'Warten auf einen Computer in der Nähe',
    pairingOpenText: `Er findet „{ $team }“ unter „Teams in der Nähe“, wenn Ringleaf dort startet. { $minutes ->
      [one] Noch 1 Minute offen.
     *[other] Noch { $minutes } Minuten offen.
    }`,
    wantsToJoin: '<name>{ $who }</name>{ $where } möchte beitreten',
    compareWithGuest: 'Sehen Sie auf den anderen Bildschirm. Zeigt er dieselben sechs Wörter?',
    refuseGuestHint: 'Weicht ein Wort ab oder fragt niemand, den Sie kennen, wählen Sie „Nein“.',
    sameWordsAdmit: 'Gleiche Wörter: hereinlassen',
    guestAdmitted: '{ $name } wurde hereingelassen.',

    joined: '{ $team } beigetreten',
    firstSync: 'Erster Abgleich',
    syncIntro: 'Dieses Gerät holt die Daten Ihres Teams.',
    syncIsolated: 'Noch ist kein anderes Gerät erreichbar, deshalb lässt sich nichts holen.',
    syncReceived: `{ $count ->
      [0] Noch ist nichts da.
      [one] Eine Notiz ist da.
     *[other] { $count } Notizen und Einträge sind da.
    }`,
    syncSources: `{ $sources ->
      [0] Die anderen Geräte werden gesucht
     *[other] { $received ->
        [0] Die Daten kommen
       *[other] Der Rest kommt
      } von { $sources ->
        [one] einem Gerät
       *[other] { $sources } Geräten
      }
    }.`,
    syncSourcesWithEstimate: `{ $sources ->
      [0] Die anderen Geräte werden gesucht
     *[other] { $received ->
        [0] Die Daten kommen
       *[other] Der Rest kommt
      } von { $sources ->
        [one] einem Gerät
       *[other] { $sources } Geräten
      }
    }, Restzeit etwa { $minutes ->
      [0] eine Minute
      [one] eine Minute
     *[other] { $minutes } Minuten
    }.`,
    skipSync: 'Ringleaf schon öffnen',

    devicesOnline: `{ $alive } von { $count ->
      [one] 1 Gerät
     *[other] { $count } Geräten
    } erreichbar`,
    membersLoading: 'Mitglieder werden geladen…',
    membersUnknown: 'Die Mitglieder sind nicht bekannt',
    members: 'Personen und Geräte',
    filesKept:
      '{ $name } behält alles: Solange das Gerät läuft, lassen sich alle Dateien auch bei zugeklappten Laptops öffnen.',
    filesNeedUpdate: 'Das gilt nicht auf Geräten, die ein Update brauchen.',
    filesBeingKept: '{ $name } holt noch die Dateien des Teams. Die anderen Geräte müssen so lange eingeschaltet sein.',
    filesKeeperFull:
      'Bei zugeklappten Laptops können Dateien fehlen, weil der Datenträger von { $name } zu voll ist. Schaffen Sie dort Platz.',
    filesEverywhere:
      'Jedes Gerät speichert alle Dateien. Sie lassen sich auch öffnen, wenn die anderen Laptops zugeklappt sind.',
    filesNotKept:
      'Bei zugeklappten Laptops können Dateien fehlen, weil kein laufendes Gerät alles behält. Wählen Sie „Alles auf diesem Gerät behalten“ auf einem Computer, der eingeschaltet bleibt.',
    filesKeepHere: 'Diese Einstellung öffnen',
    detailsOf: 'Details zu { $name }',
    deviceWords: 'Prüfwörter des Geräts',
    alone: 'Noch sind Sie allein',
    aloneText:
      'Mit einem zweiten Gerät hat alles eine Kopie, die dieses überlebt. Laden Sie ein Teammitglied oder Ihren zweiten Computer ein.',
    founder: 'Gründer',
    relay: 'Vermittler',
    symptom: `{ $symptom ->
      [disk-hung] Datenträger reagiert nicht
      [disk-slow] Langsamer Datenträger
      [link-slow] Langsame Verbindung
     *[silent] App reagiert nicht
    }`,
    connectedDirectly: 'Direkt verbunden',
    connectedThrough: 'Verbunden über { $name }',
    thisDevice: 'Dieses Gerät',
    addName: 'Namen hinzufügen',
    memberStatus: `{ $status ->
      [joining] Tritt bei
      [leaving] Tritt aus
      [left] Ausgetreten
      [removed] Entfernt
     *[up] Mitglied
    }`,
    liveness: `{ $liveness ->
      [alive] Erreichbar
      [suspect] Antwortet nicht
     *[down] Nicht erreichbar
    }`,
    connecting: 'Verbindet sich',
    neverSeen: 'Noch nie gesehen',
    lastSeen: 'Zuletzt gesehen: { $when }',
    hintsQueued: `{ $count ->
      [one] 1 Änderung wartet
     *[other] { $count } Änderungen warten
    }`,
    needsUpdate: 'Braucht ein Update',
    updateAwaited: `{ $count ->
      [one] Ein Gerät braucht Ringleaf { $release } und muss damit einmal online sein. Bis dahin wird eine geänderte Datei ganz übertragen und gespeichert, und der Papierkorb lässt sich nicht leeren.
     *[other] { $count } Geräte brauchen Ringleaf { $release } und müssen damit einmal online sein. Bis dahin wird eine geänderte Datei ganz übertragen und gespeichert, und der Papierkorb lässt sich nicht leeren.
    }`,
    devicesTooOld: `{ $count ->
      [one] Ein Gerät braucht Ringleaf { $release }. Bis zum Update kann es die neueren großen Dateien des Teams weder öffnen noch sichern.
     *[other] { $count } Geräte brauchen Ringleaf { $release }. Bis zum Update können sie die neueren großen Dateien des Teams weder öffnen noch sichern.
    }`,
    actsAwaited: `{ $count ->
      [one] Ein Gerät braucht Ringleaf { $release } und muss damit einmal online sein. Bis dahin kann ein offline verschobenes oder gelöschtes Element zurückkehren oder in einem anderen Ordner landen.
     *[other] { $count } Geräte brauchen Ringleaf { $release } und müssen damit einmal online sein. Bis dahin kann ein offline verschobenes oder gelöschtes Element zurückkehren oder in einem anderen Ordner landen.
    }`,
    basesAwaited: `{ $count ->
      [one] Ein Gerät braucht Ringleaf { $release } und muss damit einmal online sein. Bis dahin kann der Import einer exportierten Tabelle neuere Änderungen überschreiben, und gespeicherte Formeln können KEY() nicht verwenden.
     *[other] { $count } Geräte brauchen Ringleaf { $release } und müssen damit einmal online sein. Bis dahin kann der Import einer exportierten Tabelle neuere Änderungen überschreiben, und gespeicherte Formeln können KEY() nicht verwenden.
    }`,
    tooOldForBases: `{ $count ->
      [one] Ein Gerät braucht Ringleaf { $release }. Es liest exportierte Tabellen womöglich falsch ein und kann Formeln mit KEY() nicht berechnen.
     *[other] { $count } Geräte brauchen Ringleaf { $release }. Sie lesen exportierte Tabellen womöglich falsch ein und können Formeln mit KEY() nicht berechnen.
    }`,
    identityAwaited: `{ $count ->
      [one] Ein Gerät braucht Ringleaf { $release } und muss damit einmal online sein. Bis dahin wird beim Umbenennen eines Ordners jedes Element verschoben, und ein neues Element mit dem Titel eines gelöschten setzt dieses fort.
     *[other] { $count } Geräte brauchen Ringleaf { $release } und müssen damit einmal online sein. Bis dahin wird beim Umbenennen eines Ordners jedes Element verschoben, und ein neues Element mit dem Titel eines gelöschten setzt dieses fort.
    }`,
    tooOldForIdentity: `{ $count ->
      [one] Ein Gerät braucht Ringleaf { $release }. Es zeigt umbenannte Ordner unter ihrem alten Namen und kann Elemente verwechseln, die denselben Titel hatten.
     *[other] { $count } Geräte brauchen Ringleaf { $release }. Sie zeigen umbenannte Ordner unter ihrem alten Namen und können Elemente verwechseln, die denselben Titel hatten.
    }`,
    joinerTooOld:
      'Ein Gerät konnte nicht beitreten, weil sein Ringleaf zu alt für dieses Team ist. Installieren Sie dort Ringleaf { $release }, und versuchen Sie es erneut.',
    inviteNeedsRelease:
      'Das andere Gerät sollte Ringleaf { $release } haben. Zu alte Versionen können diesem Team nicht beitreten.',
    invitationTooOld: 'Gerät abgewiesen, weil sein Ringleaf zu alt ist: <time/>',
    formerMembers: 'Nicht mehr im Team',
    formerLeft: 'ausgetreten',
    formerRemoved: 'entfernt',
    formerRemovedBy: 'entfernt von { $name }, <time/>',
    rejoin: 'Erneut beitreten…',

    leaveButton: 'Team verlassen…',
    leaveAction: 'Das Team verlassen…',
    leaveTitle: '{ $team } verlassen?',
    leaveText:
      'Dieses Gerät übergibt zuerst seine Daten und arbeitet so lange weiter mit. Danach werden seine Einträge im Datenordner archiviert und hier nicht mehr angezeigt.',
    leaveKept:
      'Einige Änderungen auf diesem Gerät haben das Team nicht erreicht. Um sie weiterzugeben, speichern Sie sie vorher als Datei.',
    leaveAloneText:
      'Niemand sonst ist im Team. Die Einträge bleiben auf diesem Gerät und lassen sich in Ihr nächstes Team übernehmen.',
    leave: 'Verlassen',
    leftTeam: 'Sie haben das Team verlassen. Die Daten dieses Geräts liegen in seinem Datenordner.',
    leftTeamInto: 'Sie haben das Team verlassen. Die Daten dieses Geräts liegen in { $path }.',
    leaving: 'Austritt: Die Daten gehen an die anderen, sobald sie erreichbar sind und Platz haben.',
    leavingTo: 'Austritt: Die Daten gehen an { $names }, sobald die Geräte erreichbar sind und Platz haben.',
    removeButton: 'Entfernen…',
    removeMember: '{ $name } entfernen…',
    removeTitle: '{ $name } entfernen?',
    removeText:
      'Für ein Gerät, das nicht wiederkommt. Alle anderen weisen es ab sofort ab und übernehmen seine Kopien. Das lässt sich nicht rückgängig machen: Für die Rückkehr braucht es eine neue Einladung und ist dann ein neues Mitglied. Was nur auf ihm geschrieben wurde, bleibt bis dahin dort.',
    remove: 'Entfernen',
    removePersonText:
      'Das Team weist diese Geräte ab sofort ab, ebenso die Handys, die sich über sie verbinden. Das lässt sich nicht rückgängig machen. Änderungen, die nur auf ihnen liegen, bleiben dort.',
    personRemoved: '{ $name } wurde aus dem Team entfernt',
    personRemovalPending: '{ $name } ist entfernt, sobald der Computer jedes Handys davon erfahren hat',
    memberRemoved: '{ $name } ist nicht mehr im Team',

    invite: 'Einladen',
    inviteTitle: 'In { $team } einladen',
    inviteText:
      'Senden Sie diesen Link an eine Person, in einer Nachricht, die nur sie lesen kann. Wer ihn hat, kann beitreten.',
    inviteReplaced: 'Wenn Sie ändern, was das Gerät darf, wird der Link ersetzt.',
    joinsWith: `{ $access ->
      [reader] Sie werden alles lesen, aber nichts ändern können.
      [editor] Sie werden lesen und schreiben können.
     *[admin] Sie werden Administrator sein.
    }`,
    invitationGrants: `{ $access ->
      [reader] Für einen Leser
      [editor] Für einen Bearbeiter
     *[admin] Für einen Administrator
    }`,
    inviteLink: 'Einladungslink',
    inviteQrCode: 'QR-Code des Einladungslinks',
    inviteByPicture: 'Oder zeigen Sie diesen QR-Code. Ein Foto oder Screenshot davon genügt.',
    ownWords: 'Eingeladene sollten diese Wörter sehen',
    inviteExpiry: 'Der Link läuft <time/> ab. Lassen Sie dieses Gerät an, bis die Person beigetreten ist.',
    inviteUsedBy: '<strong>{ $name }</strong> ist damit beigetreten.',
    creatingInvite: 'Link wird erstellt…',
    inviteAnother: 'Weitere Person einladen',
    copy: 'Kopieren',
    copied: 'Kopiert',
    noClipboard: 'Die Zwischenablage ist nicht verfügbar. Markieren Sie den Link und kopieren Sie ihn.',
    invitations: 'Einladungen',
    openInvitations: '{ $count } offen',
    invitationsText: 'Auf diesem Gerät erstellt und noch nicht abgelaufen. Andere Geräte zeigen ihre eigenen.',
    invitationsLoading: 'Wird geladen…',
    noInvitations: 'Keine offene Einladung',
    noInvitationsText: 'Zurzeit kann niemand mit einer Einladung dieses Geräts beitreten.',
    invitationOpen: 'Offen: Wer sie hat, kann beitreten, bis sie <time/> abläuft.',
    invitationMade: 'Erstellt: <time/>',
    usedBy: 'Verwendet von <strong>{ $name }</strong>',
    usedByAt: 'Verwendet von <strong>{ $name }</strong>, <time/>',
    unknownDevice: 'einem Gerät, das sich seitdem nicht gemeldet hat',
    withdraw: 'Zurückziehen',
    withdrawn: 'Einladung zurückgezogen. Niemand kann damit beitreten.',

    nobody: 'Weitere Geräte',
    formerly: 'Früher { $names }',
    through: 'Verbindet sich über { $device }',
    removeAll: 'Alle entfernen…',
    removeAllOf: 'Alle entfernen: Geräte von { $name }…',
    allAccess: 'Alle: { $access }',
    mixedAccess: 'Verschiedene Rechte',
    changeAll: 'Alle ändern',
    checkDevices: 'Jedes Gerät kann jeden Namen annehmen. Prüfen Sie, ob Sie jedes davon kennen.',
    phoneOnReader: 'Es darf nur lesen, solange { $device } Leser ist.',
    phoneChangesLater: 'Die Änderung gilt, sobald { $device } wieder online ist.',
    phonePending: `{ $change ->
      [removed] Entfernen wartet auf seinen Computer
      [reader] Schreibsperre wartet auf seinen Computer
     *[editor] Schreibrecht wartet auf seinen Computer
    }`,
    mergeInto: 'Anderen Namen mit { $name } zusammenführen…',
    mergeTitle: 'Zwei Namen zusammenführen',
    mergeText: '{ $name } erhält die Zuweisungen, Erinnerungen und Erwähnungen des anderen Namens.',
    otherName: 'Der andere Name',
    otherNameHint:
      'Ein früherer Name oder eine Schreibweise aus Ihren Tabellen. Verwendet ihn noch ein Computer, ändern Sie ihn dort in den Einstellungen.',
    merge: 'Zusammenführen',
    merged: '{ $from } ist jetzt { $to }',
    separate: 'Trennen',
    separateName: '{ $name } trennen',
    changePhonePerson: 'Ändern, wer { $name } benutzt…',
    samePerson: 'Dieselbe Person wie { $name }',
    alreadyKnown: 'Sind Sie schon mit einem anderen Gerät in diesem Team?',
    chooseName: 'Namen wählen…',
    keepName: 'Nein, ich bin neu',
    namesake: '{ $name } ist schon mit { $devices } in diesem Team. Sind Sie das?',
    thatIsMe: 'Das bin ich',
    notMe: 'Jemand anderes…',
    notNamesake: 'Sie sind nicht { $name }?',
    whoHint: 'Geräte derselben Person teilen Erinnerungen und Erwähnungen.',
    whoTitle: 'Wer benutzt diesen Computer?',
    yourName: 'Ihr Name',
    knownPeople: 'Oder wählen Sie sich aus, wenn Sie schon im Team sind',
    nameTaken:
      '{ $name } ist schon im Team. Ergänzen Sie eine Initiale oder einen Spitznamen, damit Erinnerungen die richtige Person erreichen.',
    save: 'Speichern',

    phones: 'Handys',
    noPhonesText: 'Ein Handy in diesem Netzwerk kann im Browser Listen abhaken und Fotos hinzufügen.',
    phonesText: 'Sie greifen über dieses Gerät zu, solange es läuft.',
    usePhone: 'Handy verwenden…',
    phoneOnline: 'Verbunden',
    phoneNotScanned: 'Der Code wurde noch nicht gescannt',
    phoneLastSeen: 'Zuletzt verbunden: <time/>',
    revokePhoneButton: 'Schlüssel entziehen',
    revokePhone: 'Schlüssel entziehen: { $name }',
    phoneTitle: 'Handy verwenden',
    phoneText:
      'Sein Browser öffnet Ihre Notizen und Listen. Es kann im Namen dieses Geräts lesen, schreiben, zusammenführen und Fotos hinzufügen. Team und Einstellungen kann es nicht ändern.',
    phoneTextReadOnly: 'Sein Browser öffnet Ihre Notizen und Listen. Es kann sie lesen und nichts ändern.',
    phoneReadOnly: 'Darf nur lesen',
    phoneReadOnlyOf: 'Darf nur lesen: { $name }',
    phonesOfReader: 'Ein Handy in diesem Netz kann in seinem Browser lesen, über dieses Gerät, solange es an ist.',
    phoneWarning:
      '<strong>Nur in einem Netzwerk, dem Sie vertrauen.</strong> Zwischen Handy und Computer ist nichts verschlüsselt: Andere im selben WLAN könnten mitlesen und seinen Schlüssel verwenden.',
    phonePerson: 'Wer es benutzt',
    phonePersonHint: 'Das Handy zeigt die Erinnerungen dieser Person und kommentiert in ihrem Namen.',
    phoneName: 'Name des Handys',
    phone: 'Handy',
    personsPhone: 'Handy von { $person }',
    phoneHost: 'Dieser Computer im Netzwerk des Handys',
    likelyHost: '{ $host } (wahrscheinlich)',
    showCode: 'Code anzeigen',
    scanCode:
      'Richten Sie die Handykamera auf dieses Bild und öffnen Sie die erkannte Adresse. Das Handy muss im selben Netzwerk sein.',
    phoneQrCode: 'QR-Code mit der Adresse für das Handy',
    phoneAddress: 'Adresse für das Handy',
    phoneCodeExpiry: 'Der Code gilt für ein Handy und läuft <time/> ab.',
    phoneAdded: '<strong>{ $name }</strong> ist verbunden. Unter „Team“ können Sie ihm den Schlüssel wieder entziehen.',
  },
} satisfies Translation<typeof t>;
