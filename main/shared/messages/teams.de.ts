import type { Translation } from '../i18n/translator.ts';
import type { t } from './teams.ts';

export default {
  teams: {
    unknownTeam: 'Dieses Gerät hat kein Team „{ $team }“.',
    ambiguousTeam: 'Mehrere Teams heißen „{ $team }“. Geben Sie die Kennung an.',
    unavailable: 'Das Team „{ $team }“ ist auf diesem Gerät nicht geöffnet.',
    tooManyTeams: 'Ein Gerät kann { $max } Teams haben.',
    alreadyAdded: 'Dieses Gerät ist schon im Team „{ $team }“.',
    listUnreadable: 'Die weiteren Teams lassen sich nicht öffnen. { $reason }',
    notAdded: 'Das Team ließ sich nicht hinzufügen. { $reason }',
    wrongPassphrase: 'Das ist nicht die Passphrase.',
    firstStays: 'Das erste Team bleibt in der Liste, ebenso das Team, mit dem Ringleaf gestartet wurde.',
    leaveFirst: 'Dieses Gerät ist noch im Team „{ $team }“. Verlassen Sie es zuerst.',
    ambiguousTitle: 'Mehrere Ordner von { $team } heißen „{ $title }“. Benennen Sie zuerst einen davon um.',
    sameTeam: 'Wählen Sie ein anderes Team als dieses.',
    readOnly: 'Dieses Gerät darf in „{ $team }“ nur lesen. Nichts wurde geändert.',
    plainTarget:
      '„{ $team }“ ist auf diesem Computer nicht verschlüsselt. Was Sie dorthin kopieren oder verschieben, wird unverschlüsselt gespeichert.',
    unknownCopy:
      'Diesen Kopiervorgang gibt es nicht. Vielleicht wurde Ringleaf neu gestartet, oder er ist älter als eine Woche.',
    tooManyCopies: '{ $max } Kopiervorgänge laufen. Warten Sie, bis einer beendet ist.',
    wrongState: 'Das geht nicht, solange der Kopiervorgang im Zustand „{ $state }“ ist.',
    nothingToCopy: 'Es gibt nichts zu kopieren.',
    taken: 'Das andere Team hat unter diesem Namen etwas anderes. Nichts wurde überschrieben.',
    mergeFirst: 'Es gibt mehrere Versionen. Führen Sie sie zuerst zusammen.',
    movedMeanwhile: 'Es wurde während des Kopierens verschoben und nicht kopiert.',
    offline: 'Es liegt auf Geräten, die offline sind.',
    changed: 'Es wurde nach dem Kopieren geändert und bleibt deshalb auch in diesem Team.',
    commentsNotImported:
      'Die Kommentare wurden ausgelassen. Ein erneuter Import bringt sie mit, sobald Ringleaf auf allen Geräten des Teams aktualisiert ist.',
    peopleNotImported:
      'Frühere Namen von Personen wurden ausgelassen. Ein erneuter Import bringt sie mit, sobald Ringleaf auf allen Geräten des Teams aktualisiert ist.',
    commentsNotMoved:
      'Es hat Kommentare, und „{ $team }“ kann sie erst übernehmen, wenn Ringleaf dort auf allen Geräten aktualisiert ist.',
    notRemoved: 'Es wurde kopiert, bleibt aber auch in diesem Team. { $reason }',
    notRestored: '„{ $key }“ ließ sich nicht wiederherstellen, deshalb behält das andere Team alles. { $reason }',
  },
} satisfies Translation<typeof t>;
