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
      [off] Die Festplatte ist nicht verschlüsselt. Wer den Computer findet, kann die Daten des Teams möglicherweise lesen.
     *[unknown] Ringleaf kann nicht feststellen, ob die Festplatte mit den Daten des Teams verschlüsselt ist.
    }`,
    otherFiles: `{ $disk ->
      [on] Das System verschlüsselt außerdem die ganze Festplatte.
      [off] Die Festplatte selbst ist nicht verschlüsselt. Exporte, andere Dateien und Reste älterer Daten können lesbar sein.
     *[unknown] Exporte, andere Dateien und Reste älterer Daten können lesbar sein, falls das System die Festplatte nicht verschlüsselt.
    }`,
    dataPlain: 'Die Ringleaf-Verschlüsselung ist deaktiviert.',
    dataAdvice: 'Aktivieren Sie sie in den Einstellungen des Computers.',
    converting: `{ $to ->
      [encrypted] Die Daten auf { $name } werden verschlüsselt …
     *[plain] Die Daten auf { $name } werden entschlüsselt …
    }`,
    convertingHint: 'Lassen Sie dieses Fenster geöffnet. Ihre Änderungen werden danach gespeichert.',
    dismiss: 'Schließen',
    reported: 'Zuletzt gemeldet am { $time }.',
    notReported: 'Noch kein Status gemeldet.',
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
