import type { Translation } from '../i18n/translator.ts';
import type { t } from './encryption.ts';

export default {
  conversion: {
    converting: 'Dieser Computer ver- oder entschlüsselt gerade seine Daten. Versuchen Sie es danach noch einmal.',
    teamNeedsChoice:
      'Wählen Sie, ob das neue Team auf diesem Gerät verschlüsselt wird. Verschlüsseln Sie es mit --encrypt true (über HTTP: ein Mitglied ohne Namen und Einladung hinzufügen, es verschlüsseln und diese Anfrage wiederholen), oder lassen Sie es mit --encrypt false ("encrypt": false) unverschlüsselt.',
    memberNeedsChoice:
      'Ein anderes Team auf diesem Gerät ist verschlüsselt. Führen Sie bei laufendem Mitglied "ringleaf encrypt on" aus, um es ebenfalls zu verschlüsseln, oder "ringleaf encrypt off", um es unverschlüsselt zu lassen. Erstellen Sie dann das Team, oder treten Sie ihm bei. Über HTTP verwenden Sie PUT /v1/data-encryption.',
    keyUnprotected: 'Schützen Sie zuerst den Geräteschlüssel mit einer Passphrase oder dem Schlüsselbund.',
    noSpace:
      'Der Speicherplatz reicht nicht für eine vorübergehende Kopie Ihrer Daten. Geben Sie { $megabytes } MB frei und versuchen Sie es erneut.',
    jobRunning: 'Ein Import, eine Sicherung oder eine andere große Aufgabe läuft. Versuchen Sie es danach noch einmal.',
    busy: 'Dieser Computer tritt gerade einem Team bei oder verlässt es. Versuchen Sie es danach noch einmal.',
    wordsDiffer: 'Das sind nicht die Entsperrwörter dieses Computers. Prüfen Sie jedes Wort und die Reihenfolge.',
    wordsOutdated:
      'Diese Entsperrwörter sind ungültig. Verwerfen Sie sie und beginnen Sie von vorn, um neue zu erhalten.',
    diskFull: 'Der Datenträger ist voll oder nicht beschreibbar.',
    failed: 'Die Verschlüsselung wurde nicht umgestellt, und alle Daten sind unverändert. { $reason }',
    delayed: 'Die Umstellung der Verschlüsselung kommt nicht zum Abschluss. Ringleaf versucht es weiter. { $reason }',
    leftovers:
      'Von der Umstellung der Verschlüsselung sind Dateien übrig, die unverschlüsselt sein können. Ringleaf löscht sie beim nächsten Start. { $reason }',
    interrupted: `{ $to ->
    [encrypted] Das Verschlüsseln wurde unterbrochen. Nichts ist verloren, aber die Daten sind nicht verschlüsselt. Aktivieren Sie die Verschlüsselung erneut.
   *[plain] Das Entschlüsseln wurde unterbrochen. Nichts ist verloren, und die Daten sind weiterhin verschlüsselt.
  }`,
  },
} satisfies Translation<typeof t>;
