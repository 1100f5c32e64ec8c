import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  encryption: {
    heading: 'Falls dieser Computer verloren geht',
    state: `{ $state ->
      [data] Daten verschlüsselt
      [on] Festplatte verschlüsselt
      [off] Nicht verschlüsselt
     *[unknown] Verschlüsselung unbekannt
    }`,
    stateOf: '{ $state }: { $name }',
    meaning: `{ $state ->
      [data] Ringleaf verschlüsselt die Daten dieses Teams auf dem Computer. Solange er ausgeschaltet ist, lassen sie sich nur mit seiner Passphrase, seinem Schlüsselbund oder seinen Entsperrwörtern lesen.
      [on] Solange der Computer ausgeschaltet ist, lässt sich seine Festplatte nur mit Passwort oder Schlüssel lesen.
      [off] Das System schützt die Festplatte nicht. Rechnen Sie damit, dass ein Finder die Einträge des Teams lesen kann.
     *[unknown] Ringleaf kann nicht feststellen, ob das System die Festplatte mit den Einträgen des Teams verschlüsselt.
    }`,
    otherFiles: `{ $disk ->
      [on] Das System verschlüsselt außerdem die ganze Festplatte.
      [off] Die Festplatte selbst ist nicht verschlüsselt. Exporte, andere Dateien und Spuren von früher können lesbar sein.
     *[unknown] Exporte, andere Dateien und Spuren von früher können lesbar sein, falls das System die Festplatte nicht verschlüsselt.
    }`,
    dataPlain: 'Die Verschlüsselung von Ringleaf ist ausgeschaltet.',
    dataAdvice: 'Schalten Sie sie auf dem Computer in den Einstellungen ein. Ringleaf 0.4 braucht zuvor ein Update.',
    converting: `{ $to ->
      [encrypted] Die Daten auf { $name } werden verschlüsselt …
     *[plain] Die Verschlüsselung auf { $name } wird entfernt …
    }`,
    convertingHint: 'Lassen Sie dieses Fenster offen: Ihre Eingaben werden danach gespeichert.',
    dismiss: 'Schließen',
    reported: 'Vom Computer gemeldet am { $time }.',
    notReported: 'Es liegt keine Meldung vor. Ein Computer sendet sie, wenn auf ihm Ringleaf 0.4 oder neuer läuft.',
    steps: `{ $system ->
      [windows] Oder unter Windows die ganze Festplatte verschlüsseln
      [macos] Oder unter macOS die ganze Festplatte verschlüsseln
     *[linux] Oder unter Linux die ganze Festplatte verschlüsseln
    }`,
    firstStep: `{ $system ->
      [windows] Suchen Sie im Startmenü nach „Geräteverschlüsselung“ oder „BitLocker verwalten“.
      [macos] Öffnen Sie die Systemeinstellungen, dann „Datenschutz & Sicherheit“, dann „FileVault“.
     *[linux] Beenden Sie Ringleaf. Sichern Sie Ihre Dateien und den Datenordner von Ringleaf.
    }`,
    secondStep: `{ $system ->
      [windows] Aktivieren Sie den Schutz für das Laufwerk mit dem Datenordner von Ringleaf oder setzen Sie ihn fort, und warten Sie das Ende ab.
      [macos] Aktivieren Sie FileVault. Für eine externe Festplatte wählen Sie im Kontextmenü des Finders „Verschlüsseln“.
     *[linux] Installieren Sie das System mit Verschlüsselung (LUKS) neu, oder verschieben Sie den Datenordner auf eine verschlüsselte Festplatte.
    }`,
    lastStep: 'Bewahren Sie Wiederherstellungsschlüssel oder Passphrase der Festplatte getrennt vom Computer auf.',
    checksAgain: 'Ringleaf prüft bei jedem Start und jede Stunde.',
  },
} satisfies Translation<typeof t>;
