import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  encryptionSwitch: {
    heading: 'Falls dieser Computer verloren geht',
    switch: 'Daten dieses Teams auf diesem Computer verschlüsseln',
    offHint: 'Wer den Computer findet oder stiehlt, kann Ihre Notizen, Tabellen und Dateien dann nicht lesen.',
    onHint: 'Die Daten sind verschlüsselt. Bewahren Sie das Blatt mit den Entsperrwörtern getrennt vom Computer auf.',
    convertingHint: 'Die Umstellung läuft. Abgleich und Speichern warten, bis sie fertig ist.',
    offer:
      'Dieses Team ist auf diesem Computer nicht verschlüsselt. Die Verschlüsselung wird für jedes Team einzeln eingeschaltet.',
    offerAction: 'Verschlüsseln …',
    dismiss: 'Ausblenden',
    aboutTitle: 'Daten auf diesem Computer verschlüsseln',
    aboutText:
      'Ringleaf verschlüsselt die Notizen, Tabellen, Dateien und Entwürfe von „{ $team }“ samt Titeln. Sie arbeiten wie bisher.',
    staysPlain: 'Was unverschlüsselt bleibt',
    plainOpened: 'Dateien, die Sie in anderen Programmen öffnen',
    plainExports: 'Exporte und Ordner, die mit Ringleaf abgeglichen werden',
    plainBackups: 'Sicherungen ohne Passphrase und frühere Archive',
    plainHistory: 'Browserverlauf, Benachrichtigungen, das Wörterbuch und Teamnamen',
    plainDrafts: 'Frühere Entwürfe und Titel, die ein Webbrowser gespeichert hat',
    plainTraces: 'Spuren von früher auf der Festplatte, die Spezialprogramme finden können',
    plainPhones: 'Was Handys gespeichert haben',
    plainOthers: 'Andere Computer sowie andere Teams auf diesem Computer (jeweils mit eigenem Schalter)',
    plainPlaces: 'Auf diesem Computer gehört dazu:',
    next: 'Weiter',
    protectTitle: 'Womit sollen die Daten entsperrt werden?',
    protectText:
      'Der Schlüsselbund entsperrt sie, wenn Sie sich an diesem Computer anmelden; Ihr Konto braucht also ein gutes Passwort. Eine Passphrase ist ein langes Passwort nur für Ringleaf.',
    passphraseTitle: 'Passphrase wählen',
    passphraseText:
      'Eine Passphrase ist ein langes Passwort mit mindestens 8 Zeichen. Ringleaf fragt ab jetzt bei jedem Start danach.',
    protectionStays:
      'Die Daten sind nicht verschlüsselt, aber die gewählte Passphrase oder der Schlüsselbund gilt weiter. Das ändern Sie unter „Erweitert“.',
    wordsTitle: 'Entsperrwörter dieses Computers',
    wordsText:
      'Wenn Sie die Passphrase vergessen oder der Schlüsselbund zurückgesetzt wird, öffnen nur diese Wörter die Daten. Drucken oder notieren Sie sie jetzt: Später werden sie nicht mehr angezeigt.',
    wordsScope:
      'Sie gelten nur für „{ $team }“ auf dem Computer „{ $name }“. Es sind nicht die Notfallwörter des Teams.',
    wordsKeep: 'Wer diese Wörter und den Computer hat, kann die Daten lesen. Bewahren Sie beides getrennt auf.',
    print: 'Drucken …',
    sheetTitle: 'Entsperrwörter für den Computer „{ $name }“',
    sheetLocked: 'Wenn sich Ringleaf auf diesem Computer nicht mehr öffnet',
    sheetSteps:
      'Starten Sie Ringleaf, wählen Sie „Entsperrwörter verwenden …“ und geben Sie die Wörter und eine neue Passphrase ein. Ohne Desktop-App führen Sie „ringleaf start --recover“ aus.',
    sheetLimits:
      'Die Wörter sind keine Sicherung Ihrer Daten. Wenn Sie die Verschlüsselung aus- und wieder einschalten, erhalten Sie neue Wörter.',
    confirmTitle: 'Wörter vom Blatt eingeben',
    confirmText:
      'So prüfen Sie, ob Ihr Blatt stimmt. Das Verschlüsseln kann dann einige Minuten dauern; Abgleich und Speichern warten so lange.',
    twelveWords: 'Die zwölf Entsperrwörter, der Reihe nach',
    back: 'Zurück',
    encrypt: 'Verschlüsseln',
    offTitle: 'Verschlüsselung ausschalten?',
    offText:
      'Wer diesen Computer in die Hände bekommt, kann dann die Daten des Teams lesen, falls das System die Festplatte nicht verschlüsselt. Passphrase oder Schlüsselbund gelten weiter.',
    switchOff: 'Ausschalten',
  },
} satisfies Translation<typeof t>;
