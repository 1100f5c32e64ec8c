import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  access: {
    heading: 'Berechtigungen',
    offText: 'Jedes Gerät kann alles bearbeiten sowie Geräte einladen und entfernen.',
    setUp: 'Einrichten …',
    enableTitle: 'Berechtigungen aktivieren?',
    enableSelf:
      'Dieses Gerät wird Administrator. Nur Administratoren können Geräte einladen und entfernen sowie Berechtigungen und Ordnereinstellungen ändern.',
    enableOthers:
      'Alle anderen Geräte werden Bearbeiter. Sie können sie später zu Lesern oder Administratoren machen.',
    enableFinal: 'Berechtigungen lassen sich später nicht deaktivieren.',
    enableUpdate: 'Aktualisieren Sie Ringleaf zuerst auf diesen Geräten: { $names }.',
    enable: 'Aktivieren',
    enabled: 'Dieses Gerät ist jetzt Administrator',
    admin: 'Administrator',
    editor: 'Bearbeiter',
    reader: 'Leser',
    adminMay: 'Kann bearbeiten, Geräte verwalten und Einstellungen ändern',
    editorMay: 'Kann ansehen und bearbeiten',
    readerMay: 'Kann nur ansehen',
    adminText: 'Sie sind Administrator. Die Berechtigungen eines Geräts ändern Sie in der Liste oben.',
    editorText: 'Sie können Inhalte ansehen und bearbeiten.',
    readerText: 'Sie haben nur Lesezugriff.',
    phoneText: 'Dieses Handy hat nur Lesezugriff. Das lässt sich auf { $device } unter „Team“ ändern.',
    askToWrite: 'Bitten Sie { $names } um Schreibzugriff.',
    askAboutTeam: 'Um ein Gerät einzuladen oder zu entfernen, fragen Sie { $names }.',
    askAboutSettings: 'Um diese Einstellungen zu ändern, fragen Sie { $names }.',
    onlyAdmin:
      'Dieses Gerät ist der einzige Administrator. Geht es verloren, kann niemand mehr Geräte einladen oder entfernen. Erstellen Sie Notfallwörter oder ernennen Sie einen weiteren Administrator.',
    words: 'Notfallwörter',
    hasWords: 'Erstellt auf { $names }. Damit kann jeder Computer des Teams Administrator werden.',
    noWords: 'Noch keine Notfallwörter. Ein Administrator kann sie für den Fall erstellen, dass sein Computer verloren geht.',
    createWords: 'Notfallwörter erstellen …',
    replaceWords: 'Wörter ersetzen …',
    checkWords: 'Wörter prüfen …',
    enterWords: 'Notfallwörter eingeben …',
    wordsOffer:
      'Geht dieser Computer verloren, können Sie mit 12 Notfallwörtern einen anderen Computer des Teams zum Administrator machen.',
    wordsReplace: 'Die bisherigen Wörter gelten dann nicht mehr.',
    notNow: 'Nicht jetzt',
    create: 'Wörter erstellen',
    wordsOnce: 'Drucken oder notieren Sie sie jetzt. Ringleaf speichert sie nicht.',
    wordsKeep:
      'Wer diese Wörter hat, kann das Team übernehmen. Bewahren Sie sie verschlossen und getrennt vom Computer auf.',
    wordsUnsaved: 'Nach dem Schließen lassen sich die Wörter nicht mehr anzeigen.',
    wordsDone: 'Ich habe die Wörter notiert',
    print: 'Drucken …',
    sheetTitle: 'Ringleaf-Notfallwörter für { $team }',
    sheetLost: 'Wenn der Computer des Administrators verloren ist',
    sheetSteps:
      'Schalten Sie die anderen Computer des Teams ein. Öffnen Sie auf einem davon „Team“ und wählen Sie „Notfallwörter eingeben …“. Entfernen Sie dann den verlorenen Computer, und erstellen Sie neue Wörter.',
    sheetLimits:
      'Die Wörter sind keine Sicherung Ihrer Daten. Sie gelten nicht mehr, wenn sie ersetzt werden oder wenn ein Computer, der sie erstellt oder benutzt hat, nicht mehr Administrator ist.',
    enterText:
      'Geben Sie die Notfallwörter ein, um diesen Computer zum Administrator zu machen. Schalten Sie möglichst zuerst die anderen Computer des Teams ein.',
    checkText: 'Prüfen Sie, ob Ihre Notfallwörter noch gültig sind. Dabei wird nichts geändert.',
    twelveWords: 'Alle 12 Wörter in der richtigen Reihenfolge',
    recover: 'Administrator werden',
    check: 'Prüfen',
    recovered:
      'Sie sind jetzt Administrator. Entfernen Sie den verlorenen Computer, und erstellen Sie dann neue Wörter.',
    wordsValid: 'Die Notfallwörter sind gültig',
    revokesWords:
      'Auch die Notfallwörter gelten dann nicht mehr, weil sie auf jenem Computer angezeigt oder eingegeben wurden. Ein Administrator kann neue erstellen.',
    archived:
      'Auf diesem Computer liegen archivierte Elemente, die es vielleicht auf keinem anderen Gerät gibt. Sie lassen sich wiederherstellen, sobald er Schreibzugriff hat.',
    fetchingCopy: 'Teamdaten werden zum Offline-Lesen heruntergeladen …',
    dismiss: 'Verstanden',
    accessOf: '{ $name }: { $access }. Berechtigungen ändern',
    granted: '{ $name }: { $access }',
    stepDownTitle: 'Administratorrechte abgeben?',
    stepDownText: 'Nur ein anderer Administrator kann diesem Gerät die Rechte wieder erteilen.',
    stepDown: 'Rechte abgeben',
    handingOver: 'Dieses Gerät überträgt noch seine Kopien an das Team und muss dafür online sein.',
    dontWait: 'Synchronisierung überspringen …',
    forceTitle: 'Synchronisierung von { $name } überspringen?',
    forceText:
      'Für ein Gerät, das verloren ist oder dem Sie nicht mehr vertrauen. Änderungen anderer, die nur dieses Gerät hat, erreichen das Team dann nicht. Sie bleiben dort und lassen sich dort als Datei speichern.',
    force: 'Überspringen',
    removalAsked:
      '{ $name } möchte dieses Gerät entfernen. Das kann nur ein Administrator.',
    newDevice: 'Berechtigungen des neuen Geräts',
    likeEverybody: 'Vollzugriff, wie alle anderen',
    needsEnabling: 'Aktivieren Sie Berechtigungen für Ihr Team, um den Zugriff einzuschränken.',
    unsaved:
      '<strong>Dieses Gerät hat jetzt nur Lesezugriff.</strong> Ihre letzten Änderungen wurden nicht für das Team gespeichert und liegen nur auf diesem Gerät. Kopieren oder speichern Sie sie, um sie weiterzugeben.',
    copy: 'Kopieren',
    copied: 'Kopiert',
    notCopied: 'Der Text konnte nicht kopiert werden. Speichern Sie ihn als Datei.',
    saveFile: 'Als Datei speichern',
    discard: 'Verwerfen',
  },
} satisfies Translation<typeof t>;
