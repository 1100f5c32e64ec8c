import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  access: {
    heading: 'Wer darf was',
    offText: 'Jedes Gerät kann alles ändern, andere einladen und entfernen.',
    setUp: 'Einrichten …',
    enableTitle: 'Festlegen, wer was darf?',
    enableSelf:
      'Dieses Gerät wird Administrator. Nur Administratoren laden ein, entfernen, ändern, was andere dürfen, und ändern Ordner-Einstellungen.',
    enableOthers:
      'Die anderen Geräte werden Bearbeiter und schreiben weiter. Danach können Sie jedes zum Leser oder zum Administrator machen.',
    enableFinal: 'Das lässt sich nicht wieder ausschalten.',
    enableUpdate: 'Aktualisieren Sie Ringleaf zuerst auf diesen Geräten: { $names }.',
    enable: 'Einschalten',
    enabled: 'Dieses Gerät ist jetzt Administrator.',
    admin: 'Administrator',
    editor: 'Bearbeiter',
    reader: 'Leser',
    adminMay: 'Darf auch einladen, entfernen und Einstellungen ändern',
    editorMay: 'Darf lesen und schreiben',
    readerMay: 'Darf nur lesen',
    adminText: 'Sie sind Administrator. Was ein Gerät darf, ändern Sie oben in seiner Zeile.',
    editorText: 'Sie dürfen lesen und schreiben.',
    readerText: 'Sie dürfen alles lesen, aber nichts ändern.',
    phoneText: 'Dieses Handy darf nur lesen. Das wird auf { $device } unter „Team“ festgelegt.',
    askToWrite: 'Zum Schreiben fragen Sie { $names }.',
    askAboutTeam: 'Um ein Gerät einzuladen oder zu entfernen, fragen Sie { $names }.',
    askAboutSettings: 'Um diese Einstellungen zu ändern, fragen Sie { $names }.',
    onlyAdmin:
      'Geht dieses Gerät verloren, kann niemand mehr einladen oder entfernen. Erstellen Sie Notfallwörter, oder machen Sie ein zweites Gerät zum Administrator.',
    words: 'Notfallwörter',
    hasWords: 'Erstellt auf { $names }. Sie machen jeden Computer des Teams zum Administrator.',
    noWords: 'Das Team hat keine. Ein Administrator kann sie für den Fall erstellen, dass sein Computer verloren geht.',
    createWords: 'Notfallwörter erstellen …',
    replaceWords: 'Wörter ersetzen …',
    checkWords: 'Wörter prüfen …',
    enterWords: 'Notfallwörter eingeben …',
    wordsOffer:
      'Geht dieser Computer verloren, machen zwölf Wörter auf Papier einen anderen Computer des Teams zum Administrator.',
    wordsReplace: 'Die bisherigen Wörter gelten dann nicht mehr.',
    notNow: 'Nicht jetzt',
    create: 'Wörter erstellen',
    wordsOnce: 'Drucken oder notieren Sie sie jetzt. Ringleaf speichert sie nicht.',
    wordsKeep:
      'Wer diese Wörter hat, kann das Team übernehmen. Bewahren Sie sie verschlossen und getrennt vom Computer auf.',
    wordsUnsaved: 'Nach dem Schließen lassen sich die Wörter nicht mehr anzeigen.',
    wordsDone: 'Ich habe sie auf Papier',
    print: 'Drucken …',
    sheetTitle: 'Ringleaf-Notfallwörter für { $team }',
    sheetLost: 'Wenn der Computer des Administrators verloren ist',
    sheetSteps:
      'Schalten Sie die anderen Computer des Teams ein. Öffnen Sie auf einem davon „Team“ und wählen Sie „Notfallwörter eingeben …“. Entfernen Sie dann den verlorenen Computer, und erstellen Sie neue Wörter.',
    sheetLimits:
      'Die Wörter sind keine Sicherung Ihrer Daten. Sie gelten nicht mehr, wenn sie ersetzt werden oder wenn ein Computer, der sie erstellt oder benutzt hat, nicht mehr Administrator ist.',
    enterText:
      'Sie machen diesen Computer zum Administrator. Schalten Sie möglichst zuerst die anderen Computer des Teams ein.',
    checkText: 'Prüfen Sie, ob Ihr Blatt noch gilt. Das ändert nichts.',
    twelveWords: 'Die zwölf Wörter, der Reihe nach',
    recover: 'Administrator werden',
    check: 'Prüfen',
    recovered:
      'Sie sind jetzt Administrator. Entfernen Sie den verlorenen Computer, und erstellen Sie dann neue Wörter.',
    wordsValid: 'Diese Wörter gelten.',
    revokesWords:
      'Auch die Notfallwörter gelten dann nicht mehr, weil sie auf jenem Computer angezeigt oder eingegeben wurden. Ein Administrator kann neue erstellen.',
    archived:
      'Dieser Computer hat Einträge von früher, und manche gibt es vielleicht nur hier. Sie bleiben erhalten und lassen sich übernehmen, sobald dieses Gerät schreiben darf.',
    fetchingCopy: 'Dieses Gerät holt noch seine Kopie zum Lesen ohne Verbindung.',
    dismiss: 'Verstanden',
    accessOf: '{ $name }: { $access }. Ändern',
    granted: '{ $name }: { $access }',
    stepDownTitle: 'Nicht mehr Administrator sein?',
    stepDownText: 'Nur ein anderer Administrator kann dieses Gerät wieder dazu machen.',
    stepDown: 'Abgeben',
    handingOver: 'Übergibt noch die Kopien, die es für das Team aufbewahrt hat. Dafür muss es erreichbar sein.',
    dontWait: 'Nicht warten …',
    forceTitle: 'Nicht mehr auf { $name } warten?',
    forceText:
      'Für ein Gerät, das verloren ist oder dem Sie nicht mehr vertrauen. Änderungen anderer, die nur dieses Gerät hat, erreichen das Team dann nicht. Sie bleiben dort und lassen sich dort als Datei speichern.',
    force: 'Nicht warten',
    removalAsked:
      '{ $name } wollte dieses Gerät entfernen, aber das kann nur ein Administrator. Entfernen Sie es, wenn Sie zustimmen.',
    newDevice: 'Das neue Gerät',
    likeEverybody: 'Darf alles, wie alle',
    needsEnabling: 'Dafür muss Ihr Team „Wer darf was“ einschalten.',
    unsaved:
      '<strong>Dieses Gerät darf jetzt nur noch lesen.</strong> Was Sie hier zuletzt geschrieben haben, ist nicht für das Team gespeichert. Es bleibt auf diesem Gerät, und Sie können es weitergeben.',
    copy: 'Kopieren',
    copied: 'Kopiert.',
    notCopied: 'Es ließ sich nicht kopieren. Speichern Sie es stattdessen als Datei.',
    saveFile: 'Als Datei speichern',
    discard: 'Verwerfen',
  },
} satisfies Translation<typeof t>;
