import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  passages: {
    original: 'Original',
    addNothing: 'Nichts hinzufügen',
    removed: 'Entfernt',
    blank: 'Kein Text',
    keepBoth: `{ $count ->
      [2] Beide behalten
     *[other] Alle behalten
    }`,
    cause: `{ $kind ->
      [parent] Eine Version ändert „{ $line }“, eine andere den Text darunter.
      [number] Mehrere Versionen ändern „{ $line }“ auf dieselbe Weise. Bitte die Zahlen prüfen.
      [name] Mehrere Versionen definieren „{ $line }“. Bitte eine auswählen oder die anderen umbenennen.
      [json] Diese Änderungen lassen sich nicht kombinieren: Das Ergebnis wäre ungültiges JSON.
     *[line] Mehrere Änderungen betreffen „{ $line }“. Die Zeile könnte doppelt oder an falscher Stelle stehen.
    }`,
    partOfQuestion: 'Teil des Konflikts weiter oben',
    automatic: 'Automatisch zusammengeführt',
    review: 'Prüfen',
    unchangedLines: `{ $count ->
      [one] { $count } unveränderte Zeile anzeigen
     *[other] { $count } unveränderte Zeilen anzeigen
    }`,
    combine: 'Änderungen kombinieren',
    change: 'Änderung { $number } von { $count }',
    nothing: 'kein Text',
    newLine: 'Zeilenumbruch',
    space: 'Leerzeichen',
    changesLeft: `{ $count ->
      [one] { $count } offene Änderung
     *[other] { $count } offene Änderungen
    }`,
  },
} satisfies Translation<typeof t>;
