import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  expiry: {
    heading: 'Automatisches Löschen',
    never: 'Nie',
    whenUnchanged: 'Wenn unverändert seit',
    afterDate: 'Nach dem Datum in „{ $column }“',
    days: 'Tagen',
    includeConflicts: 'Elemente mit Konflikten einbeziehen',
    apply: 'Regel anwenden',
    confirmTitle: 'Automatisches Löschen für das ganze Team aktivieren?',
    confirm: 'Aktivieren',
    dueNow: `{ $count ->
    [0] Derzeit wird nichts in den Papierkorb verschoben.
    [one] 1 Element wird jetzt in den Papierkorb verschoben.
   *[other] { $count } Elemente werden jetzt in den Papierkorb verschoben.
  }`,
    waiting: `{ $count ->
    [one] 1 Element ist schon älter. Seine Frist zählt ab dem Tag, an dem das automatische Löschen für diesen Ordner aktiviert wurde.
   *[other] { $count } Elemente sind schon älter. Ihre Frist zählt ab dem Tag, an dem das automatische Löschen für diesen Ordner aktiviert wurde.
  }`,
    erased:
      'Der Versionsverlauf ist für diesen Ordner deaktiviert. Elemente lassen sich daher nicht aus dem Papierkorb wiederherstellen.',
    pictures: 'Bilder und Anhänge bleiben, solange eine Notiz oder Zeile auf sie verweist.',
    mirrors: 'Die Dateien werden auch aus allen Spiegelordnern dieses Ordners entfernt.',
    incomplete: 'Einige Elemente konnten nicht geprüft werden. Es können mehr betroffen sein.',
  },
} satisfies Translation<typeof t>;
