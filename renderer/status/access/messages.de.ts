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
      'Dieses Gerät ist der einzige Administrator. Machen Sie ein zweites dazu: Geht dieses verloren, kann niemand mehr einladen oder entfernen.',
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
