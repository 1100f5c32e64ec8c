import type { Translation } from '../i18n/translator.ts';
import type { t } from './closing.ts';

export default {
  closing: {
    readOnly: 'Schreibgeschützt',
    noTeam: 'Kein Team',
    noTeamDetail: 'Dieses Gerät ist in keinem Team. Es gibt nichts zu synchronisieren.',
    alone: 'Nur auf diesem Gerät',
    aloneDetail: 'Dies ist das einzige Gerät im Team, deshalb gibt es keine weiteren Kopien.',
    onlyReadersDetail: 'Die anderen Geräte dürfen nur lesen, daher zählen ihre Kopien nicht.',
    readerDetail: 'Dieses Gerät hat nur Lesezugriff und muss keine Änderungen synchronisieren.',
    keptDetail: `{ $count ->
      [one] Eine frühere Änderung liegt nur auf diesem Gerät.
     *[other] { $digits } frühere Änderungen liegen nur auf diesem Gerät.
    }`,
    handingOver: 'Übertragung läuft…',
    handingOverDetail:
      'Dieses Gerät hat jetzt nur Lesezugriff und überträgt noch Änderungen des Teams an andere Geräte.',
    localOnly: `{ $amount ->
      [atLeast] { $digits }+ nicht synchronisiert
     *[other] { $digits } nicht synchronisiert
    }`,
    localOnlyDetail: `{ $amount ->
      [one] Änderungen an 1 Element sind nur auf diesem Gerät.
      [atLeast] Änderungen an mindestens { $digits } Elementen sind nur auf diesem Gerät.
     *[other] Änderungen an { $digits } Elementen sind nur auf diesem Gerät.
    }`,
    keepOn: 'Lassen Sie dieses Gerät eingeschaltet, bis die Synchronisierung abgeschlossen ist.',
    changesHere: `{ $count ->
      [one] 1 Änderung ist nur auf diesem Computer
     *[other] { $count } Änderungen sind nur auf diesem Computer
    }`,
    changesHereAtLeast: `{ $count ->
      [one] Mindestens 1 Änderung ist nur auf diesem Computer
     *[other] Mindestens { $count } Änderungen sind nur auf diesem Computer
    }`,
    changesHereDetail:
      'Änderungen werden automatisch synchronisiert, sobald dieser Computer und ein anderes Gerät online sind.',
    otherDataDetail:
      'Einige Daten sind noch nicht synchronisiert. Das geschieht, sobald dieser Computer und ein anderes Gerät online sind.',
    syncing: 'Wird synchronisiert …',
    syncingDetail: 'Die Synchronisierung mit anderen Geräten dauert einen Moment.',
    needsCopiesDetail:
      'Ihre letzten Änderungen sind auf einem anderen Gerät, müssen aber noch mit weiteren synchronisiert werden.',
    copying: 'Synchronisiert { $digits }…',
    copyingDetail: `{ $count ->
      [one] 1 Änderung wird mit anderen Geräten synchronisiert.
     *[other] { $digits } Änderungen werden mit anderen Geräten synchronisiert.
    } Das dauert einen Moment.`,
    receivingDetail: 'Eine Datei wird hinzugefügt. Lassen Sie Ringleaf laufen, bis sie gespeichert ist.',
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
    unstoredTodo:
      'Lassen Sie diese Dateien an ihrem Ort, und beheben Sie die jeweils genannte Ursache. Ringleaf versucht es automatisch erneut.',
    beingWritten: `{ $count ->
      [one] 1 Datei wird noch gespeichert
     *[other] { $count } Dateien werden noch gespeichert
    }`,
    unstoredFile: '{ $path }: { $reason }',
    copied: 'Auch auf anderem Gerät',
    waiting: 'Synchronisierung ausstehend',
    waitingDetail: `{ $amount ->
      [one] 1 geändertes Element ist auf einem anderen Gerät, muss aber noch mit weiteren synchronisiert werden.
      [atLeast] Mindestens { $digits } geänderte Elemente müssen noch mit weiteren Geräten synchronisiert werden.
     *[other] { $digits } geänderte Elemente sind auf einem anderen Gerät, müssen aber noch mit weiteren synchronisiert werden.
    }`,
    stillJoining: `{ $count ->
      [one] { $names } lädt noch Daten von diesem Gerät.
     *[other] { $names } laden noch Daten von diesem Gerät.
    }`,
    inheritedHints: `{ $count ->
      [one] 1 Änderung von vor dem letzten Neustart muss noch synchronisiert werden und fehlt möglicherweise auf anderen Geräten.
     *[other] { $digits } Änderungen von vor dem letzten Neustart müssen noch synchronisiert werden und fehlen möglicherweise auf anderen Geräten.
    }`,
    hintsForOne: `{ $count ->
      [one] 1 Änderung wird mit { $names } synchronisiert, sobald das Gerät online ist.
     *[other] { $digits } Änderungen werden mit { $names } synchronisiert, sobald das Gerät online ist.
    }`,
    hintsForSeveral: '{ $digits } Änderungen werden mit { $names } synchronisiert, sobald die Geräte online sind.',
    oneCopy: 'Keine zweite Kopie',
    sharedCopyDetail:
      'Dieses Gerät und { $names } haben dieselbe Rechner-ID und teilen sich deshalb eine Kopie. Elemente auf diesem Gerät sind nicht verfügbar, solange es aus ist.',
    singleCopyDetail: `{ $count ->
      [one] Der Ordner { $names } speichert
     *[other] Die Ordner { $names } speichern
    } jedes Element nur einmal. Elemente auf diesem Gerät sind nicht verfügbar, solange es aus ist.`,
    noKeepersDetail: 'Kein anderes Gerät speichert Elemente. Sie sind nicht verfügbar, solange dieses Gerät aus ist.',
    uncheckedDetail:
      'Andere Geräte haben noch nicht bestätigt, dass sie alles haben, was auf diesem Gerät gespeichert ist.',
    unsyncedSettingsDetail:
      'Änderungen an Ordner- oder Teameinstellungen wurden noch mit keinem anderen Gerät synchronisiert.',
    copiedDetail: 'Ihre Änderungen sind auf einem anderen Gerät.',
    catchUp: `{ $count ->
      [one] { $names } wird synchronisiert, sobald das Gerät wieder online ist.
     *[other] { $names } werden synchronisiert, sobald die Geräte wieder online sind.
    }`,
    indirect: `{ $count ->
      [one] { $names } ist online, aber nicht mit diesem Gerät verbunden.
     *[other] { $names } sind online, aber nicht mit diesem Gerät verbunden.
    } Änderungen werden über andere Geräte synchronisiert.`,
    safe: 'Kann beendet werden',
    coveredDetail: 'Ihre Änderungen sind mit genügend anderen Geräten synchronisiert.',
    safeDetail: 'Ihre Änderungen sind auf genügend anderen Geräten, und es gibt nichts mehr zu synchronisieren.',
  },
} satisfies Translation<typeof t>;
