import type { Translation } from '../i18n/translator.ts';
import type { t } from './errors.ts';

export default {
  memberErrors: {
    tooManyPhones:
      'Die Höchstzahl verbundener Handys ist erreicht. Widerrufen Sie den Zugriff für nicht mehr verwendete Handys.',
    noSuchPhone: 'Das Handy wurde nicht gefunden.',
    phoneRemovalNotSaved:
      'Das Handy ist entfernt, aber das konnte nicht für den nächsten Start gespeichert werden. Schaffen Sie Platz auf dem Datenträger und entfernen Sie dann ein anderes Handy oder fügen Sie eines hinzu.',
    phoneChangeNotSaved:
      'Die Änderung gilt jetzt, wurde aber nicht für den nächsten Start gespeichert. Schaffen Sie Platz auf dem Datenträger und wiederholen Sie sie.',
    noNetworkForPhones:
      'Dieser Computer ist in keinem Netzwerk, das ein Handy mitbenutzen kann. Verbinden Sie ihn mit dem Netzwerk des Handys.',
    cannotListenForPhones: 'Unter { $host } können keine Verbindungen angenommen werden: { $why }',
    phoneRemoved: 'Dieses Handy hat keinen Zugang mehr.',
    notOnPhones: 'Diese Funktion ist auf dem Handy nicht verfügbar. Verwenden Sie den Computer.',
    notInTrash: 'Dieses Element liegt nicht im Papierkorb.',
    trashChanged:
      'Der Papierkorb hat sich geändert, daher wurde nichts gelöscht. Prüfen Sie ihn und versuchen Sie es erneut.',
    commentTooLong: 'Ein Kommentar kann bis zu { $max } Zeichen haben. Dieser hat { $length }.',
    quoteTooLong: 'Ein Zitat kann bis zu { $max } Zeichen haben. Dieses hat { $length }.',
    noSuchComment: 'Diesen Kommentar gibt es nicht. Vielleicht wurde er gelöscht.',
    noRecordToComment: 'Das Element wurde nicht gefunden. Vielleicht wurde es verschoben oder gelöscht.',
    notAnArchive: '{ $folder } ist kein Archivordner von Ringleaf.',
    archiveInUse: 'Dieses Archiv wird bereits gelesen.',
    archiveEmpty: 'Das Archiv in { $folder } ist leer.',
    exportLacksMoved: `{ $count ->
      [one] „{ $key }“ in „{ $bucket }“ wurde während des Exports verschoben und nicht gefunden. Versuchen Sie es erneut.
     *[other] „{ $key }“ in „{ $bucket }“ und weitere Elemente, insgesamt { $count }, wurden während des Exports verschoben und nicht gefunden. Versuchen Sie es erneut.
    }`,
    exportLacksPart: 'Ein Teil der Datei „{ $key }“ liegt auf keinem der erreichbaren Geräte.',
    importedPartDamaged: 'Dieser Teil einer Datei ist beschädigt: Seine Bytes passen nicht zu seiner Prüfsumme.',
    ownersWentOffline: 'Geräte, die vielleicht als einzige bestimmte Daten haben, sind nicht mehr erreichbar.',
    partitionsUnreachable: 'Nicht erreichbare Partitionen: { $count }.',
    listMayBeIncomplete: 'Möglicherweise fehlen Elemente, weil zu wenige Geräte online sind.',
    tooManyTransfers: 'Es laufen zu viele Exporte und Importe. Versuchen Sie es erneut.',
    transferEnded: 'Dieser Export oder Import ist beendet.',
    tooManyKept:
      'Dieses Gerät behält schon { $max } Dateien und Ordner. Behalten Sie einen ganzen Ordner statt seiner Dateien.',
    noSuchFileVersion: 'Diese Version gibt es nicht, oder sie ist keine Datei.',
    uploadExpired: 'Dieser Upload ist abgelaufen oder existiert nicht. Starten Sie ihn erneut.',
    diskFullDuringUpload: 'Auf diesem Gerät ist kein Platz für den Rest der Datei.',
    fileExceedsDisk: 'Die Datei braucht { $size } MiB. Auf diesem Gerät ist Platz für { $room } MiB.',
    partLacksCopies:
      'Teil { $part } von { $parts } dieser Datei hat erst { $copies } von { $needed } Kopien. Ein neuer Versuch macht dort weiter.',
    fileTooLarge: 'Eine Datei darf höchstens { $max } Bytes (2 GiB) groß sein.',
    fileExceedsQuota:
      '„{ $folder }“ darf { $max } MB an Dateien enthalten. Frei sind { $room } MB, und diese Datei hat { $size } MB.',
    versionUnreachable:
      'Kein erreichbares Gerät hat diese Version. Nicht erreichbare Geräte, die sie haben könnten: { $count }.',
    partGone: 'Teil { $part } von { $parts } dieser Datei ist nicht mehr vorhanden.',
    invalidAddress: 'Geben Sie eine Adresse wie 192.168.1.20:4001 oder /ip4/192.168.1.20/tcp/4001 ein.',
    wrongCharset:
      'Die Datei ist nicht durchgehend in { $charset } kodiert. Sie ist vielleicht abgeschnitten oder beschädigt.',
    invalidContentType: 'Ein Inhaltstyp hat 1 bis 255 druckbare ASCII-Zeichen.',
    malformedValue: 'Der Wert ist kein gültiges Unicode.',
    moveSourceMissing: 'Das zu verschiebende Element wurde nicht gefunden.',
    moveSourceOffline: 'Die Geräte, die dieses Element haben könnten, sind offline.',
    moveTargetTaken: 'Dieser Titel ist schon vergeben.',
    moveWouldDropSiblings:
      'Dieses Element hat einen Konflikt, und der Zielordner behält nur eine Version. Lösen Sie zuerst den Konflikt.',
    contextOffline:
      'Diese Version wurde auf einem Gerät gelesen, das gerade nicht erreichbar ist. Laden Sie das Element neu, oder versuchen Sie es später.',
    moveStillArriving:
      'Eine frühere Verschiebung dieses Elements wird noch synchronisiert. Versuchen Sie es gleich erneut.',
    repairUnproven:
      'Dieses Element hat Änderungen, die nicht automatisch zusammengeführt werden konnten. Lösen Sie zuerst den Konflikt.',
    noSuchRecord: 'Das Element wurde nicht gefunden.',
    recordOffline: 'Die Geräte, die dieses Element haben könnten, sind offline.',
    mergeFirst: 'Dieses Element hat einen Konflikt. Lösen Sie ihn zuerst.',
    fieldsDisputed: 'Lösen Sie zuerst den Konflikt in { $fields }. Die anderen Felder können Sie weiter bearbeiten.',
    notARecord: 'Der Wert ist kein JSON-Objekt mit eindeutigen Feldnamen.',
    noReminder: 'Die Spalte „{ $field }“ hat keine Erinnerung.',
    noNextDate: 'Der nächste Termin läge nach dem Jahr 9999.',
    notACount: 'Das Feld „{ $field }“ ist keine Zahl, daher lässt sich nichts hinzuzählen.',
    badAmount: 'Die Menge für „{ $field }“ muss eine Zahl mit höchstens 15 Ziffern und 9 Nachkommastellen sein.',
    expiryWithLww:
      'In einem Ordner, in dem die letzte Änderung gewinnt (resolution „lww“), ist automatisches Löschen nicht verfügbar.',
    lwwWithExpiry:
      'In diesem Ordner ist automatisches Löschen aktiviert, daher kann nicht die letzte Änderung gewinnen (resolution „lww“). Entfernen Sie zuerst diese Regel.',
    noChoiceColumn: 'Es gibt keine Spalte „{ $field }“ mit Auswahlwerten.',
    noSuchChoice: 'Die Spalte hat keinen Auswahlwert „{ $name }“. Vielleicht wurde er umbenannt oder entfernt.',
    choiceTaken: 'Es gibt schon einen Auswahlwert „{ $name }“.',
    formerChoiceName:
      '„{ $name }“ bleibt ein Name des Auswahlwerts „{ $choice }“, weil ältere Zeilen ihn noch enthalten können. Wählen Sie einen anderen Namen.',
    choiceNameStored:
      '„{ $key }“ hat schon den Wert „{ $name }“. Ändern Sie zuerst diesen Wert, oder wählen Sie einen anderen Namen.',
    stillIndexing: 'Ringleaf erstellt noch den Suchindex. Versuchen Sie es gleich noch einmal.',
    moveToItself: 'Der alte und der neue Name sind gleich.',
    moveIntoItself: 'Ein Ordner lässt sich nicht in sich selbst verschieben.',
    folderEmpty: 'Dieser Ordner ist leer.',
    changedMeanwhile: 'Das Element wurde inzwischen geändert oder verschoben.',
    formerNameKept:
      'Die Zeile wurde umbenannt, aber „{ $field }“ enthält noch den alten Namen. Bearbeiten Sie diese Zelle.',
    noEarlierVersion: 'Für dieses Element ist keine frühere Version verfügbar.',
    laterRegisters: 'Eine neuere Version von Ringleaf hat dies geändert. Aktualisieren Sie dieses Gerät.',
    jobInputLost: 'Die Daten für diesen Vorgang liegen nicht mehr auf diesem Gerät.',
    backupNotSaved:
      'Für diese Sicherung war kein Platz auf dem Datenträger, daher hat der Neustart ihre Wiederherstellung beendet. Importieren Sie sie erneut.',
    previewExpired: 'Diese Vorschau ist abgelaufen. Beginnen Sie von vorn.',
    noSuchJob: 'Der Vorgang wurde nicht gefunden. Beendete Vorgänge werden nach 7 Tagen entfernt.',
    jobHasNoUndo: 'Dieser Vorgang hat nichts geändert, was sich rückgängig machen ließe.',
    mergeBeforeDuplicate: 'Dieses Element hat einen Konflikt. Lösen Sie ihn zuerst.',
    keyWasMoved: 'Dieses Element wurde verschoben, nicht gelöscht.',
    alreadyInTeam: 'Dieses Gerät ist bereits in einem Team.',
    machineNotSaved:
      'Die Rechner-ID konnte nicht gespeichert werden. Prüfen Sie den freien Speicherplatz und versuchen Sie es erneut.',
    nameNotSaved: 'Der Name gilt jetzt, konnte aber nicht für den nächsten Start gespeichert werden.',
    pairingWhileLeaving: 'Dieses Gerät kann keine Geräte hinzufügen, während es das Team verlässt.',
    pairingWithoutMdns:
      'Geräte in der Nähe können dieses Gerät nicht finden, weil es mit --no-mdns gestartet wurde. Verwenden Sie einen Einladungslink.',
    tooManyDials: 'Gerade werden andere Adressen geprüft. Versuchen Sie es gleich erneut.',
    addressNotForgotten:
      'Der Datenträger nimmt keine Änderungen an. Beim nächsten Start wird die Adresse wieder versucht.',
    noSuchMember: 'Kein Mitglied des Teams hat diese ID.',
    malformedName: `{ $kind ->
    [bucket] Der Name des Ordners ist kein gültiges Unicode.
    [prefix] Der Anfang des Namens ist kein gültiges Unicode.
   *[key] Der Name ist kein gültiges Unicode.
  }`,
    controlCharacterInName: `{ $kind ->
    [bucket] Der Name des Ordners enthält ein Steuerzeichen.
    [prefix] Der Anfang des Namens enthält ein Steuerzeichen.
   *[key] Der Name enthält ein Steuerzeichen.
  }`,
    nameLength: `{ $kind ->
    [bucket] Der Name des Ordners muss { $min } bis { $max } Bytes (UTF-8) lang sein.
    [prefix] Der Anfang des Namens muss { $min } bis { $max } Bytes (UTF-8) lang sein.
   *[key] Der Name muss { $min } bis { $max } Bytes (UTF-8) lang sein.
  }`,
    tooLarge: `{ $kind ->
    [body] Eine Anfrage darf höchstens { $max } Bytes groß sein.
    [spreadsheet] Eine Tabellendatei darf höchstens { $max } Bytes groß sein.
   *[value] Ein Wert darf höchstens { $max } Bytes groß sein.
  }`,
    noTeam: 'Dieses Gerät ist noch in keinem Team. Gründen Sie eines oder treten Sie mit einer Einladung bei.',
    tooFewAnswers: 'Es haben zu wenige Geräte geantwortet: { $acks } von { $needed }.',
    recordDamaged:
      'Dieser Eintrag ist auf diesem Gerät beschädigt, und es sind zu wenige andere Kopien erreichbar: { $acks } von { $needed }. Schalten Sie ein anderes Gerät mit einer Kopie ein, oder stellen Sie den Eintrag aus einer Sicherung wieder her.',
    tooFewAnswersButStored:
      'Es haben zu wenige Geräte geantwortet: { $acks } von { $needed }. Die Änderung bleibt vielleicht erhalten (gespeicherte Kopien: { $durable }).',
    removeIfLost: `{ $count ->
      [one] { $names } ist offline, und ein neues Gerät tritt noch bei. Ist { $names } verloren oder defekt, entfernen Sie das Gerät unter „Team“ oder mit „ringleaf remove“, um das Quorum wiederherzustellen.
     *[other] { $names } sind offline, und ein neues Gerät tritt noch bei. Sind sie verloren oder defekt, entfernen Sie sie unter „Team“ oder mit „ringleaf remove“, um das Quorum wiederherzustellen.
    }`,
    partUnreachable: 'Teil { $part } von { $parts } dieser Datei kann gerade nicht geladen werden.',
    partOnOfflineDevices:
      'Teil { $part } von { $parts } dieser Datei liegt auf Geräten, die nicht erreichbar sind: { $names }.',
    partOnNoDevice: 'Teil { $part } von { $parts } dieser Datei liegt auf keinem der erreichbaren Geräte.',
    invalidAdmission: 'Die Antwort des einladenden Geräts ist ungültig.',
    importUnreadable:
      'Ein Import lässt sich weder fortsetzen noch rückgängig machen, weil sein Protokoll unlesbar ist oder von einer neueren Ringleaf-Version stammt. Es bleibt in { $path }. Aktualisieren Sie Ringleaf, oder löschen Sie diesen Ordner, wenn Sie ihn nicht brauchen.',
    connectionLimit:
      'Dieses Team braucht mehr als die { $max } Verbindungen, die dieses Gerät zulässt. Gelesene Daten können daher veraltet sein. Entfernen Sie ungenutzte Geräte, oder erhöhen Sie ein niedriges Limit für offene Dateien.',
    jobUnreadable:
      'Ein Vorgang lässt sich weder fortsetzen noch rückgängig machen, weil sein Protokoll unlesbar ist oder von einer neueren Ringleaf-Version stammt. Es bleibt in { $path }. Aktualisieren Sie Ringleaf, oder löschen Sie diesen Ordner, wenn Sie ihn nicht brauchen.',
    teamCopyUnreadable:
      'Eine Kopie in ein anderes Team lässt sich weder fortsetzen noch rückgängig machen, weil ihr Protokoll unlesbar ist oder von einer neueren Ringleaf-Version stammt. Es bleibt in { $path }. Aktualisieren Sie Ringleaf, oder löschen Sie diesen Ordner, wenn Sie ihn nicht brauchen.',
    workingCopyUnreadable:
      'Änderungen an den Dateien in { $path } erreichen das Team nicht, weil ihr Protokoll unlesbar ist oder von einer neueren Ringleaf-Version stammt. Aktualisieren Sie Ringleaf, oder fügen Sie die Dateien erneut hinzu und löschen Sie diesen Ordner.',
    settingsUnreadable:
      'Die Einstellungen in { $path } gelten nicht, weil die Datei unlesbar ist oder von einer neueren Ringleaf-Version stammt. Sie bleibt erhalten. Aktualisieren Sie Ringleaf, oder nehmen Sie die Einstellungen erneut vor und löschen Sie diese Datei.',
    hintsFull:
      'Dieses Gerät bewahrt { $size } MiB für nicht erreichbare Geräte auf und nimmt für sie keine weiteren Änderungen anderer an. Was hier geschrieben wird, bleibt trotzdem erhalten. Es hat wieder Platz, sobald eines der Geräte zurück ist oder aus dem Team entfernt wurde.',
    writeTooLarge: 'Das ist zu groß zum Speichern ({ $reason })',
    overloaded: 'Dieses Gerät ist gerade überlastet ({ $reason })',
    diskReadOnly: 'Der Datenträger nimmt keine Änderungen an ({ $reason })',
    quarantined: 'Dieses Gerät nimmt vorerst nicht am Team teil ({ $reason })',
    inviteInvalid: 'Diese Einladung ist ungültig ({ $reason })',
    inviteRefused: 'Die Einladung wurde abgelehnt ({ $reason })',
    inviterUnreachable: 'Das einladende Gerät ist nicht erreichbar. { $advice } ({ $reason })',
  },
} satisfies Translation<typeof t>;
