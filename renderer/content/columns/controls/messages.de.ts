import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  columnControls: {
    findChoice: 'Option suchen oder hinzufügen',
    findPerson: 'Person suchen',
    findRecord: 'Eintrag in { $folder } suchen',
    addChoice: '„{ $text }“ als Option hinzufügen',
    useName: 'Den Namen „{ $text }“ verwenden',
    me: 'ich',
    clear: 'Leeren',
    done: 'Fertig',
    noChoices: 'Tippen fügt die erste Option hinzu.',
    noPeople: 'Im Team hat noch niemand einen Namen angegeben. Ein Name lässt sich eintippen.',
    noRecords: 'Tippen Sie einen Titel, um die erste Zeile anzulegen.',
    createRow: '„{ $text }“ anlegen',
    howToCreate: 'Keine Zeile passt. Zum Anlegen oben klicken oder ↓ und Enter drücken.',
    severalRows: '„{ $text }“ wurde nicht verknüpft: Mehrere Zeilen passen. Wählen Sie eine in der Liste.',
    noSuchRow:
      '„{ $text }“ wurde nicht verknüpft: In { $folder } fehlt diese Zeile. Wählen Sie in der Liste „anlegen“, um sie hinzuzufügen.',
    rowCreated: '„{ $text }“ in { $folder } angelegt',
    noFolder: 'Diese Spalte hat keinen verknüpften Ordner. Er lässt sich im Spaltenkopf wählen.',
    moreRecords: 'Ein Teil des Titels findet weitere.',
    searching: 'Suche läuft …',
    chooseDay: 'Tag im Kalender wählen',
    chooseFile: 'Datei wählen …',
    dropFile: 'Oder eine Datei hier ablegen oder einfügen.',
    oneFile: 'In dieses Feld passt eine Datei, dies sind { $count }.',
    attaching: '{ $name } wird hinzugefügt …',
  },
} satisfies Translation<typeof t>;
