import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  backups: {
    backups: 'Sicherungen',
    off: 'Sicherungen sind deaktiviert',
    offHint: 'Sichern Sie alle Teamdaten täglich in einem Ordner, etwa auf einem externen Laufwerk.',
    setUp: 'Sicherungen einrichten…',
    last: 'Letzte Sicherung: { $time }',
    none: 'Noch keine Sicherungen',
    running: 'Sicherung läuft…',
    runningCount: `{ $count ->
      [one] Sicherung läuft… bisher 1 Element
     *[other] Sicherung läuft… bisher { $count } Elemente
    }`,
    failed: 'Sicherung fehlgeschlagen',
    checked: 'Sicherung überprüft.',
    checkedUntilSignOff: `{ $count ->
      [one] Sicherung überprüft. 1 Gerät war offline. Seine Änderungen sind bis zum letzten bekannten Beenden oder Ruhezustand enthalten.
     *[other] Sicherung überprüft. { $count } Geräte waren offline. Ihre Änderungen sind bis zum letzten bekannten Beenden oder Ruhezustand enthalten.
    }`,
    lastIncomplete: 'Diese Sicherung ist unvollständig. Geräte mit möglicherweise neueren Änderungen waren offline.',
    withoutContents: `{ $count ->
      [one] Diese Sicherung ist unvollständig. 1 Datei war auf keinem erreichbaren Gerät verfügbar.
     *[other] Diese Sicherung ist unvollständig. { $count } Dateien waren auf keinem erreichbaren Gerät verfügbar.
    }`,
    where: 'Tägliche Sicherung in { $dir }',
    whereEncrypted: 'Tägliche Sicherung in { $dir }, mit Passphrase geschützt',
    runNow: 'Jetzt sichern',
    change: 'Ändern…',
    switchOff: 'Deaktivieren',
    switchedOff: 'Sicherungen deaktiviert. Vorhandene Sicherungen bleiben erhalten.',
    folder: 'Sicherungsordner',
    keep: 'Anzahl der Sicherungen',
    keepHint: 'Behält die letzten täglichen Sicherungen, danach wöchentliche und monatliche.',
    keepInvalid: 'Geben Sie eine ganze Zahl von 1 bis { $max } ein.',
    protect: 'Mit einer Passphrase schützen',
    passphrase: 'Passphrase',
    newPassphrase: 'Neue Passphrase',
    repeatPassphrase: 'Passphrase bestätigen',
    passphraseHint: 'Notieren Sie die Passphrase. Ohne sie lassen sich die Sicherungen nicht öffnen.',
    passphraseKept: 'Lassen Sie das Feld leer, um die aktuelle Passphrase zu behalten.',
    passphraseShort: 'Geben Sie mindestens { $min } Zeichen ein.',
    passphrasesDiffer: 'Die Passphrasen stimmen nicht überein.',
    earlierStay: 'Vorhandene Sicherungen bleiben unverändert in ihrem Ordner, bis Sie sie löschen.',
    askEncryption: 'Dieser Computer ist verschlüsselt, seine Sicherungen aber nicht.',
    addPassphrase: 'Passphrase festlegen…',
    keepUnencrypted: 'Unverschlüsselt lassen',
    askPlain: 'Ihre Sicherungen sind jetzt verschlüsselt. Frühere Sicherungen sind weiterhin ohne Passphrase lesbar.',
    deletePlain: 'Frühere Sicherungen löschen…',
    keepPlain: 'Behalten',
    deletePlainTitle: 'Unverschlüsselte Sicherungen löschen?',
    deletePlainText:
      'Die Sicherungen an diesem Ort werden endgültig gelöscht. Der Stand dieser Tage lässt sich dann nicht mehr wiederherstellen. Die verschlüsselten Sicherungen bleiben erhalten.',
    deletePlainIncomplete:
      'Die letzte verschlüsselte Sicherung ist unvollständig. Die früheren Sicherungen können Daten enthalten, die ihr fehlen.',
    deletePlainConfirm: 'Endgültig löschen',
    plainDeleted: 'Unverschlüsselte Sicherungen gelöscht.',
    folderNeeded: 'Geben Sie den vollständigen Pfad eines Ordners ein.',
    save: 'Speichern und sichern',
    listed: `{ $count ->
      [one] 1 Sicherung in diesem Ordner
     *[other] { $count } Sicherungen in diesem Ordner
    }`,
    incomplete: 'Unvollständig',
    restore: 'Aus Sicherung wiederherstellen…',
    restoreTitle: 'Aus Sicherung wiederherstellen',
    restoreHint: 'Vor dem Wiederherstellen sehen Sie eine Vorschau.',
    day: 'Sicherungsdatum',
    noneFound: 'Keine Sicherungen in diesem Ordner gefunden.',
    proceed: 'Weiter',
    statusHeading: 'Sicherung',
    noDailyBackup: 'Tägliche Sicherungen sind auf diesem Gerät deaktiviert',
    openSettings: 'Einstellungen',
  },
} satisfies Translation<typeof t>;
