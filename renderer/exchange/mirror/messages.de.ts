import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  mirrorWindow: {
    heading: 'Spiegelordner',
    title: '„{ $folder }“ spiegeln',
    introReader:
      'Speichern Sie eine stets aktuelle Kopie dieses Ordners als normale Dateien auf diesem Computer. Änderungen an diesen Dateien werden nicht mit dem Team synchronisiert.',
    intro:
      'Spiegeln Sie diese Notizen und Dateien in einen Ordner auf diesem Computer, um sie in jeder App zu nutzen. Änderungen werden in beide Richtungen synchronisiert.',
    joinHint:
      'Dateien, die bereits in diesem Ordner liegen, werden zu „{ $folder }“ hinzugefügt und mit dem Team geteilt, sofern keine .gitignore- oder .ringleafignore-Datei sie dort ausschließt.',
    diskFolder: 'Ordner auf diesem Computer',
    open: 'Spiegelordner einrichten…',
    manage: 'Spiegelordner verwalten…',
    start: 'Spiegeln',
    stop: 'Nicht mehr spiegeln',
    stopHint: 'Wenn Sie das Spiegeln beenden, wird weder im Team noch auf diesem Computer etwas gelöscht.',
    stopped: '„{ $folder }“ wird nicht mehr gespiegelt',
    cancel: 'Abbrechen',
    done: 'Fertig',
    syncing: 'Wird synchronisiert…',
    synced: 'Aktuell',
    partly: `{ $count ->
      [one] Aktuell, bis auf 1 Element
     *[other] Aktuell, bis auf { $count } Elemente
    }`,
    waiting: `{ $count ->
      [one] Aktuell, bis auf 1 geöffnete Datei
     *[other] Aktuell, bis auf { $count } geöffnete Dateien
    }`,
    waitingFiles: 'Geöffnete Dateien',
    waitingFile: 'In einer anderen App geöffnet. Die Datei wird aktualisiert, sobald Sie sie schließen.',
    release: 'Trotzdem aktualisieren',
    releaseFile: 'Trotzdem aktualisieren: { $name }',
    releaseHint:
      'Ist die App abgestürzt, aktualisieren Sie die Datei trotzdem. Beim nächsten Speichern entsteht dann ein Konflikt, der beide Versionen behält.',
    paused: 'Pausiert',
    failed: 'Synchronisierung fehlgeschlagen',
    files: `{ $count ->
      [one] 1 Datei
     *[other] { $count } Dateien
    }`,
    conflicts: `{ $count ->
      [one] 1 Datei hat „conflict“ im Namen. Löschen Sie die nicht benötigte Version, oder lösen Sie den Konflikt unter „Konflikte“.
     *[other] { $count } Dateien haben „conflict“ im Namen. Löschen Sie die nicht benötigten Versionen, oder lösen Sie die Konflikte unter „Konflikte“.
    }`,
    problems: 'Synchronisierungsprobleme',
    more: 'und { $count } weitere',
    folderMissing: 'Der Ordner { $dir } fehlt oder wurde ersetzt.',
    folderMissingHint:
      '„{ $folder }“ ist unverändert. Liegt der Ordner auf einem externen Laufwerk, schließen Sie es an. Die Synchronisierung wird dann automatisch fortgesetzt.',
    manyDeleted: `{ $count ->
      [one] Eine weitere Datei fehlt in { $dir }.
     *[other] { $count } Dateien fehlen in { $dir }.
    }`,
    manyDeletedHint: 'Die Synchronisierung von „{ $folder }“ pausiert, bis Sie entscheiden, wie es weitergeht.',
    folderDeleted: '„{ $folder }“ wurde gelöscht. Der Spiegelordner ist deshalb pausiert.',
    folderDeletedHint:
      'Synchronisierte Dateien werden aus { $dir } entfernt. Was Sie dort speichern, wird nicht geteilt. Die Synchronisierung wird fortgesetzt, wenn der Ordner wiederhergestellt wird.',
    reset: 'Der Spiegelordner { $dir } ist pausiert, weil sein Synchronisierungsverlauf verloren gegangen ist.',
    resetHint:
      'Wenn Sie fortfahren, werden Sie gefragt, bevor Dateien geteilt werden, die von „{ $folder }“ abweichen.',
    newFiles: `{ $count ->
      [one] „{ $folder }“ wird wieder synchronisiert, aber 1 Datei in { $dir } wurde nicht geteilt.
     *[other] „{ $folder }“ wird wieder synchronisiert, aber { $count } Dateien in { $dir } wurden nicht geteilt.
    }`,
    newFilesHint: `{ $count ->
      [one] Sie bleibt auf diesem Computer, solange Sie sie nicht teilen.
     *[other] Sie bleiben auf diesem Computer, solange Sie sie nicht teilen.
    }`,
    examples: `{ $reason ->
      [new-files] Nicht geteilt: { $names }
     *[other] Es fehlen: { $names }
    }`,
    examplesAndMore: `{ $reason ->
      [new-files] Nicht geteilt: { $names } und { $count } weitere
     *[other] Es fehlen: { $names } und { $count } weitere
    }`,
    openTrash: 'Papierkorb öffnen',
    share: 'Mit dem Team teilen',
    keep: 'Nicht teilen',
    decide: 'Prüfen…',
    restore: 'Dateien wiederherstellen',
    resume: 'Mit diesem Ordner fortfahren',
    delete: 'Für alle löschen',
    failedBanner: '„{ $folder }“ konnte nicht mit { $dir } synchronisiert werden.',
    show: 'Details anzeigen',
  },
} satisfies Translation<typeof t>;
