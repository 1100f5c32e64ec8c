import type { Translation } from '../i18n/translator.ts';
import type { t } from './closing.ts';

export default {
  closing: {
    readOnly: 'Nur lesen',
    noTeam: 'In keinem Team',
    noTeamDetail: 'Dieses Gerät ist in keinem Team und übergibt deshalb nichts.',
    alone: 'Nur auf diesem Gerät',
    aloneDetail: 'Noch ist niemand sonst im Team, deshalb hat kein anderes Gerät eine Kopie.',
    onlyReadersDetail: 'Die anderen Geräte dürfen nur lesen, daher zählen ihre Kopien nicht.',
    readerDetail: 'Dieses Gerät liest nur, daher muss es nichts übergeben.',
    keptDetail: `{ $count ->
      [one] Eine frühere Änderung liegt nur auf diesem Gerät.
     *[other] { $digits } frühere Änderungen liegen nur auf diesem Gerät.
    }`,
    handingOver: 'Übergabe läuft…',
    handingOverDetail:
      'Dieses Gerät darf jetzt nur lesen und übergibt die Änderungen der anderen noch an die übrigen Geräte.',
    localOnly: `{ $amount ->
      [atLeast] Mindestens { $digits } nur hier
     *[other] { $digits } nur hier
    }`,
    localOnlyDetail: `{ $amount ->
      [one] Ein hier geänderter Eintrag ist noch auf keinem anderen Gerät.
      [atLeast] Mindestens { $digits } hier geänderte Einträge sind noch auf keinem anderen Gerät.
     *[other] { $digits } hier geänderte Einträge sind noch auf keinem anderen Gerät.
    }`,
    keepOn: 'Lassen Sie dieses Gerät so lange eingeschaltet.',
    copying: 'Kopiert { $digits }…',
    copyingDetail: `{ $count ->
      [one] Eine Änderung ist auf dem Weg zu anderen Geräten.
     *[other] { $digits } Änderungen sind auf dem Weg zu anderen Geräten.
    } Das dauert einen Moment.`,
    storing: 'Datei wird gespeichert …',
    storingDetail: 'Eine Datei, die in einem anderen Programm gespeichert wurde, wird übernommen.',
    converting: `{ $to ->
      [encrypted] Wird verschlüsselt …
     *[plain] Wird entschlüsselt …
    }`,
    convertingDetail:
      'Wenn Sie jetzt ausschalten, bleiben alle gespeicherten Daten erhalten. Die Verschlüsselung müssen Sie dann vielleicht noch einmal umstellen.',
    unstored: 'Datei nicht gespeichert',
    unstoredDetail: `{ $count ->
      [one] Dem Team fehlt der letzte Stand einer Datei.
     *[other] Dem Team fehlt der letzte Stand von { $count } Dateien.
    } Die Änderungen bleiben auf diesem Gerät.`,
    unstoredFile: '{ $path }: { $reason }',
    copied: 'Auch auf anderem Gerät',
    waiting: 'Wartet auf andere Geräte',
    waitingDetail: `{ $amount ->
      [one] Ein hier geänderter Eintrag ist auch auf einem anderen Gerät und muss noch weitere erreichen.
      [atLeast] Mindestens { $digits } hier geänderte Einträge müssen noch weitere Geräte erreichen.
     *[other] { $digits } hier geänderte Einträge sind auch auf einem anderen Gerät und müssen noch weitere erreichen.
    }`,
    stillJoining: `{ $count ->
      [one] { $names } holt noch die Daten von hier.
     *[other] { $names } holen noch die Daten von hier.
    }`,
    inheritedHints: `{ $count ->
      [one] Hier wartet eine Kopie aus der Zeit vor dem letzten Start; wie viele andere sie haben, ist unbekannt.
     *[other] Hier warten { $digits } Kopien aus der Zeit vor dem letzten Start; wie viele andere sie haben, ist unbekannt.
    }`,
    hintsForOne: `{ $count ->
      [one] Eine Kopie wartet hier auf { $names } und wird übergeben, sobald das Gerät erreichbar ist.
     *[other] { $digits } Kopien warten hier auf { $names } und werden übergeben, sobald das Gerät erreichbar ist.
    }`,
    hintsForSeveral:
      '{ $digits } Kopien warten hier auf { $names } und werden übergeben, sobald die Geräte erreichbar sind.',
    oneCopy: 'Keine zweite Kopie',
    sharedCopyDetail:
      'Dieses Gerät und { $names } haben dieselbe Rechner-ID und teilen sich deshalb eine Kopie. Hier gespeicherte Einträge sind nicht verfügbar, solange dieses Gerät aus ist.',
    singleCopyDetail: `{ $count ->
      [one] Der Ordner { $names } speichert
     *[other] Die Ordner { $names } speichern
    } jeden Eintrag nur einmal. Hier gespeicherte Einträge sind nicht verfügbar, solange dieses Gerät aus ist.`,
    noKeepersDetail: 'Kein anderes Gerät speichert Einträge. Sie sind nicht verfügbar, solange dieses Gerät aus ist.',
    uncheckedDetail: 'Andere Geräte haben noch nicht bestätigt, dass sie alles haben, was hier gespeichert ist.',
    copiedDetail: 'Ihre Änderungen sind auf einem anderen Gerät.',
    catchUp: `{ $count ->
      [one] { $names } wird synchronisiert, sobald das Gerät wieder online ist.
     *[other] { $names } werden synchronisiert, sobald die Geräte wieder online sind.
    }`,
    safe: 'Kann beendet werden',
    coveredDetail: 'Was hier geschrieben wurde, ist auf genug anderen Geräten.',
    safeDetail: 'Was hier geschrieben wurde, ist auf genug anderen Geräten, und nichts wartet auf die Übergabe.',
  },
} satisfies Translation<typeof t>;
