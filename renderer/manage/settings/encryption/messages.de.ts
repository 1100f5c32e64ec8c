import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  encryptionSwitch: {
    heading: 'Verschlüsselung',
    switch: 'Daten dieses Teams auf diesem Computer verschlüsseln',
    offHint: 'Schützt Ihre Notizen, Tabellen und Dateien, falls dieser Computer verloren geht oder gestohlen wird.',
    onHint: 'Ihre Daten sind verschlüsselt. Bewahren Sie die Entsperrwörter getrennt vom Computer auf.',
    convertingHint: 'Die Verschlüsselung wird umgestellt. Synchronisieren und Speichern sind so lange pausiert.',
    offer:
      'Dieses Team ist auf diesem Computer nicht verschlüsselt. Die Verschlüsselung wird für jedes Team einzeln aktiviert.',
    offerAction: 'Verschlüsseln…',
    dismiss: 'Ausblenden',
    aboutTitle: 'Daten auf diesem Computer verschlüsseln',
    aboutText:
      'Ringleaf verschlüsselt die Notizen, Tabellen, Dateien und Entwürfe von „{ $team }“ samt Titeln. Danach arbeiten Sie wie gewohnt weiter.',
    newTeamText:
      'Ein anderes Team auf diesem Computer ist verschlüsselt, daher verschlüsselt Ringleaf auch „{ $team }“. Jedes Team hat eigene Entsperrwörter.',
    decline: 'Nicht verschlüsseln',
    staysPlain: 'Was unverschlüsselt bleibt',
    plainOpened: 'Dateien, die Sie in anderen Programmen öffnen',
    plainExports: 'Exporte und Spiegelordner',
    plainBackups: 'Sicherungen ohne Passphrase und frühere Archive',
    plainHistory: 'Browserverlauf, Benachrichtigungen, das Wörterbuch und Teamnamen',
    plainDrafts: 'Frühere Entwürfe und Titel, die ein Webbrowser gespeichert hat',
    plainTraces: 'Spuren alter Daten, die Datenrettungsprogramme finden können',
    plainPhones: 'Auf Handys gespeicherte Daten',
    plainOthers: 'Andere Computer und andere Teams (jeweils mit eigener Einstellung)',
    plainPlaces: 'Auf diesem Computer gehört dazu:',
    next: 'Weiter',
    protectTitle: 'Womit sollen die Daten entsperrt werden?',
    protectText:
      'Der Schlüsselbund entsperrt sie, wenn Sie sich an diesem Computer anmelden; Ihr Konto braucht also ein sicheres Passwort. Eine Passphrase ist ein langes Passwort nur für Ringleaf.',
    passphraseTitle: 'Passphrase wählen',
    passphraseText:
      'Verwenden Sie ein langes Passwort mit mindestens 8 Zeichen. Sie müssen es bei jedem Start von Ringleaf eingeben.',
    protectionStays:
      'Die Daten sind nicht verschlüsselt, aber die gewählte Passphrase oder der Schlüsselbund gilt weiter. Das ändern Sie unter „Erweitert“.',
    wordsTitle: 'Entsperrwörter sichern',
    wordsText:
      'Wenn Sie die Passphrase vergessen oder der Schlüsselbund zurückgesetzt wird, lassen sich die Daten nur mit diesen Wörtern entsperren. Drucken oder notieren Sie sie jetzt. Später werden sie nicht mehr angezeigt.',
    wordsScope:
      'Diese Wörter gelten nur für „{ $team }“ auf dem Computer „{ $name }“. Sie sind nicht der Wiederherstellungsschlüssel des Teams.',
    wordsKeep: 'Wer diese Wörter und den Computer hat, kann die Daten lesen. Bewahren Sie beides getrennt auf.',
    print: 'Drucken…',
    sheetTitle: 'Entsperrwörter für den Computer „{ $name }“',
    sheetLocked: 'Wenn Sie Ringleaf auf diesem Computer nicht entsperren können',
    sheetSteps:
      'Starten Sie Ringleaf, wählen Sie „Entsperrwörter verwenden…“ und geben Sie die Wörter und eine neue Passphrase ein. Ohne Desktop-App führen Sie „ringleaf start --recover“ aus.',
    sheetLimits:
      'Die Wörter sind keine Sicherung Ihrer Daten. Wenn Sie die Verschlüsselung aus- und wieder einschalten, erhalten Sie neue Wörter.',
    confirmTitle: 'Entsperrwörter bestätigen',
    confirmText:
      'Geben Sie zur Kontrolle die gesicherten Wörter ein. Das Verschlüsseln kann einige Minuten dauern. Synchronisieren und Speichern sind so lange pausiert.',
    twelveWords: 'Ihre 12 Entsperrwörter in der richtigen Reihenfolge',
    back: 'Zurück',
    encrypt: 'Verschlüsseln',
    offTitle: 'Verschlüsselung deaktivieren?',
    offText:
      'Wer Zugriff auf diesen Computer hat, kann dann die Daten des Teams lesen, falls das System die Festplatte nicht verschlüsselt. Passphrase oder Schlüsselbund gelten weiter.',
    switchOff: 'Deaktivieren',
  },
} satisfies Translation<typeof t>;
