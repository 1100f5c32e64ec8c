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
    eraseRequired:
      'Zum Verschieben in ein anderes Team ist die Option erase nötig. Mit "erase": true werden die Einträge in diesem Team endgültig gelöscht, und ihr Verlauf fehlt dann in beiden Teams. Mit "erase": false bleiben sie im Papierkorb dieses Teams lesbar.',
    notErased:
      'Dieses Element wurde verschoben, aber das Original ließ sich nicht endgültig löschen. Es ist noch im Papierkorb oder Versionsverlauf dieses Teams. { $reason }',
    missingInTarget: 'Das andere Team hat die verschobene Version nicht mehr.',
    editedMeanwhile: 'Es wurde während des Verschiebens geändert.',
    contentGone:
      'Das Verschieben ließ sich nicht rückgängig machen, weil „{ $team }“ die verschobene Version von „{ $key }“ nicht mehr hat. Es wurde nichts geändert.',
    contentOffline:
      'Das Verschieben ließ sich nicht rückgängig machen, weil kein Gerät von „{ $team }“ mit der verschobenen Version von „{ $key }“ online ist. Es wurde nichts geändert.',
    notRestored: '„{ $key }“ ließ sich nicht wiederherstellen, deshalb behält das andere Team alles. { $reason }',
  },
} satisfies Translation<typeof t>;
