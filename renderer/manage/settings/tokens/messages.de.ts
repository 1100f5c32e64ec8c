import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  tokens: {
    heading: 'Assistenten und Skripte',
    hint: 'Mit einem Token nutzt ein KI-Assistent oder ein Skript über dieses Gerät die Ordner, die Sie wählen.',
    reads: 'Darf lesen: { $folders }',
    changes: 'Darf lesen und ändern: { $folders }',
    metricsOnly: 'Darf nur die Messwerte dieses Geräts lesen',
    created: 'Erstellt: { $time }',
    revoke: 'Widerrufen',
    revokeNamed: '„{ $name }“ widerrufen',
    revokeTitle: '„{ $name }“ widerrufen?',
    revokeText: 'Das Token gilt sofort nicht mehr. Das lässt sich nicht rückgängig machen.',
    newToken: 'Neues Token…',
    newTitle: 'Neues Token',
    name: 'Wer es nutzt',
    nameHint: 'Zum Beispiel „Mein Assistent“ oder „Etikettendrucker“.',
    folders: 'Ordner, die es lesen darf',
    noFolders: 'Ihr Team hat noch keinen Ordner.',
    mayWrite: 'Auch Änderungen erlauben',
    provider: 'Ein Assistent kann das Gelesene an seinen Anbieter senden.',
    cancel: 'Abbrechen',
    create: 'Token erstellen',
    readyTitle: 'Ihr Token ist bereit',
    shownOnce: 'Kopieren Sie es jetzt, denn es wird nur einmal angezeigt. Halten Sie es geheim wie ein Passwort.',
    format: 'Kopieren für',
    forAssistants: 'Die meisten Assistenten',
    forVsCode: 'Assistenten in VS Code',
    forScripts: 'Ein Skript (nur das Token)',
    textToCopy: 'Text zum Kopieren',
    paste:
      'Fügen Sie dies in die MCP-Einstellungen Ihres Assistenten ein, auf dem Computer, auf dem Ringleaf läuft. Starten Sie dann den Assistenten neu.',
    pasteVsCode:
      'Fügen Sie dies in die Datei mcp.json Ihres VS-Code-Profils ein, auf dem Computer, auf dem Ringleaf läuft.',
    sendTo: 'Das Skript sendet es als Bearer-Token an { $address }.',
    noHttp: 'Dieses Gerät hat keine HTTP-Adresse für Skripte. Starten Sie Ringleaf dafür mit --http.',
    copy: 'Kopieren',
    copied: 'Kopiert.',
    copyFailed: 'Das Kopieren ist fehlgeschlagen. Markieren Sie den Text und kopieren Sie ihn selbst.',
    done: 'Fertig',
  },
} satisfies Translation<typeof t>;
