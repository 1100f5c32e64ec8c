import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  expiryRule: {
    noRule: 'Automatisches Löschen ist deaktiviert.',
    byDate:
      'Zeilen werden nach dem Datum in „{ $column }“ in den Papierkorb verschoben. Wiederhergestellte Zeilen bleiben erhalten.',
    byDays: `{ $count ->
    [one] Elemente in diesem Ordner kommen nach einem Tag ohne Änderung in den Papierkorb.
   *[other] Elemente in diesem Ordner kommen nach { $count } Tagen ohne Änderung in den Papierkorb.
  }`,
    bySeconds: `{ $count ->
    [one] Elemente in diesem Ordner kommen nach einer Sekunde ohne Änderung in den Papierkorb.
   *[other] Elemente in diesem Ordner kommen nach { $count } Sekunden ohne Änderung in den Papierkorb.
  }`,
    withConflicts: 'Elemente mit Konflikten werden gelöscht, sobald alle ihre Versionen abgelaufen sind.',
    paused: `{ $reason ->
    [alone] Auf diesem Gerät angehalten, bis ein anderes Gerät online ist und die Uhrzeit bestätigt.
    [column] Angehalten, weil diese Spalte gelöscht wurde oder keine Datumsspalte mehr ist. Ein Administrator kann die Regel in den Einstellungen des Ordners ändern.
    [lww] Angehalten, weil dieser Ordner bei Konflikten nur die letzte Änderung behält.
    [imported] Angehalten, weil diese Regel aus der Sicherung eines anderen Teams stammt. Ein Administrator kann sie erneut anwenden.
   *[clocks] Auf diesem Gerät angehalten, weil seine Uhr falsch gehen könnte.
  }`,
    oldRowsGo: 'Neue Zeilen mit vergangenem Datum werden sofort in den Papierkorb verschoben.',
    leavesDisk: 'Die Dateien werden dann auch aus dem Ordner auf diesem Computer entfernt.',
    isLabel: 'Diese Regel findet ihre Datumsspalte nicht. Wählen Sie die Spalte in den Ordnereinstellungen erneut aus.',
    noField: 'Diese Regel findet kein Datum, weil keine der geprüften Zeilen eine solche Spalte hat.',
    milliseconds:
      'Einige Zeilen werden nicht gelöscht, weil diese ältere Regel Zeiten in Millisekunden ignoriert. Deaktivieren Sie die Regel und aktivieren Sie sie erneut, um die Zeilen einzubeziehen.',
    noTime: 'Einige Zeilen werden nicht gelöscht, weil sie kein gültiges Datum enthalten.',
  },
} satisfies Translation<typeof t>;
