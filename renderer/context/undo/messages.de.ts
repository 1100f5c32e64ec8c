import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  undo: {
    undo: 'Rückgängig',
    undone: 'Rückgängig gemacht: { $label }',
    nothingToUndo: 'Nichts rückgängig zu machen',
    redo: 'Wiederholen',
    redone: 'Wiederholt: { $label }',
    nothingToRedo: 'Nichts zu wiederholen',
    redoFailed: 'Wiederholen fehlgeschlagen. { $reason }',
    undoFailed: 'Rückgängigmachen fehlgeschlagen. { $reason }',
    tryAgain: 'Erneut versuchen',
    undoStep: 'Rückgängig: { $label }',
    lastChange: 'Ihre letzte Änderung',
    jobName: `{ $kind ->
      [move] Verschieben
      [rename] Umbenennen
      [deletion] Löschen
      [undeletion] Aus dem Papierkorb wiederherstellen
      [import] Import
      [sheet-import] Tabellenimport
      [table-change] Mehrere Zeilen bearbeiten
      [choice-rename] Optionen umbenennen
      [keep-both] Beide behalten
      [restore] Früheren Stand wiederherstellen
      [backup-restore] Sicherung wiederherstellen
      [duplicate] Duplizieren
      [copy] In anderes Team kopieren
     *[export] Export
    }`,
    jobTitle: `{ $others ->
      [0] { $job } · { $name }
     *[other] { $job } · { $name } und { $others } weitere
    }`,
    partlyUndone: 'Teilweise rückgängig gemacht: { $label }.',
    kept: '{ $count } wegen späterer Änderungen übersprungen.',
    failed: '{ $count } fehlgeschlagen.',
    changedSince: `{ $others ->
      [0] Rückgängigmachen ist nicht möglich, weil { $title } inzwischen geändert wurde.
     *[other] Rückgängigmachen ist nicht möglich, weil { $title } und { $others } weitere inzwischen geändert wurden.
    }`,
    final: '„{ $label }“ lässt sich nicht rückgängig machen. Wählen Sie erneut „Rückgängig“ für die Änderung davor.',
    finalChange: `{ $kind ->
      [access] Berechtigungen ändern
      [attachment] Datei an geschlossene Notiz anhängen
      [format] Dateityp oder Kodierung ändern
      [members] Geräte des Teams ändern
      [trash] Papierkorb leeren
      [version] Version wählen
     *[settings] Einstellungen ändern
    }`,
    edited: '{ $title } bearbeitet',
    choiceAdded: 'Option { $choice } hinzugefügt',
    created: '{ $title } erstellt',
    merged: '{ $title } zusammengeführt',
    uploading: `{ $others ->
      [0] Upload von { $title }
     *[other] Upload von { $title } und { $others } weiteren
    }`,
    uploaded: `{ $others ->
      [0] { $title } hinzugefügt
     *[other] { $title } und { $others } weitere hinzugefügt
    }`,
    cellChange: '{ $column } von { $record }',
    inTable: '{ $label } ({ $folder })',
    tableChange: '{ $folder } bearbeitet',
  },
} satisfies Translation<typeof t>;
