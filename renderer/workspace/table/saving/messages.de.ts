import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  tableSaving: {
    cellsChanged: `{ $count ->
      [one] 1 Zelle geändert.
     *[other] { $count } Zellen geändert.
    }`,
    cellsSkipped: `{ $count ->
      [one] 1 Zelle bleibt unverändert: erst zusammenzuführen, berechnet, nur im Eintrag bearbeitbar oder von anderen geändert.
     *[other] { $count } Zellen bleiben unverändert: erst zusammenzuführen, berechnet, nur im Eintrag bearbeitbar oder von anderen geändert.
    }`,
    cellsChangedByOthers: `{ $count ->
      [one] 1 Zelle bleibt, da andere sie inzwischen geändert haben: { $records }.
     *[other] { $count } Zellen bleiben, da andere sie inzwischen geändert haben: { $records }.
    }`,
    recordsAndMore: `{ $count ->
      [one] { $records } und ein weiterer
     *[other] { $records } und { $count } weitere
    }`,
    cellsUndone: `{ $count ->
      [one] 1 Zelle zurückgenommen.
     *[other] { $count } Zellen zurückgenommen.
    }`,
    cellsRedone: `{ $count ->
      [one] 1 Zelle erneut geändert.
     *[other] { $count } Zellen erneut geändert.
    }`,
    cellsNotReverted: `{ $count ->
      [one] Bei 1 Zelle ging das nicht: inzwischen geändert oder nicht erreichbar.
     *[other] Bei { $count } Zellen ging das nicht: inzwischen geändert oder nicht erreichbar.
    }`,
    recordsChanged: `{ $count ->
      [one] 1 Eintrag geändert.
     *[other] { $count } Einträge geändert.
    }`,
    recordsCreated: `{ $count ->
      [one] 1 Eintrag hinzugefügt.
     *[other] { $count } Einträge hinzugefügt.
    }`,
    recordsDeleted: `{ $count ->
      [one] 1 Eintrag gelöscht.
     *[other] { $count } Einträge gelöscht.
    }`,
    recordsUndone: `{ $count ->
      [one] 1 Eintrag zurückgesetzt.
     *[other] { $count } Einträge zurückgesetzt.
    }`,
    recordsKept: `{ $count ->
      [one] 1 Eintrag behält, was seitdem geändert wurde.
     *[other] { $count } Einträge behalten, was seitdem geändert wurde.
    }`,
    recordsFailed: `{ $count ->
      [one] { $record } wurde übersprungen: { $reason }
     *[other] { $count } Einträge wurden übersprungen, etwa { $record }: { $reason }
    }`,
    cellChangedSince: 'Die Zelle wurde inzwischen geändert und bleibt deshalb so.',
    nothingToUndo: 'Es gibt nichts rückgängig zu machen.',
    nothingToRedo: 'Es gibt nichts zu wiederholen.',
    draftsSaved: `{ $count ->
      [one] Eine zuletzt nicht gespeicherte Änderung ist jetzt gespeichert.
     *[other] { $count } zuletzt nicht gespeicherte Änderungen sind jetzt gespeichert.
    }`,
    inputNotRestored: '„{ $typed }“ wurde zuletzt für { $column } in { $record } eingegeben und ist nicht gespeichert.',
    mayOnlyRead: 'Dieses Gerät darf jetzt nur noch lesen.',
    unsavedInFolder: `{ $count ->
      [one] Noch nicht gespeichert in { $folder }: 1 Änderung. { $reason }
     *[other] Noch nicht gespeichert in { $folder }: { $count } Änderungen. { $reason }
    }`,
    nameTaken: '„{ $record }“ gibt es bereits.',
    notARecord: '{ $record } wird nicht als Eintrag angezeigt.',
    recordNotRemoved: '{ $record } bleibt: { $reason }',
    reasonChangedSince: 'Der Eintrag wurde inzwischen geändert.',
  },
} satisfies Translation<typeof t>;
