import type { Translation } from '../i18n/translator.ts';
import type { t } from './backups.ts';

export default {
  'daily-backups': {
    failed: 'Sicherung fehlgeschlagen. { $reason }',
    old: 'Seit { $days } Tagen keine Sicherung.',
    incomplete:
      'Seit { $days } Tagen keine vollständige Sicherung. Sichern Sie erneut, wenn die anderen Geräte des Teams online sind.',
    notSetUp: 'Sicherungen sind deaktiviert. Wählen Sie zuerst einen Sicherungsordner.',
    choiceNeeded:
      'Dieses Gerät ist verschlüsselt, daher brauchen seine Sicherungen eine Passphrase. Legen Sie sie mit --encrypt true fest ("passphrase" über HTTP), oder wählen Sie unverschlüsselte Sicherungen mit --encrypt false ("passphrase": null).',
    noPlainSets: 'Es gibt keine unverschlüsselten Sicherungen, die durch eine verschlüsselte ersetzt wurden.',
    plainMissing:
      'Die unverschlüsselten Sicherungen in { $dir } wurden nicht gefunden. Schließen Sie das Laufwerk an und versuchen Sie es erneut.',
    encryptedLacksFiles:
      'Der letzten verschlüsselten Sicherung fehlt der Inhalt einiger Dateien, daher wurde nichts gelöscht. Sichern Sie erneut, wenn die Geräte mit diesen Dateien online sind.',
    encryptedMissing:
      'Die letzte verschlüsselte Sicherung in { $dir } fehlt oder ist beschädigt, daher wurde nichts gelöscht. Sichern Sie zuerst erneut.',
    restoring: 'Eine Sicherung wird gerade wiederhergestellt. Versuchen Sie es danach erneut.',
    noSuchFolder:
      'Der Ordner { $dir } wurde nicht gefunden. Schließen Sie das Laufwerk an oder erstellen Sie den Ordner.',
    insideDataFolder: 'Der Sicherungsordner muss außerhalb des Datenordners von Ringleaf liegen.',
    folderMissing:
      'Die Sicherungen in { $dir } wurden nicht gefunden. Schließen Sie das Laufwerk an oder wählen Sie den Ordner erneut.',
    diskFull:
      'Der Datenträger mit { $dir } ist voll. Frühere Sicherungen sind intakt. Geben Sie Speicherplatz frei oder wählen Sie einen anderen Ordner.',
    notWritable: 'Ringleaf hat keine Schreibberechtigung für { $dir }.',
    diskFailed: 'Das Laufwerk mit { $dir } hat einen Fehler gemeldet ({ $reason }).',
    notVerified: 'Die Überprüfung der Sicherung ist fehlgeschlagen. Das Laufwerk ist möglicherweise defekt.',
    unexpected: 'Ein unerwarteter Fehler ist aufgetreten. Details finden Sie im Protokoll.',
    otherTeam:
      'Die Sicherungen wurden eingerichtet, bevor dieses Gerät seinem jetzigen Team beitrat. Wählen Sie den Sicherungsordner erneut.',
    settingsUnreadable:
      'Die Sicherungseinstellungen konnten nicht gelesen werden. Wählen Sie den Sicherungsordner erneut.',
    laterFormat:
      'Die Sicherungen in { $dir } stammen von einer neueren Version von Ringleaf. Aktualisieren Sie Ringleaf.',
    noSuchBackup: 'Die Sicherung { $file } wurde nicht gefunden.',
    unreadable: 'Die Sicherung { $file } konnte nicht gelesen werden ({ $reason }).',
    damaged: 'Die Sicherung { $file } ist beschädigt oder wurde verändert. Wählen Sie eine andere Sicherung.',
    salvageable:
      'Die Sicherung { $file } ist beschädigt oder wurde verändert. Wählen Sie eine andere Sicherung, oder stellen Sie die intakten Daten mit --salvage wieder her ("salvage": true über HTTP). Ein Probelauf mit dieser Option zeigt, was verloren ist.',
    passphraseNeeded: 'Diese Sicherung ist verschlüsselt. Geben Sie ihre Passphrase ein.',
    wrongPassphrase: 'Falsche Passphrase für diese Sicherung.',
    keyUnreadable:
      'Die Schlüsseldatei { $file } fehlt oder ist beschädigt. Ohne sie lässt sich die Sicherung nicht öffnen.',
    finding: 'Problem mit den Sicherungen',
    findingTodo:
      'Öffnen Sie die Einstellungen und wählen Sie „Jetzt sichern“, oder führen Sie "ringleaf backups run" aus.',
  },
} satisfies Translation<typeof t>;
