import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  columnControls: {
    findChoice: 'Option suchen oder hinzufügen',
    findPerson: 'Person suchen',
    findRecord: '{ $folder } durchsuchen',
    addChoice: '„{ $text }“ hinzufügen',
    useName: '„{ $text }“ verwenden',
    me: 'ich',
    clear: 'Leeren',
    done: 'Fertig',
    noChoices: 'Geben Sie die erste Option ein.',
    noPeople: 'Noch keine Namen. Geben Sie einen Namen ein.',
    noRecords: 'Geben Sie einen Titel ein, um die erste Zeile zu erstellen.',
    createRow: '„{ $text }“ erstellen',
    noMatch: 'Keine passende Zeile.',
    editLink: 'Verknüpfung bearbeiten',
    fieldClosed: 'Öffnen Sie die Zeile, um die Verknüpfung zu bearbeiten.',
    severalRows: '„{ $text }“ konnte nicht verknüpft werden, weil mehrere Zeilen passen.',
    matchUncertain: '„{ $text }“ konnte nicht verknüpft werden, weil einige Geräte nicht geantwortet haben.',
    rowCreated: '„{ $text }“ in { $folder } erstellt',
    noFolder: 'Diese Spalte ist mit keiner Tabelle verknüpft. Wählen Sie eine im Spaltenkopf.',
    rowsPartial: 'Möglicherweise fehlen Zeilen, weil einige Geräte nicht geantwortet haben.',
    moreRecords: 'Geben Sie einen Titel ein, um weitere Zeilen zu finden.',
    searching: 'Suche läuft…',
    chooseDay: 'Datum auswählen',
    chooseFile: 'Datei auswählen…',
    dropFile: 'Oder eine Datei hier ablegen oder einfügen.',
    replaceFile: 'Datei ersetzen…',
    addFiles: 'Dateien hinzufügen…',
    dropFiles: 'Oder Dateien hier ablegen oder einfügen.',
    removeFile: '{ $name } entfernen',
    oneFile:
      'Diese Spalte enthält eine Datei pro Zeile. Um { $count } hinzuzufügen, bearbeiten Sie die Spalte und erlauben Sie mehrere Dateien.',
    attaching: '{ $name } wird hinzugefügt…',
  },
} satisfies Translation<typeof t>;
