import type { Translation } from '../i18n/translator.ts';
import type { t } from './imports.ts';

export default {
  imports: {
    tooLargeToRead: '{ $name } ist größer als { $mib } MiB und lässt sich nicht umwandeln.',
    notText: 'Der Text in { $name } konnte nicht gelesen werden. Speichern Sie die Datei als UTF-8.',
    notEnex: '{ $name } ist kein Evernote-Export.',
    enexTruncated:
      '{ $name } ist unvollständig, möglicherweise wegen eines abgebrochenen Downloads. Exportieren Sie die Datei erneut.',
    documentDamaged: '{ $name } ist beschädigt oder kein Word-Dokument.',
    documentProtected:
      '{ $name } ist mit einem Passwort geschützt oder stammt aus Word 2003 oder älter. Speichern Sie das Dokument ohne Passwort als DOCX.',
    documentTooLarge: '{ $name } ist entpackt zu groß: Der Text hat mehr als { $mib } MiB oder { $elements } Elemente.',
    unreadable: '{ $name } konnte nicht gelesen werden: { $reason }',
    notRead: 'Diese Dateien konnten nicht gelesen werden: { $reason }',
    encrypted: '{ $name } ist mit einem Passwort geschützt. Entpacken Sie das Archiv und importieren Sie den Ordner.',
    method:
      '{ $path } in { $name } ist mit einem nicht unterstützten Verfahren komprimiert. Entpacken Sie das Archiv und importieren Sie den Ordner.',
    nested: '{ $name } enthält nur verschachtelte Archive. Entpacken Sie es und importieren Sie den Ordner.',
    bomb: '{ $name } ergibt entpackt mindestens { $mib } MiB, mehr als das { $ratio }-Fache der gepackten Größe. Wenn Sie dem Archiv vertrauen, entpacken Sie es und importieren Sie den Ordner.',
    damaged: '{ $name } ist beschädigt: { $cause }.',
    causeDirectory: 'Das ZIP-Verzeichnis fehlt oder ist ungültig, etwa nach einem abgebrochenen Download',
    causeOverlap: 'Die Einträge überlappen sich',
    causeTar: 'Das Archiv ist unvollständig oder hat einen ungültigen Header',
    causeSize: '{ $path } hat nicht die angegebene Größe',
    causeChecksum: 'Die Prüfsumme von { $path } stimmt nicht',
    causeData: '{ $path } lässt sich nicht entpacken',
    noRoom: 'Nicht genug Speicherplatz für diesen Import. Ringleaf hält { $mib } MiB frei.',
    outOfMemory:
      'Das Lesen dieser Dateien braucht mehr als { $mib } MiB Arbeitsspeicher. Importieren Sie sie in kleineren Teilen.',
    stalled: 'Das Lesen dieser Dateien wurde nach { $seconds } Sekunden ohne Fortschritt abgebrochen.',
    changedOnDisk: '{ $name } wurde nach dem Lesen auf dem Datenträger geändert. Importieren Sie die Datei erneut.',
    inConflict: '{ $key } hat einen Konflikt. Lösen Sie ihn und importieren Sie erneut.',
    differs:
      'Das Team hat eine andere Version, die erhalten bleibt. Mit onConflict=overwrite oder --on-conflict overwrite ersetzen Sie sie.',
    wrongState: 'Diese Aktion ist im Importstatus „{ $state }“ nicht verfügbar.',
    tooMany:
      'Es können höchstens { $max } Importe gleichzeitig laufen. Versuchen Sie es erneut, wenn einer abgeschlossen ist.',
    unknown: 'Dieser Import wurde auf diesem Gerät nicht gefunden. Er ist möglicherweise abgelaufen.',
  },
} satisfies Translation<typeof t>;
