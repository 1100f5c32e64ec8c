import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  undo: {
    undo: 'Rückgängig',
    undone: 'Rückgängig gemacht: { $label }',
    nothingToUndo: 'Es gibt nichts rückgängig zu machen.',
    redo: 'Wiederholen',
    redone: 'Wiederholt: { $label }',
    nothingToRedo: 'Es gibt nichts zu wiederholen.',
    redoFailed: 'Das ließ sich nicht wiederholen: { $reason }',
    undoFailed: 'Das ließ sich nicht rückgängig machen: { $reason }',
    tryAgain: 'Erneut versuchen',
    undoStep: 'Rückgängig: { $label }',
    lastChange: 'Ihre letzte Änderung',
    jobName: `{ $kind ->
      [move] Verschieben
      [rename] Umbenennen
      [deletion] Löschen
      [undeletion] Wiederherstellen aus dem Papierkorb
      [import] Import
      [sheet-import] Import einer Tabellendatei
      [table-change] Änderung vieler Einträge
      [choice-rename] Umbenennen von Auswahlwerten
      [keep-both] Beide behalten
      [restore] Rückkehr zu einem früheren Zeitpunkt
      [backup-restore] Wiederherstellen einer Sicherung
      [duplicate] Duplizieren
      [copy] Kopie in ein anderes Team
     *[export] Export
    }`,
    jobTitle: `{ $others ->
      [0] { $job } · { $name }
     *[other] { $job } · { $name } und { $others } weitere
    }`,
    partlyUndone: 'Teilweise rückgängig gemacht: { $label }.',
    kept: 'Wegen späterer Arbeit behalten: { $count }.',
    failed: 'Fehler: { $count }.',
    changedSince: `{ $others ->
      [0] Nicht rückgängig gemacht: { $title } wurde inzwischen geändert.
     *[other] Nicht rückgängig gemacht: { $title } und { $others } weitere wurden inzwischen geändert.
    }`,
    final: 'Das lässt sich nicht rückgängig machen: { $label }. Ein weiteres Rückgängig gilt dem Schritt davor.',
    finalChange: `{ $kind ->
      [access] Änderung der Rechte
      [attachment] Anhang an eine geschlossene Notiz
      [format] Änderung von Dateityp oder Kodierung
      [members] Änderung der Geräte im Team
      [trash] Leeren des Papierkorbs
      [version] Wahl zwischen Versionen
     *[settings] Änderung von Einstellungen
    }`,
    edited: '{ $title } bearbeitet',
    choiceAdded: 'Auswahl { $choice } hinzugefügt',
    created: '{ $title } angelegt',
    merged: '{ $title } zusammengeführt',
    uploaded: `{ $others ->
      [0] { $title } hinzugefügt
     *[other] { $title } und { $others } weitere hinzugefügt
    }`,
    cellChange: '{ $column } von { $record }',
    inTable: '{ $label } ({ $folder })',
    tableChange: 'Änderung in { $folder }',
  },
} satisfies Translation<typeof t>;
