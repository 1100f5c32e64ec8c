import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  mirrorWindow: {
    heading: 'Ordner auf diesem Computer',
    title: '„{ $folder }“ abgleichen',
    introReader:
      'Ringleaf hält eine Kopie dieses Ordners als gewöhnliche Dateien auf diesem Computer aktuell. Was Sie in diesen Dateien ändern, erreicht das Team nicht.',
    intro:
      'Die Notizen und Dateien liegen dann auch in einem Ordner auf diesem Computer, wo jedes Programm sie nutzen kann. Änderungen gehen in beide Richtungen.',
    joinHint:
      'Dateien, die schon in diesem Ordner liegen, kommen für das ganze Team zu „{ $folder }“ hinzu. Ausnahmen tragen Sie vorher dort in eine Datei .ringleafignore ein.',
    diskFolder: 'Ordner auf diesem Computer',
    open: 'Abgleichen…',
    manage: 'Anzeigen oder beenden…',
    start: 'Abgleichen',
    shareTitle: 'Alle Dateien mit dem Team teilen?',
    shareAll: 'Alle Dateien teilen',
    stop: 'Beenden',
    stopHint: 'Wenn Sie den Abgleich beenden, bleibt alles im Team und in diesem Ordner.',
    stopped: '„{ $folder }“ wird nicht mehr abgeglichen.',
    cancel: 'Abbrechen',
    done: 'Fertig',
    syncing: 'Wird abgeglichen…',
    synced: 'Abgeglichen',
    partly: `{ $count ->
      [one] Abgeglichen, bis auf einen Eintrag
     *[other] Abgeglichen, bis auf { $count } Einträge
    }`,
    paused: 'Angehalten',
    failed: 'Nicht abgeglichen',
    files: `{ $count ->
      [one] Eine Datei
     *[other] { $count } Dateien
    }`,
    conflicts: `{ $count ->
      [one] Eine Datei hat „conflict“ im Namen. Löschen Sie die Version, die Sie nicht möchten, oder wählen Sie im Eingang.
     *[other] { $count } Dateien haben „conflict“ im Namen. Löschen Sie die Versionen, die Sie nicht möchten, oder wählen Sie im Eingang.
    }`,
    problems: 'Nicht abgeglichen',
    more: 'und { $count } weitere',
    folderMissing: 'Der Ordner { $dir } fehlt oder wurde ersetzt.',
    folderMissingHint:
      '„{ $folder }“ ist unverändert. Liegt der Ordner auf einem Laufwerk, schließen Sie es an. Dann geht es von selbst weiter.',
    manyDeleted: `{ $count ->
      [one] Eine weitere Datei fehlt in { $dir }.
     *[other] { $count } Dateien fehlen in { $dir }.
    }`,
    manyDeletedHint: '„{ $folder }“ wird erst wieder abgeglichen, wenn Sie entschieden haben.',
    examples: 'Es fehlen: { $names }',
    examplesAndMore: 'Es fehlen: { $names } und { $count } weitere',
    decide: 'Entscheiden…',
    restore: 'Dateien zurückholen',
    resume: 'Mit diesem Ordner fortfahren',
    delete: 'Auch im Team löschen',
    failedBanner: '„{ $folder }“ ist nicht mit { $dir } abgeglichen.',
    show: 'Anzeigen',
  },
} satisfies Translation<typeof t>;
