import type { Translation } from '../i18n/translator.ts';
import type { t } from './imports.ts';

export default {
  imports: {
    tooLargeToRead: '{ $name } ist größer als { $mib } MiB und lässt sich nicht umwandeln.',
    notEnex: '{ $name } ist kein Export von Evernote.',
    enexTruncated: '{ $name } endet zu früh, etwa nach einem abgebrochenen Download. Exportieren Sie die Datei erneut.',
    documentDamaged: '{ $name } ist beschädigt oder kein Word-Dokument.',
    documentProtected:
      '{ $name } ist mit einem Passwort geschützt oder stammt aus Word 2003 oder älter. Speichern Sie das Dokument ohne Passwort als DOCX.',
    documentTooLarge: '{ $name } ist entpackt zu groß: Der Text hat mehr als { $mib } MiB oder { $elements } Elemente.',
    unreadable: '{ $name } lässt sich nicht lesen: { $reason }',
    notRead: 'Diese Dateien lassen sich nicht lesen: { $reason }',
    encrypted: '{ $name } ist mit einem Passwort geschützt. Entpacken Sie das Archiv und importieren Sie den Ordner.',
    method:
      '{ $name } packt { $path } mit einem unbekannten Verfahren. Entpacken Sie das Archiv und importieren Sie den Ordner.',
    nested: '{ $name } enthält nur Archive in Archiven. Entpacken Sie es und importieren Sie den Ordner.',
    bomb: '{ $name } ergibt entpackt mindestens { $mib } MiB, mehr als das { $ratio }-Fache der gepackten Größe. Wenn Sie dem Archiv vertrauen, entpacken Sie es und importieren Sie den Ordner.',
    damaged: '{ $name } ist beschädigt und lässt sich nicht lesen: { $cause }.',
    causeDirectory: 'Das Zip-Verzeichnis fehlt oder ist ungültig, wie nach einem abgebrochenen Download',
    causeOverlap: 'Die Einträge überlappen sich',
    causeTar: 'Das Archiv endet zu früh oder hat einen ungültigen Kopf',
    causeSize: '{ $path } hat nicht die angegebene Größe',
    causeChecksum: 'Die Prüfsumme von { $path } stimmt nicht',
    causeData: '{ $path } lässt sich nicht entpacken',
    noRoom: 'Auf dem Datenträger ist zu wenig Platz für diesen Import. Ringleaf hält { $mib } MiB frei.',
    outOfMemory:
      'Das Lesen dieser Dateien braucht mehr als { $mib } MiB Arbeitsspeicher. Importieren Sie sie in kleineren Teilen.',
    stalled: 'Das Lesen dieser Dateien kam { $seconds } Sekunden lang nicht voran.',
    changedOnDisk:
      '{ $name } wurde seit dem Lesen auf dem Datenträger geändert. Importieren Sie die Datei noch einmal.',
    inConflict: '{ $key } hat mehrere Versionen. Führen Sie sie zusammen und importieren Sie noch einmal.',
    wrongState: 'Das geht bei diesem Import im Zustand „{ $state }“ nicht.',
    tooMany: 'Es laufen höchstens { $max } Importe zugleich. Versuchen Sie es noch einmal, wenn einer beendet ist.',
    unknown: 'Diesen Import gibt es auf diesem Gerät nicht. Vielleicht ist er abgelaufen.',
  },
} satisfies Translation<typeof t>;
