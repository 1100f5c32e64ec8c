import type { Translation } from '../i18n/translator.ts';
import type { t } from './queries.ts';

export default {
  queries: {
    unknownView: 'view: Es gibt keine Ansicht „{ $name }“.',
    ambiguousView: 'view: Mehrere Ansichten heißen „{ $name }“. Verwenden Sie eine ihrer IDs: { $ids }',
    filterSuspended:
      'view: „{ $view }“ filtert nach der Spalte „{ $name }“, die gelöscht wurde oder jetzt einen anderen Typ hat.',
    unknownColumn: '{ $parameter }: Es gibt keine Spalte „{ $name }“.',
    tooManyColumns: '{ $parameter }: Höchstens { $max } Spalten sind erlaubt.',
    badFormula: 'where: { $reason } Siehe Zeichen { $at } von { $formula }',
    badCursor: 'after: Dieser Cursor ist für diese Sortierung ungültig.',
    tooManySteps:
      'Die Formeln dieser Abfrage brauchen mehr als { $max } Schritte. Vereinfachen Sie sie, oder fragen Sie weniger Spalten ab.',
    needsOtherBucket: 'Der Filter oder die Sortierung verwendet einen Bucket, den dieses Token nicht lesen darf.',

    unreadable: 'Einige Einträge konnten nicht gelesen werden, etwa „{ $key }“ in { $bucket }.',
    tooLarge: 'JSON-Werte über 1 MiB wurden übersprungen, etwa „{ $key }“ in { $bucket }.',
    rounded:
      'Die Zahl { $number } in „{ $key }“ wurde gerundet. Lassen Sie das Feld weg, oder speichern Sie sie als Text.',
    maybeStale: 'Geräte, die offline sind, haben möglicherweise neuere Änderungen.',
    formulaError: 'Eine Formel hat für einige Einträge kein Ergebnis, etwa für „{ $key }“: { $reason }',
    readsKeys:
      'where: Außer bei = und <> wird der Schlüssel einer Zeile ausgewertet. Verwenden Sie für den Titel die Titelspalte oder eine Formelspalte.',
    looseSearch: 'Die Suche der Ansicht hat keine genauen Treffer, daher wurden ähnliche Wörter berücksichtigt.',
    emptyRange:
      'view: Der Bereich für „{ $name }“ endet vor seinem Anfang, daher gibt es keine Treffer. Tauschen Sie Anfang und Ende.',
    noPerson: 'Die Ansicht filtert nach „Ich“, aber auf diesem Gerät ist kein Benutzername festgelegt.',
    cellsLeftOut:
      'Einige Zellen wurden übersprungen, da sie einen Bucket verwenden, den dieses Token nicht lesen darf.',
  },
} satisfies Translation<typeof t>;
