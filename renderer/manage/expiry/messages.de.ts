import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  expiry: {
    heading: 'Automatisches Löschen',
    noRule: 'In diesem Ordner wird nichts automatisch gelöscht.',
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
    [lww] Angehalten, weil in diesem Ordner die letzte Änderung gewinnt.
    [imported] Angehalten, weil diese Regel aus der Sicherung eines anderen Teams stammt. Ein Administrator kann sie erneut anwenden.
   *[clocks] Auf diesem Gerät angehalten, weil seine Uhr falsch gehen könnte.
  }`,
    never: 'Nie',
    whenUnchanged: 'Wenn unverändert seit',
    afterDate: 'Nach dem Datum in „{ $column }“',
    days: 'Tagen',
    apply: 'Regel anwenden',
    confirmTitle: 'Automatisch löschen, für das ganze Team?',
    confirm: 'Automatisch löschen',
    dueNow: `{ $count ->
    [0] Jetzt kommt nichts in den Papierkorb.
    [one] Ein Eintrag kommt jetzt in den Papierkorb.
   *[other] { $count } Einträge kommen jetzt in den Papierkorb.
  }`,
    waiting: `{ $count ->
    [one] Ein Eintrag ist schon älter. Seine Frist zählt ab dem Tag, an dem der Ordner eine solche Regel erhalten hat.
   *[other] { $count } Einträge sind schon älter. Ihre Frist zählt ab dem Tag, an dem der Ordner eine solche Regel erhalten hat.
  }`,
    erased:
      'Dieser Ordner bewahrt keine früheren Versionen auf. Aus dem Papierkorb lässt sich daher nichts zurückholen.',
    pictures: 'Bilder und Anhänge werden nach ihrem eigenen Alter gelöscht, auch wenn eine Notiz sie noch zeigt.',
    incomplete: 'Nicht alle Einträge konnten geprüft werden; es können mehr sein.',
  },
} satisfies Translation<typeof t>;
