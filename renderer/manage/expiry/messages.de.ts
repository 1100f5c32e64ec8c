import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  expiry: {
    heading: 'Automatisches Löschen',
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
    pictures: 'Bilder und Anhänge bleiben, solange eine Notiz oder Zeile auf sie verweist.',
    mirrors: 'Hält jemand diesen Ordner auf seiner Festplatte, werden die Dateien auch dort entfernt.',
    incomplete: 'Nicht alle Einträge konnten geprüft werden; es können mehr sein.',
  },
} satisfies Translation<typeof t>;
