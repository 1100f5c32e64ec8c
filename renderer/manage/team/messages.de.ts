import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  team: {
    team: 'Team',
    theTeam: 'das Team',
    back: 'Zurück',
    no: 'Nein',
    stop: 'Abbrechen',
    close: 'Schließen',
    done: 'Fertig',
    ring: 'Ring',
    connectionHelp: 'Verbindungshilfe',
    yourTeammate: 'Ihr Teammitglied',

    welcome: 'Willkommen bei Ringleaf',
    tagline:
      'Notizen, Tabellen und Dateien Ihres Teams auf Ihren eigenen Geräten. Ohne Server, ohne Konto, ohne verlorene Änderungen.',
    howToBegin: 'Erste Schritte',
    createMode: 'Team erstellen',
    createModeText: 'Starten Sie ein neues Team und laden Sie andere ein.',
    joinMode: 'Team beitreten',
    joinModeText: 'Verwenden Sie einen Einladungslink oder QR-Code.',
    joinNamedTeam: '{ $team } beitreten',
    deviceName: 'Gerätename: <strong>{ $name }</strong>',
    teamName: 'Teamname',
    teamNameExample: 'Obstgarten',
    personName: 'Ihr Name',
    personNameExample: 'Anna Berg',
    personNameHint: 'Optional. Wird neben Ihren Änderungen angezeigt.',
    inviteField: 'Einladungslink oder -code',
    inviteFieldHint: 'Bitten Sie ein Teammitglied, unter „Team“ auf „Einladen“ zu klicken.',
    inviteTooLong: 'Dieser Text ist zu lang für eine Ringleaf-Einladung.',
    fromPicture: 'Bild mit QR-Code auswählen…',
    orPaste: 'oder ein Bild einfügen',
    submitCreate: 'Team erstellen',
    submitJoin: 'Team beitreten',
    creating: 'Team wird erstellt…',
    reachingInviter: 'Verbindung zum einladenden Gerät wird hergestellt…',
    inviteContent: 'Details der Einladung',
    inviteInto: 'Sie wurden zu <team>{ $team }</team> eingeladen. Prüfwörter:',
    compareWithInviter: 'Treten Sie nur bei, wenn das einladende Gerät dieselben Wörter anzeigt.',
    inviteExpired:
      'Diese Einladung ist abgelaufen (<time/>). Bitten Sie um eine neue oder prüfen Sie die Uhrzeit dieses Geräts.',
    inviteExpires: 'Diese Einladung läuft <time/> ab.',
    linkTitle: 'Mit diesem Link einem Team beitreten?',
    linkText:
      'Dieser Link fügt Ihr Gerät einem Team hinzu. Treten Sie nur bei, wenn er von einem Teammitglied stammt. Alle im Team können Ihre Inhalte sehen und je nach Berechtigung bearbeiten.',
    linkToOwnTeamTitle: 'Sie sind bereits in diesem Team',
    linkToOwnTeam: 'Diese Einladung gilt für „{ $team }“. Öffnen Sie sie auf dem Gerät, das Sie hinzufügen möchten.',
    linkToOtherTeamTitle: 'Einem weiteren Team beitreten?',
    joinFurther: 'Team beitreten',
    openOtherTeam: 'Team öffnen',
    linkToOtherTeam:
      'Dieses Gerät bleibt auch in „{ $team }“. Die Daten der Teams bleiben getrennt. Treten Sie nur bei, wenn Sie wissen, von wem der Link stammt.',
    notNow: 'Nicht jetzt',
    rejoinText:
      'Dieses Gerät tritt als neues Gerät bei. Seine bisherigen Daten werden im Datenordner archiviert und in Ringleaf nicht mehr angezeigt.',

    teamsNearby: 'Teams in der Nähe',
    noTeamsNearby:
      'Noch keine Teams gefunden. Bitten Sie ein Teammitglied, <strong>Einladen</strong> und dann <strong>Gerät in der Nähe hinzufügen</strong> zu wählen.',
    letsYouIn: '<name>{ $person }</name> kann Ihre Anfrage annehmen',
    duplicateTeam: 'Zwei Teams haben diesen Namen. Prüfen Sie, ob die Wörter übereinstimmen.',
    askToJoin: 'Beitritt anfragen',
    askingToJoin: 'Beitrittsanfrage',
    askingHost: 'Anfrage wird an <name>{ $person }</name> gesendet…',
    compareWithHost: 'Sieht <name>{ $person }</name> dieselben sechs Wörter?',
    compareHint:
      'Lesen Sie einander die Wörter vor. Wenn sie abweichen oder der andere Bildschirm keine zeigt, wählen Sie „Nein“. Sie sind dann womöglich mit jemand anderem verbunden.',
    waitingForHost: 'Warten auf Bestätigung durch <name>{ $person }</name>…',
    admitted: '<name>{ $person }</name> hat Ihre Anfrage angenommen. Beitritt läuft…',
    askAgain: 'Erneut versuchen',
    sameWordsJoin: 'Ja, beitreten',

    addNearby: 'Gerät in der Nähe hinzufügen',
    nearbyHint: 'Computer im selben Netzwerk können ohne Link beitreten.',
    pairingOpen: 'Warten auf ein Gerät in der Nähe',
    pairingOpenText: `Öffnen Sie Ringleaf auf dem anderen Computer und wählen Sie „{ $team }“ unter „Teams in der Nähe“. { $minutes ->
      [one] Noch 1 Minute sichtbar.
     *[other] Noch { $minutes } Minuten sichtbar.
    }`,
    wantsToJoin: '<name>{ $who }</name>{ $where } möchte beitreten',
    compareWithGuest: 'Zeigt das andere Gerät dieselben sechs Wörter?',
    refuseGuestHint: 'Wenn die Wörter abweichen oder Sie die Person nicht kennen, wählen Sie „Nein“.',
    sameWordsAdmit: 'Ja, Gerät hinzufügen',
    guestAdmitted: 'Anfrage von { $name } angenommen',

    joined: '{ $team } beigetreten',
    joinedRenamed: '{ $team } (früher { $name }) beigetreten',
    syncPercent: '{ $percent } % heruntergeladen',
    firstSync: 'Erste Synchronisierung',
    syncIntro: 'Die Daten Ihres Teams werden mit diesem Gerät synchronisiert.',
    syncIsolated: 'Die Synchronisierung beginnt, sobald ein anderes Gerät des Teams verbunden ist.',
    syncReceived: `{ $count ->
      [0] Noch nichts synchronisiert.
      [one] 1 Element synchronisiert.
     *[other] { $count } Elemente synchronisiert.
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
    syncConnected: `Mit { $count ->
      [one] einem Gerät
     *[other] { $count } Geräten
    } verbunden.`,
    syncUsable: 'Sie können weiterarbeiten.',
    syncAwaits: `{ $count ->
      [one] Die Synchronisierung wird abgeschlossen, sobald { $names } wieder online ist.
     *[other] Die Synchronisierung wird abgeschlossen, sobald { $names } wieder online sind.
    }`,
    syncRemoveIfLost: `{ $count ->
      [one] Ist das Gerät verloren oder defekt, entfernen Sie es unter „Team“, um sie jetzt abzuschließen.
     *[other] Ist ein Gerät verloren oder defekt, entfernen Sie es unter „Team“, um nicht länger darauf zu warten.
    }`,
    syncAskAdminIfLost: `{ $count ->
      [one] Ist das Gerät verloren oder defekt, kann ein Administrator es entfernen, um sie jetzt abzuschließen.
     *[other] Ist ein Gerät verloren oder defekt, kann ein Administrator es entfernen, um nicht länger darauf zu warten.
    }`,
    skipSync: 'Im Hintergrund fortsetzen',

    devicesOnline: `{ $alive } von { $count ->
      [one] 1 Gerät
     *[other] { $count } Geräten
    } online`,
    membersLoading: 'Team wird geladen…',
    membersUnknown: 'Team konnte nicht geladen werden',
    members: 'Personen und Geräte',
    filesKept:
      '{ $name } speichert alle Dateien. Solange das Gerät online ist, können Sie sie öffnen, auch wenn andere Geräte offline sind.',
    filesBeingKept:
      '{ $name } lädt noch die Dateien des Teams herunter. Lassen Sie die anderen Geräte so lange online.',
    filesKeeperFull:
      '{ $name } hat zu wenig Speicherplatz. Manche Dateien sind daher eventuell nicht verfügbar, wenn andere Geräte offline sind. Geben Sie dort Speicherplatz frei.',
    filesEverywhere: 'Jedes Gerät speichert alle Dateien. Sie können sie auch öffnen, wenn andere Geräte offline sind.',
    filesNotKept:
      'Manche Dateien sind eventuell nicht verfügbar, wenn andere Geräte offline sind. Aktivieren Sie „Alles auf diesem Gerät behalten“ auf einem Computer, der eingeschaltet bleibt.',
    filesKeepHere: 'Einstellung öffnen',
    detailsOf: 'Details zu { $name }',
    deviceWords: 'Prüfwörter',
    alone: 'Noch keine weiteren Geräte',
    aloneText:
      'Laden Sie ein Teammitglied ein oder fügen Sie einen weiteren Computer hinzu. So bleiben Ihre Daten erhalten, falls dieser verloren geht.',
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
      [alive] Online
      [suspect] Antwortet nicht
     *[down] Offline
    }`,
    indirect: 'Online, nicht verbunden',
    connecting: 'Wird verbunden',
    neverSeen: 'Noch nicht verbunden',
    lastSeen: 'Zuletzt online: { $when }',
    hintsQueued: 'Synchronisierung ausstehend',
    needsUpdate: 'Update erforderlich',
    updateUnknownToSync: '{ $name } verwendet eine ältere Ringleaf-Version. Zum Synchronisieren ist ein Update nötig.',
    joinerTooOld:
      'Ein Gerät konnte nicht beitreten, weil seine Ringleaf-Version zu alt ist. Aktualisieren Sie es auf Ringleaf { $release } und versuchen Sie es erneut.',
    inviteNeedsRelease:
      'Verwenden Sie auf dem anderen Gerät Ringleaf { $release }. Versionen vor 0.11 können nicht mit diesem Team synchronisieren.',
    invitationTooOld: 'Beitritt wegen veralteter Ringleaf-Version abgelehnt: <time/>',
    formerMembers: 'Ehemalige Geräte',
    formerLeft: 'ausgetreten',
    formerRemoved: 'entfernt',
    formerRemovedBy: 'entfernt von { $name }, <time/>',
    rejoin: 'Erneut beitreten…',

    renameAction: 'Team umbenennen…',
    renameTitle: 'Team umbenennen',
    rename: 'Umbenennen',
    renameHint:
      'Der Name ändert sich für das ganze Team. Einladungen, Sicherungen und ältere Ringleaf-Versionen behalten den ursprünglichen Namen „{ $name }“.',

    teamActions: 'Teamaktionen',
    leaveAction: 'Team verlassen…',
    leaveTitle: '{ $team } verlassen?',
    leaveText:
      'Dieses Gerät bleibt im Team, bis seine Daten mit den anderen Geräten synchronisiert sind. Danach wird seine Kopie im Datenordner archiviert und in Ringleaf nicht mehr angezeigt.',
    leaveKept:
      'Einige Änderungen auf diesem Gerät wurden nicht synchronisiert. Speichern Sie sie vor dem Verlassen als Datei, um sie weiterzugeben.',
    leaveAloneText:
      'Dies ist das einzige Gerät im Team. Die Daten bleiben auf diesem Gerät und lassen sich in Ihr nächstes Team importieren.',
    leave: 'Verlassen',
    leftTeam: 'Sie haben das Team verlassen. Die Daten dieses Geräts liegen in seinem Datenordner.',
    leftTeamInto: 'Sie haben das Team verlassen. Die Daten dieses Geräts liegen in { $path }.',
    leaving:
      'Sie verlassen das Team. Ihre Daten werden synchronisiert, sobald die anderen Geräte online sind und genug Speicherplatz haben.',
    leavingTo:
      'Sie verlassen das Team. Ihre Daten werden mit { $names } synchronisiert, sobald die Geräte online sind und genug Speicherplatz haben.',
    removeButton: 'Entfernen…',
    removeMember: '{ $name } entfernen…',
    removeTitle: '{ $name } entfernen?',
    removeText:
      'Das Gerät verliert den Zugriff auf das Team, und die anderen Geräte übernehmen seine Kopien. Nicht synchronisierte Änderungen bleiben auf dem entfernten Gerät. Das lässt sich nicht rückgängig machen. Mit einer neuen Einladung kann es als neues Gerät beitreten.',
    remove: 'Entfernen',
    removePersonText:
      'Diese Geräte und alle darüber verbundenen Handys verlieren den Zugriff auf das Team. Nicht synchronisierte Änderungen bleiben auf den entfernten Geräten. Das lässt sich nicht rückgängig machen.',
    personRemoved: '{ $name } wurde aus dem Team entfernt',
    personRemovalPending: '{ $name } wird entfernt, sobald die Computer aller Handys synchronisiert sind',
    memberRemoved: '{ $name } wurde aus dem Team entfernt',

    invite: 'Einladen',
    inviteTitle: 'In { $team } einladen',
    inviteText: 'Senden Sie jeden Link vertraulich an eine Person. Wer den Link hat, kann damit beitreten.',
    inviteRevokedByChange: 'Wenn Sie die Berechtigungen ändern, wird er widerrufen.',
    joinsWith: `{ $access ->
      [reader] Sie können alles ansehen, aber nichts bearbeiten.
      [editor] Sie können Inhalte ansehen und bearbeiten.
     *[admin] Sie treten als Administrator bei.
    }`,
    invitationGrants: `{ $access ->
      [reader] Beitritt als Leser
      [editor] Beitritt als Bearbeiter
     *[admin] Beitritt als Administrator
    }`,
    inviteLink: 'Einladungslink',
    inviteQrCode: 'QR-Code des Einladungslinks',
    inviteByPicture: 'Oder teilen Sie diesen QR-Code. Ein Foto oder Screenshot genügt.',
    ownWords: 'Eingeladene sollten diese Wörter sehen',
    inviteExpiry: 'Der Link läuft <time/> ab.',
    stayOnline: 'Lassen Sie dieses Gerät online, bis die Person beigetreten ist.',
    originalName: 'Bis zum Beitritt zeigt das andere Gerät den ursprünglichen Teamnamen „{ $name }“.',
    noLink: 'Noch kein Link',
    guestJoined: '{ $name } ist beigetreten',
    createLink: 'Link erstellen',
    unusedLinks: 'Nicht verwendete Links',
    inviteAnother: 'Weitere Person einladen',
    copy: 'Kopieren',
    copied: 'Kopiert',
    noClipboard: 'Der Link konnte nicht kopiert werden. Markieren und kopieren Sie ihn manuell.',
    invitations: 'Einladungen',
    invitationsText:
      'Auf diesem Gerät erstellte Einladungen werden bis zu ihrem Ablauf angezeigt. Andere Geräte zeigen ihre eigenen.',
    invitationsLoading: 'Wird geladen…',
    noInvitations: 'Keine Einladungen',
    noInvitationsText: 'Einladungen, die Sie auf diesem Gerät erstellen, erscheinen hier.',
    invitationOpen: 'Wer diese Einladung hat, kann beitreten. Sie läuft <time/> ab.',
    invitationMade: 'Erstellt: <time/>',
    usedBy: 'Verwendet von <strong>{ $name }</strong>',
    usedByAt: 'Verwendet von <strong>{ $name }</strong>, <time/>',
    unknownDevice: 'einem unbekannten Gerät',
    withdraw: 'Widerrufen',
    withdrawn: 'Einladung widerrufen',

    nobody: 'Weitere Geräte',
    formerly: 'Früher { $names }',
    through: 'Verbindet sich über { $device }',
    removeAll: 'Alle entfernen…',
    removeAllOf: 'Alle entfernen: Geräte von { $name }…',
    allAccess: 'Alle: { $access }',
    mixedAccess: 'Verschiedene Berechtigungen',
    changeAll: 'Alle ändern',
    checkDevices: 'Namen sind frei wählbar. Prüfen Sie, ob Sie jedes dieser Geräte kennen.',
    phoneOnReader: 'Dieses Handy hat nur Lesezugriff, solange { $device } Leser ist.',
    phoneChangesLater: 'Die Änderung gilt, sobald { $device } wieder online ist.',
    phonePending: `{ $change ->
      [removed] Entfernen ausstehend
      [reader] Lesezugriff ausstehend
     *[editor] Schreibzugriff ausstehend
    }`,
    personActions: 'Aktionen für { $name }',
    mergeAction: 'Namen zusammenführen…',
    mergeTitle: 'Namen zusammenführen',
    mergeText: '{ $name } erhält die Zuweisungen, Erinnerungen und Erwähnungen des anderen Namens.',
    otherName: 'Anderer Name',
    otherNameHint:
      'Geben Sie einen früheren Namen oder eine andere Schreibweise aus Ihren Tabellen ein. Verwendet ein Computer den Namen noch, ändern Sie ihn dort in den Einstellungen.',
    merge: 'Zusammenführen',
    merged: '{ $from } mit { $to } zusammengeführt',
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
    whoHint: 'Ihre Erinnerungen und Erwähnungen erscheinen auf all Ihren Geräten.',
    whoTitle: 'Wer benutzt diesen Computer?',
    yourName: 'Ihr Name',
    knownPeople: 'Schon im Team? Wählen Sie Ihren Namen',
    nameTaken:
      '{ $name } ist schon im Team. Ergänzen Sie eine Initiale oder einen Spitznamen, damit Erinnerungen die richtige Person erreichen.',
    save: 'Speichern',

    phones: 'Handys',
    noPhonesText: 'Nutzen Sie Checklisten und fügen Sie Fotos hinzu, im Browser eines Handys in diesem Netzwerk.',
    phonesText: 'Handys verbinden sich über dieses Gerät, solange es online ist.',
    usePhone: 'Handy verbinden…',
    phoneOnline: 'Online',
    phoneNotScanned: 'QR-Code noch nicht gescannt',
    phoneNeedsCode: 'Neuer QR-Code nötig',
    phoneLastSeen: 'Zuletzt online: <time/>',
    revokePhoneButton: 'Zugriff widerrufen',
    revokePhone: 'Zugriff widerrufen: { $name }',
    phoneTitle: 'Handy verbinden',
    phoneText:
      'Öffnen Sie Ihre Notizen und Checklisten im Browser Ihres Handys. Es kann im Namen dieses Geräts Inhalte ansehen und bearbeiten, Konflikte lösen und Fotos hinzufügen. Team und Einstellungen kann es nicht ändern.',
    phoneTextReadOnly: 'Sehen Sie Ihre Notizen und Checklisten im Browser Ihres Handys an. Es kann nichts ändern.',
    phoneReadOnly: 'Nur Lesezugriff',
    phoneReadOnlyOf: 'Nur Lesezugriff für { $name }',
    phonesOfReader: 'Handys in diesem Netzwerk erhalten im Browser Lesezugriff, solange dieses Gerät online ist.',
    phoneWarning:
      '<strong>Verwenden Sie nur vertrauenswürdige Netzwerke.</strong> Ihre Daten werden verschlüsselt übertragen. Ohne HTTPS könnte ein Angreifer im selben WLAN aber die Seite manipulieren und den Zugang des Handys nutzen.',
    phonePerson: 'Verwendet von',
    phonePersonHint: 'Das Handy zeigt die Erinnerungen dieser Person und kommentiert in ihrem Namen.',
    phoneName: 'Name des Handys',
    phone: 'Handy',
    personsPhone: 'Handy von { $person }',
    phoneHost: 'Netzwerkadresse dieses Computers',
    likelyHost: '{ $host } (vorgeschlagen)',
    showCode: 'QR-Code anzeigen',
    scanCode:
      'Scannen Sie diesen Code mit der Handykamera und öffnen Sie den Link. Das Handy muss im selben Netzwerk sein.',
    phoneQrCode: 'QR-Code zum Verbinden eines Handys',
    phoneAddress: 'Link für das Handy',
    phoneCodeExpiry: 'Der Code gilt für ein Handy und läuft <time/> ab.',
    phoneIdleHint:
      'Nach einer Woche ohne Nutzung benötigt ein iPhone einen neuen QR-Code und verliert ungespeicherte Änderungen.',
    phoneAdded: '<strong>{ $name }</strong> ist verbunden. Unter „Team“ können Sie den Zugriff widerrufen.',
  },
} satisfies Translation<typeof t>;
