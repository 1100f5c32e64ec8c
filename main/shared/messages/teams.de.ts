import type { Translation } from '../i18n/translator.ts';
import type { t } from './teams.ts';

export default {
  teams: {
    unknownTeam: 'Das Team „{ $team }“ wurde auf diesem Gerät nicht gefunden.',
    ambiguousTeam: 'Mehrere Teams heißen „{ $team }“. Geben Sie die ID des Teams an.',
    unavailable: 'Das Team „{ $team }“ ist auf diesem Gerät nicht geöffnet.',
    tooManyTeams: 'Ein Gerät kann in höchstens { $max } Teams sein.',
    alreadyAdded: 'Dieses Gerät ist schon im Team „{ $team }“.',
    listUnreadable: 'Die weiteren Teams lassen sich nicht öffnen. { $reason }',
    notAdded: 'Das Team ließ sich nicht hinzufügen. { $reason }',
    wrongPassphrase: 'Die Passphrase ist falsch. Versuchen Sie es erneut.',
    firstStays:
      'Das erste Team und das Team, mit dem Ringleaf gestartet wurde, lassen sich nicht aus der Liste entfernen.',
    leaveFirst: 'Dieses Gerät ist noch im Team „{ $team }“. Verlassen Sie es zuerst.',
    ambiguousTitle: 'Mehrere Ordner von { $team } heißen „{ $title }“. Benennen Sie zuerst einen davon um.',
    sameTeam: 'Wählen Sie ein anderes Team.',
    readOnly: 'Dieses Gerät hat in „{ $team }“ nur Lesezugriff. Es wurde nichts geändert.',
    plainTarget:
      '„{ $team }“ ist auf diesem Computer nicht verschlüsselt. Was Sie dorthin kopieren oder verschieben, wird unverschlüsselt gespeichert.',
    unknownCopy:
      'Diesen Kopiervorgang gibt es nicht. Vielleicht wurde Ringleaf neu gestartet, oder er ist älter als eine Woche.',
    tooManyCopies: '{ $max } Kopiervorgänge laufen. Warten Sie, bis einer beendet ist.',
    wrongState: 'Das geht nicht, solange der Kopiervorgang im Zustand „{ $state }“ ist.',
    nothingToCopy: 'Es gibt nichts zu kopieren.',
    taken: 'Im anderen Team gibt es bereits ein Element mit diesem Namen. Es wurde nichts überschrieben.',
    mergeFirst: 'Dieses Element hat einen Konflikt. Lösen Sie ihn zuerst.',
    movedMeanwhile: 'Dieses Element wurde übersprungen, weil es während des Kopierens verschoben wurde.',
    offline: 'Die Geräte, die dieses Element speichern, sind offline.',
    changed: 'Dieses Element wurde nach dem Kopieren geändert und bleibt deshalb auch in diesem Team.',
    notRemoved: 'Dieses Element wurde kopiert, ließ sich aber nicht aus diesem Team entfernen. { $reason }',
    notRestored: '„{ $key }“ ließ sich nicht wiederherstellen, deshalb behält das andere Team alles. { $reason }',
  },
} satisfies Translation<typeof t>;
