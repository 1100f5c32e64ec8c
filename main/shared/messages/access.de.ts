import type { Translation } from '../i18n/translator.ts';
import type { t } from './access.ts';

export default {
  accessErrors: {
    needsEditor: 'Dieses Gerät darf nur lesen. Ein Administrator kann das ändern: { $names }.',
    needsAdmin: 'Das kann nur ein Administrator: { $names }.',
    phoneReadOnly: 'Dieses Handy darf nur lesen. Das lässt sich am Computer ändern.',
    forbidden: 'Dieses Gerät darf das nicht: { $reason }',
    accessOff: 'In diesem Team dürfen alle alles. Schalten Sie zuerst die Rechte ein.',
    accessStaysOn:
      'Die Rechte lassen sich nicht ausschalten. Damit alle alles dürfen, machen Sie jedes Gerät zum Administrator.',
    wordCount: 'Es sind 12 Notfallwörter, und Sie haben { $count } eingegeben.',
    wordUnknown: 'Wort { $position } ist kein Notfallwort. Prüfen Sie die Schreibweise.',
    unlockWordCount: 'Es sind 12 Entsperrwörter, und Sie haben { $count } eingegeben.',
    unlockWordUnknown: 'Wort { $position } ist kein Entsperrwort. Prüfen Sie die Schreibweise.',
    notRecoveryWords:
      'Das sieht nach den Entsperrwörtern eines Computers aus. Geben Sie die Notfallwörter des Teams ein. Falls Sie das getan haben, stimmt ein Wort nicht.',
    notUnlockWords:
      'Das sieht nach den Notfallwörtern eines Teams aus. Geben Sie die Entsperrwörter dieses Computers ein. Falls Sie das getan haben, stimmt ein Wort nicht.',
    wordsMistyped: 'Ein Wort oder die Reihenfolge stimmt nicht. Vergleichen Sie mit dem Blatt.',
    wordsRefused:
      'Diese Wörter gelten hier nicht. Sie wurden widerrufen, gehören zu einem anderen Team oder sind vertippt.',
  },
} satisfies Translation<typeof t>;
