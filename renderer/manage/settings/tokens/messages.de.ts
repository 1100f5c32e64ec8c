import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  tokens: {
    heading: 'Assistenten und Skripte',
    hint: 'Mit Tokens greifen KI-Assistenten und Skripte über dieses Gerät auf die Ordner zu, die Sie auswählen.',
    reads: 'Nur Lesezugriff: { $folders }',
    changes: 'Lese- und Schreibzugriff: { $folders }',
    metricsOnly: 'Nur Lesezugriff: Metriken dieses Geräts',
    created: 'Erstellt: { $time }',
    revoke: 'Widerrufen',
    revokeNamed: '„{ $name }“ widerrufen',
    revokeTitle: '„{ $name }“ widerrufen?',
    revokeText: 'Das Token gilt sofort nicht mehr. Das lässt sich nicht rückgängig machen.',
    newToken: 'Neues Token…',
    newTitle: 'Neues Token',
    name: 'Name des Tokens',
    nameHint: 'Zum Beispiel „Mein Assistent“ oder „Etikettendrucker“.',
    folders: 'Zugriff auf Ordner',
    noFolders: 'Noch keine Ordner',
    mayWrite: 'Bearbeiten erlauben',
    provider: 'KI-Assistenten können gelesene Inhalte an ihren Anbieter senden.',
    cancel: 'Abbrechen',
    create: 'Token erstellen',
    readyTitle: 'Ihr Token ist bereit',
    shownOnce:
      'Kopieren Sie Ihr Token jetzt. Es wird nicht noch einmal angezeigt. Halten Sie es geheim wie ein Passwort.',
    format: 'Kopieren für',
    forAssistants: 'Die meisten Assistenten',
    forVsCode: 'Assistenten in VS Code',
    forScripts: 'Skripte (nur das Token)',
    textToCopy: 'Text zum Kopieren',
    paste:
      'Fügen Sie dies in die MCP-Einstellungen Ihres Assistenten ein, auf dem Computer, auf dem Ringleaf läuft. Starten Sie dann den Assistenten neu.',
    pasteVsCode:
      'Fügen Sie dies in die Datei mcp.json Ihres VS-Code-Profils ein, auf dem Computer, auf dem Ringleaf läuft.',
    sendTo: 'Senden Sie dies als Bearer-Token an { $address }.',
    noHttp:
      'Der HTTP-Zugriff ist auf diesem Gerät deaktiviert. Damit sich Skripte verbinden können, starten Sie Ringleaf mit --http.',
    copy: 'Kopieren',
    copied: 'Kopiert',
    copyFailed: 'Kopieren fehlgeschlagen. Markieren und kopieren Sie den Text manuell.',
    done: 'Fertig',
  },
} satisfies Translation<typeof t>;
