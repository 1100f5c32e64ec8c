import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  encryption: {
    heading: 'Falls dieser Computer verloren geht',
    state: `{ $state ->
      [on] Festplatte verschlüsselt
      [off] Festplatte nicht verschlüsselt
     *[unknown] Verschlüsselung unbekannt
    }`,
    stateOf: '{ $state }: { $name }',
    meaning: `{ $state ->
      [on] Solange der Computer ausgeschaltet ist, lässt sich seine Festplatte nur mit Passwort oder Schlüssel lesen.
      [off] Das System schützt die Festplatte nicht. Rechnen Sie damit, dass ein Finder die Einträge des Teams lesen kann.
     *[unknown] Ringleaf kann nicht feststellen, ob das System die Festplatte mit den Einträgen des Teams verschlüsselt.
    }`,
    reported: 'Vom Computer gemeldet am { $time }.',
    notReported: 'Es liegt keine Meldung vor. Ein Computer sendet sie, wenn auf ihm Ringleaf 0.4 oder neuer läuft.',
    steps: `{ $system ->
      [windows] Unter Windows einschalten
      [macos] Unter macOS einschalten
     *[linux] Unter Linux einschalten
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
