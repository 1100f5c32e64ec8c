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
    enableOthers: 'Alle anderen Geräte werden Bearbeiter. Sie können sie später zu Lesern oder Administratoren machen.',
    enableFinal: 'Berechtigungen lassen sich später nicht deaktivieren.',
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
      'Dieses Gerät ist der einzige Administrator. Geht es verloren, kann niemand mehr Geräte einladen oder entfernen. Erstellen Sie einen Wiederherstellungsschlüssel oder ernennen Sie einen weiteren Administrator.',
    words: 'Wiederherstellungsschlüssel',
    hasWords: 'Erstellt auf { $names }. Damit kann jeder Computer des Teams Administrator werden.',
    noWords:
      'Noch kein Wiederherstellungsschlüssel. Ein Administrator kann einen für den Fall erstellen, dass sein Computer verloren geht.',
    createWords: 'Wiederherstellungsschlüssel erstellen …',
    replaceWords: 'Schlüssel ersetzen …',
    checkWords: 'Schlüssel prüfen …',
    enterWords: 'Wiederherstellungsschlüssel eingeben …',
    wordsOffer:
      'Geht dieser Computer verloren, können Sie mit einem Wiederherstellungsschlüssel aus 12 Wörtern einen anderen Computer des Teams zum Administrator machen.',
    wordsReplace: 'Der bisherige Schlüssel wird ungültig.',
    notNow: 'Nicht jetzt',
    create: 'Schlüssel erstellen',
    wordsOnce: 'Drucken oder notieren Sie den Schlüssel jetzt. Ringleaf speichert ihn nicht.',
    wordsKeep:
      'Wer diesen Schlüssel hat, kann das Team übernehmen. Bewahren Sie ihn sicher und getrennt vom Computer auf.',
    wordsUnsaved: 'Nach dem Schließen lässt sich der Schlüssel nicht mehr anzeigen.',
    wordsDone: 'Ich habe den Schlüssel notiert',
    print: 'Drucken …',
    sheetTitle: 'Ringleaf-Wiederherstellungsschlüssel für { $team }',
    sheetLost: 'Wenn der Computer des Administrators verloren ist',
    sheetSteps:
      'Schalten Sie die anderen Computer des Teams ein. Öffnen Sie auf einem davon „Team“ und wählen Sie „Wiederherstellungsschlüssel eingeben …“. Entfernen Sie dann den verlorenen Computer, und erstellen Sie einen neuen Schlüssel.',
    sheetLimits:
      'Der Schlüssel ist keine Sicherung Ihrer Daten. Er wird ungültig, wenn er ersetzt wird oder wenn ein Computer, der ihn erstellt oder verwendet hat, nicht mehr Administrator ist.',
    enterText:
      'Geben Sie den Wiederherstellungsschlüssel ein, um diesen Computer zum Administrator zu machen. Schalten Sie möglichst zuerst die anderen Computer des Teams ein.',
    checkText: 'Prüfen Sie, ob Ihr Wiederherstellungsschlüssel noch gültig ist. Dabei wird nichts geändert.',
    twelveWords: 'Alle 12 Wörter in der richtigen Reihenfolge',
    recover: 'Administrator werden',
    check: 'Prüfen',
    recovered:
      'Sie sind jetzt Administrator. Entfernen Sie den verlorenen Computer, und erstellen Sie dann einen neuen Wiederherstellungsschlüssel.',
    wordsValid: 'Der Wiederherstellungsschlüssel ist gültig',
    revokesWords:
      'Auch der Wiederherstellungsschlüssel wird ungültig, weil er auf diesem Computer angezeigt oder eingegeben wurde. Ein Administrator kann einen neuen erstellen.',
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
    removalAsked: '{ $name } möchte dieses Gerät entfernen. Das kann nur ein Administrator.',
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
