import type { Translation } from '../i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  formula: {
    unexpected: '„{ $text }“ wird hier nicht erwartet.',
    valueMissing: 'Hier fehlt ein Wert.',
    quoteOpen: 'Dem Text fehlt das schließende Anführungszeichen.',
    bracketOpen: 'Dem Spaltennamen fehlt die schließende eckige Klammer.',
    parenthesisOpen: 'Die schließende Klammer fehlt.',
    decimalComma: 'Schreiben Sie Dezimalzahlen mit Punkt, wie in 1.5.',
    mixedSeparators:
      'Trennen Sie Argumente entweder mit Kommas oder mit Semikolons, und schreiben Sie Dezimalzahlen mit Punkt.',

    probablyMeant: 'Vorschlag: { $formula }',
    unquotedDate: 'Ohne Anführungszeichen ist { $text } eine Subtraktion und kein Datum.',
    quotedName: 'In Anführungszeichen ist „{ $name }“ ein Text und nicht die Spalte.',
    chainedComparison: 'Vergleiche lassen sich nicht verketten. Verbinden Sie sie mit AND.',
    comparedDate:
      '{ $name } ist ein Datum, aber { $text } wird nicht als Datum gelesen. Schreiben Sie es wie in "2027-12-31".',
    comparedNumber:
      '{ $name } ist eine Zahl, aber { $text } wird nicht als Zahl gelesen. Schreiben Sie sie wie in 1234.5.',
    comparedBoolean: '{ $name } ist TRUE oder FALSE, aber { $text } ist keins von beiden.',
    comparedChoice: 'In { $name } steht { $text } nicht zur Auswahl. Zur Auswahl stehen: { $choices }.',
    keyBeforeTitle:
      '„{ $text }“ ist der Schlüssel einer verknüpften Zeile, daher gelten andere Zeilen mit diesem Titel als ungleich. Vergleichen Sie den Titel, um sie einzuschließen, oder verwenden Sie KEY.',
    timeAfterDay:
      'Eine Uhrzeit mit Zeitzone ist auch am selben Tag größer als der Text "{ $text }". Verwenden Sie ein Datum, um Tage zu vergleichen.',
    ambiguousColumn:
      'Mehrere Spalten heißen „{ $name }“, und die erste wird verwendet. Schreiben Sie eine von diesen: { $names }.',

    unknownColumn: 'Es gibt keine Spalte „{ $name }“.',
    deletedColumn: 'Die Spalte „{ $name }“ wurde gelöscht.',
    notLink: '„{ $name }“ ist keine Verknüpfungsspalte.',
    keyNeedsLink: 'Das Argument von KEY muss eine Verknüpfungsspalte sein, etwa KEY(Lieferant).',
    deletedRecord: 'Die in „{ $name }“ verknüpfte Zeile wurde gelöscht.',
    unavailableRecord: 'Die in „{ $name }“ verknüpfte Zeile ist noch nicht verfügbar.',
    unknownFunction: 'Es gibt keine Funktion { $name }. Funktionen haben englische Namen, etwa IF und SUM.',
    argumentCount: 'Falsche Anzahl von Argumenten. Verwenden Sie { $signature }.',
    cycle: 'Zirkelbezug: { $path }.',
    linkCycle: '„{ $name }“ hat einen Zirkelbezug über verknüpfte Zeilen.',

    divisionByZero: 'Die Formel teilt durch null.',
    notNumber: '„{ $text }“ ist keine Zahl.',
    notDate: '„{ $text }“ ist kein Datum.',
    notBoolean: '„{ $text }“ ist weder TRUE noch FALSE.',
    notPlain: '„{ $name }“ enthält verschachtelte Daten, die eine Formel nicht verwenden kann.',
    notComparable: '„{ $left }“ lässt sich nicht mit „{ $right }“ vergleichen.',
    notFound: 'Der Text enthält „{ $text }“ nicht.',
    noCondition: 'Keine der Bedingungen trifft zu.',
    numberRange: 'Das Ergebnis ist zu groß oder keine reelle Zahl.',
    dateRange: 'Das Datum liegt außerhalb der Jahre 1 bis 9999.',
    argumentRange: '„{ $text }“ liegt außerhalb des gültigen Bereichs für dieses Argument.',

    unknownTable: 'Es gibt keine Tabelle „{ $name }“ mit einer Verknüpfungsspalte.',
    rollupColumn: 'Ergänzen Sie einen Punkt und eine Spalte der verknüpften Zeilen, wie in Lager[Lieferant].Preis.',
    rollupAlone:
      'Schließen Sie hier die Klammer. Um je verknüpfter Zeile zu rechnen, legen Sie in deren Tabelle eine Formelspalte an.',
    rowsLoading: 'Verknüpfte Zeilen werden geladen…',
    rowsIncomplete:
      'Einige verknüpfte Zeilen sind möglicherweise nicht verfügbar. Das Ergebnis erscheint, sobald sie geladen sind.',
    linkPending:
      'Die in „{ $name }“ verknüpfte Zeile wurde noch nicht mit diesem Gerät synchronisiert. Versuchen Sie es später erneut oder wählen Sie die Zeile neu aus.',
    inRow: 'Bei „{ $name }“: { $reason }',
    tooManyRows:
      'Eine Formel kann eine verknüpfte Tabelle mit höchstens { $rows } Zeilen und { $chars } Zeichen verwenden.',
    tooManyTableSteps:
      'Die Formeln dieser Tabelle teilen sich { $max } Schritte für verknüpfte Zeilen, und diese braucht mehr als ihren Anteil. Entfernen oder vereinfachen Sie einige.',

    tooLong: 'Eine Formel kann höchstens { $max } Zeichen haben.',
    tooDeep: 'Eine Formel kann höchstens { $max } Klammerebenen haben.',
    chainTooLong: 'Höchstens { $max } Formeln können in einer Kette voneinander abhängen.',
    tooManySteps: 'Die Formel braucht mehr als { $max } Schritte.',
    textTooLong: 'Eine Formel kann einen Text von höchstens { $max } Zeichen bilden.',
  },
} satisfies Translation<typeof t>;
