import type { Translation } from '../i18n/translator.ts';
import type { t } from './access.ts';

export default {
  accessErrors: {
    needsEditor:
      'Dieses Gerät hat nur Lesezugriff. Wenden Sie sich zum Bearbeiten an einen Administrator ({ $names }).',
    needsAdmin: 'Das kann nur ein Administrator. Wenden Sie sich an { $names }.',
    phoneReadOnly: 'Dieses Handy hat nur Lesezugriff. Sie können das am verbundenen Computer ändern.',
    forbidden: 'Diesem Gerät fehlt die Berechtigung dafür: { $reason }',
    accessOff: 'In diesem Team haben alle vollen Zugriff. Aktivieren Sie zuerst die Berechtigungen.',
    accessStaysOn:
      'Berechtigungen lassen sich nicht deaktivieren. Um allen vollen Zugriff zu geben, machen Sie jedes Gerät zum Administrator.',
    wordCount: 'Ein Wiederherstellungsschlüssel hat 12 Wörter. Sie haben { $count } eingegeben.',
    wordUnknown: 'Wort { $position } ist ungültig. Prüfen Sie die Schreibweise.',
    unlockWordCount: 'Geben Sie genau 12 Entsperrwörter ein. Sie haben { $count } eingegeben.',
    unlockWordUnknown: 'Wort { $position } ist kein Entsperrwort. Prüfen Sie die Schreibweise.',
    notRecoveryWords:
      'Das sieht nach den Entsperrwörtern eines Computers aus. Geben Sie den Wiederherstellungsschlüssel des Teams ein oder prüfen Sie die Eingabe auf Tippfehler.',
    notUnlockWords:
      'Das sieht nach dem Wiederherstellungsschlüssel eines Teams aus. Geben Sie die Entsperrwörter dieses Computers ein oder prüfen Sie die Eingabe auf Tippfehler.',
    wordsMistyped: 'Ein Wort oder die Reihenfolge stimmt nicht. Vergleichen Sie mit Ihren gesicherten Wörtern.',
    wordsRefused:
      'Dieser Wiederherstellungsschlüssel ist ungültig. Er ist eventuell falsch geschrieben, widerrufen oder gehört zu einem anderen Team.',
  },
} satisfies Translation<typeof t>;
