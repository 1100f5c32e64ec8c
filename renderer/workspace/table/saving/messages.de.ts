import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  tableSaving: {
    cellsChanged: `{ $count ->
      [one] 1 Zelle geändert.
     *[other] { $count } Zellen geändert.
    }`,
    cellsSkipped: `{ $count ->
      [one] { $count } Zelle übersprungen (im Konflikt, berechnet, nur in der geöffneten Zeile bearbeitbar oder von anderen geändert).
     *[other] { $count } Zellen übersprungen (im Konflikt, berechnet, nur in der geöffneten Zeile bearbeitbar oder von anderen geändert).
    }`,
    cellsChangedByOthers: `{ $count ->
      [one] { $count } von anderen geänderte Zelle übersprungen: { $records }.
     *[other] { $count } von anderen geänderte Zellen übersprungen: { $records }.
    }`,
    recordsAndMore: `{ $count ->
      [one] { $records } und eine weitere
     *[other] { $records } und { $count } weitere
    }`,
    cellsUndone: `{ $count ->
      [one] { $count } Zelle zurückgesetzt.
     *[other] { $count } Zellen zurückgesetzt.
    }`,
    cellsRedone: `{ $count ->
      [one] Änderung in { $count } Zelle wiederholt.
     *[other] Änderung in { $count } Zellen wiederholt.
    }`,
    cellsNotReverted: `{ $count ->
      [one] { $count } Zelle übersprungen (inzwischen geändert oder nicht verfügbar).
     *[other] { $count } Zellen übersprungen (inzwischen geändert oder nicht verfügbar).
    }`,
    recordsChanged: `{ $count ->
      [one] 1 Zeile geändert.
     *[other] { $count } Zeilen geändert.
    }`,
    recordsCreated: `{ $count ->
      [one] 1 Zeile hinzugefügt.
     *[other] { $count } Zeilen hinzugefügt.
    }`,
    recordsDeleted: `{ $count ->
      [one] 1 Zeile gelöscht.
     *[other] { $count } Zeilen gelöscht.
    }`,
    recordsUndone: `{ $count ->
      [one] 1 Zeile zurückgesetzt.
     *[other] { $count } Zeilen zurückgesetzt.
    }`,
    recordsKept: `{ $count ->
      [one] Spätere Änderungen in { $count } Zeile bleiben erhalten.
     *[other] Spätere Änderungen in { $count } Zeilen bleiben erhalten.
    }`,
    recordsFailed: `{ $count ->
      [one] { $record } wurde übersprungen. { $reason }
     *[other] { $count } Zeilen wurden übersprungen, darunter { $record }. { $reason }
    }`,
    cellChangedSince: 'Die Zelle wurde übersprungen, da sie inzwischen geändert wurde.',
    draftsSaved: `{ $count ->
      [one] { $count } Änderung aus der letzten Sitzung wiederhergestellt und gespeichert.
     *[other] { $count } Änderungen aus der letzten Sitzung wiederhergestellt und gespeichert.
    }`,
    inputNotRestored: 'Ihre frühere Eingabe „{ $typed }“ für { $column } in { $record } wurde nicht gespeichert.',
    mayOnlyRead: 'Dieses Gerät hat jetzt nur noch Lesezugriff.',
    unsavedInFolder: `{ $count ->
      [one] { $count } Änderung in { $folder } ist noch nicht gespeichert. { $reason }
     *[other] { $count } Änderungen in { $folder } sind noch nicht gespeichert. { $reason }
    }`,
    nameTaken: '„{ $record }“ gibt es bereits.',
    notARecord: '{ $record } kann nicht als Zeile angezeigt werden.',
    recordNotRemoved: '{ $record } konnte nicht entfernt werden. { $reason }',
    reasonChangedSince: 'Die Zeile wurde inzwischen geändert.',
  },
} satisfies Translation<typeof t>;
