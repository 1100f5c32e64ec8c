import type { Translation } from '../i18n/translator.ts';
import type { t } from './queries.ts';

export default {
  queries: {
    unknownView: 'view: Es gibt keine Ansicht „{ $name }“.',
    ambiguousView: 'view: Mehrere Ansichten heißen „{ $name }“. Verwenden Sie eine ihrer Kennungen: { $ids }',
    filterSuspended: 'view: „{ $view }“ filtert nach der Spalte „{ $name }“, die fehlt oder jetzt eine andere Art hat.',
    unknownColumn: '{ $parameter }: Es gibt keine Spalte „{ $name }“.',
    tooManyColumns: '{ $parameter }: Höchstens { $max } Spalten sind erlaubt.',
    badFormula: 'where: { $reason } Siehe Zeichen { $at } von { $formula }',
    badCursor: 'after: Das ist nicht das Ende einer Seite in dieser Reihenfolge.',
    tooManySteps:
      'Die Formeln dieser Abfrage brauchen mehr als { $max } Schritte. Vereinfachen Sie sie, oder fragen Sie weniger Spalten ab.',
    needsOtherBucket: 'Der Filter oder die Sortierung braucht einen Ordner, den dieses Token nicht lesen darf.',

    unreadable: 'Einige Einträge lassen sich gerade nicht lesen, etwa „{ $key }“ in { $bucket }.',
    tooLarge: 'JSON-Werte über 1 MiB fehlen, etwa „{ $key }“ in { $bucket }.',
    maybeStale: 'Geräte, die offline sind, haben vielleicht neuere Änderungen.',
    formulaError: 'Eine Formel hat für einige Einträge kein Ergebnis, etwa für „{ $key }“: { $reason }',
    readsKeys:
      'where: Außer bei = und <> zählt der Schlüssel einer Zeile. Den Titel liefert die Titelspalte oder eine Formelspalte.',
    looseSearch: 'Kein Eintrag enthält die Suchwörter der Ansicht, daher zählen ähnliche Wörter.',
    emptyRange:
      'view: Der Bereich von „{ $name }“ endet vor seinem Anfang, daher passt kein Eintrag. Tauschen Sie die Grenzen.',
    noPerson: 'Die Ansicht filtert nach „mir“, aber dieses Gerät nennt keine Person.',
    cellsLeftOut: 'Zellen, die einen Ordner brauchen, den dieses Token nicht lesen darf, fehlen.',
  },
} satisfies Translation<typeof t>;
