import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  expiryRule: {
    noRule: 'Hier wird nichts automatisch gelöscht.',
    byDate:
      'Eine Zeile kommt in den Papierkorb, wenn das Datum in „{ $column }“ vorbei ist. Wenn Sie sie zurückholen, bleibt sie.',
    byDays: `{ $count ->
    [one] Alles in diesem Ordner kommt nach einem Tag ohne Änderung in den Papierkorb.
   *[other] Alles in diesem Ordner kommt nach { $count } Tagen ohne Änderung in den Papierkorb.
  }`,
    bySeconds: `{ $count ->
    [one] Alles in diesem Ordner kommt nach einer Sekunde ohne Änderung in den Papierkorb.
   *[other] Alles in diesem Ordner kommt nach { $count } Sekunden ohne Änderung in den Papierkorb.
  }`,
    paused: `{ $reason ->
    [alone] Auf diesem Gerät angehalten, bis ein anderes Gerät online ist und die Uhrzeit bestätigt.
    [column] Angehalten, weil diese Spalte gelöscht wurde oder keine Datumsspalte mehr ist. Ein Administrator kann die Regel in den Einstellungen des Ordners ändern.
    [lww] Angehalten, weil in diesem Ordner die letzte Änderung gewinnt.
    [imported] Angehalten, weil diese Regel aus der Sicherung eines anderen Teams stammt. Ein Administrator kann sie erneut anwenden.
   *[clocks] Auf diesem Gerät angehalten, weil seine Uhr falsch gehen könnte.
  }`,
    oldRowsGo: 'Zeilen, die mit einem alten Datum ankommen, kommen sofort in den Papierkorb.',
    leavesDisk: 'Die Dateien werden dann auch aus dem Ordner auf diesem Computer entfernt.',
    isLabel:
      'Diese Regel findet kein Datum, weil sie die Spalte mit ihrer Überschrift nennt. Wählen Sie die Spalte in den Einstellungen des Ordners.',
    noField: 'Diese Regel findet kein Datum, weil keine der geprüften Zeilen eine solche Spalte hat.',
    milliseconds: 'Manche Zeilen geben ihre Zeit in Millisekunden statt Sekunden an. Sie werden nie gelöscht.',
    noTime: 'In manchen Zeilen steht dort etwas anderes als ein Datum. Sie werden nie gelöscht.',
  },
} satisfies Translation<typeof t>;
