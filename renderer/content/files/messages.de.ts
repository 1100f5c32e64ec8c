import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  files: {
    kindPdf: 'PDF',
    kindArchive: 'Archiv',
    kindWord: 'Word-Dokument',
    kindExcel: 'Excel-Arbeitsmappe',
    kindSlides: 'Präsentation',
    kindDocument: 'Textdokument',
    kindTable: 'Tabellendokument',
    kindFile: 'Datei',
    kindPicture: 'Bild',
    kindVideo: 'Video',
    kindAudio: 'Audio',
    kindText: 'Text',
    reading: 'Wird geladen',
    saving: 'Wird gespeichert',
    opening: 'Wird geöffnet',
    progress: '{ $done } von { $total }',
    stop: 'Stoppen',
    open: 'Öffnen',
    saveAs: 'Speichern unter…',
    commandSave: 'Datei speichern unter…',
    commandOpen: 'Datei in Standard-App öffnen',
    savedTo: 'Gespeichert unter { $path }',
    browserSaves: 'Download gestartet. Den Fortschritt sehen Sie in den Downloads Ihres Browsers.',
    writeFailed:
      'Die Datei konnte nicht gespeichert werden. Prüfen Sie, ob der Ordner existiert und genug Speicherplatz frei ist.',
    guessedCharset: '{ $charset } (automatisch erkannt)',
    textOf: 'Inhalt von { $title }',
    needsDownload: 'Für die Vorschau werden { $size } heruntergeladen.',
    showPreview: 'Vorschau anzeigen',
    noPreview: 'Keine Vorschau verfügbar',
    previewFailed:
      'Die Vorschau konnte nicht geladen werden. Die Datei ist möglicherweise beschädigt, wird nicht unterstützt oder liegt auf Geräten, die offline sind. Speichern Sie sie oder öffnen Sie sie in einer anderen App.',
    truncated: 'Die Datei ist unvollständig.',
    wrongLength: 'Die Datei hat nicht die erwartete Größe.',
    pdfPages: 'Seiten von { $title }',
    pdfPage: '{ $title }, Seite { $page } von { $count }',
    pdfPageField: 'Seite <field/> von { $count }',
    pdfLoading: 'PDF wird geladen…',
    pdfIncomplete: 'Ein Teil des PDFs konnte nicht geladen werden.',
    pdfDamaged:
      'Das PDF ist beschädigt oder passwortgeschützt und kann nicht angezeigt werden. Speichern Sie es oder öffnen Sie es in einer anderen App.',
    pdfUnreadable: 'Das PDF konnte nicht geöffnet werden.',
    pdfTooLarge: 'Das PDF ist beschädigt und zu groß für eine Reparatur.',
    pdfPageFailed: 'Seite { $page } konnte nicht angezeigt werden.',
    pdfPictureLeftOut:
      'Ein Bild auf Seite { $page } ist beschädigt oder zu groß für die Anzeige (über { $imageMax } Megapixel oder { $pageMax } je Seite). Speichern Sie die Datei oder öffnen Sie sie in einer anderen App.',
    tryAgain: 'Erneut versuchen',
    loadingPicture: 'Bild wird geladen…',
    loadingNamed: '{ $name } wird geladen…',
    severalPictures: '{ $count } verschiedene Bilder heißen „{ $name }“:',
    pictureMissing: 'Das Bild „{ $name }“ wurde nicht gefunden.',
    embedMissing: 'Die Notiz „{ $name }“ wurde nicht gefunden.',
    severalRows: 'Mehrere Zeilen heißen „{ $name }“. Geben Sie [[ ein, um eine auszuwählen.',
    targetUnindexed:
      '„{ $name }“ wurde nicht gefunden. Die Suche ist für den Ordner deaktiviert, daher brauchen Links den vollständigen Pfad.',
    targetUnreachable:
      '„{ $name }“ wurde nicht gefunden und liegt möglicherweise auf einem Gerät, das nicht geantwortet hat.',
    stillIndexing:
      '„{ $name }“ wurde noch nicht gefunden. Dieses Gerät indexiert noch Notizen. Versuchen Sie es gleich erneut.',
    pictureFailed: 'Das Bild „{ $name }“ konnte nicht geladen werden. { $reason }',
    pictureTooLarge: 'Das Bild ist zu groß für die Anzeige in einer Notiz. Öffnen Sie es in seinem Ordner.',
    webPicture: '{ $name } (auf { $host })',
    takePhoto: 'Foto aufnehmen',
    addFiles: 'Dateien hinzufügen',
    addFilesDetail: 'Bilder, PDFs und andere Dateien',
    dropInto: 'Ablegen, um zu { $folder } hinzuzufügen',
    dropImport: 'Ordner, Export oder Tabellendatei zum Importieren ablegen',
    closeDialogFirst: 'Schließen Sie den Dialog, bevor Sie Dateien ablegen.',
    foldersOnComputer: 'Ordner lassen sich nur an einem Computer hinzufügen.',
    openFolderFirst: 'Öffnen Sie den gewünschten Ordner und legen Sie die Dateien dort ab.',
    sourceUnreadable:
      'Die Datei konnte nicht gelesen werden, weil sie verschoben, geändert oder gesperrt wurde. Wählen Sie sie erneut aus.',
    attachFailed:
      '{ $file } konnte nicht in { $note } eingefügt werden. { $reason } Ringleaf versucht, die Datei stattdessen in den Ordner hochzuladen.',
    notLinked: '{ $file } liegt im Ordner, wurde aber nicht in { $note } eingefügt.',
    uploads: 'Uploads',
    uploadsRunning: `{ $count ->
      [one] 1 Datei wird hochgeladen
     *[other] { $count } Dateien werden hochgeladen
    }`,
    uploadsPaused: `{ $count ->
      [one] 1 Upload angehalten
     *[other] { $count } Uploads angehalten
    }`,
    uploadsLost: `{ $count ->
      [one] 1 Datei konnte nicht hochgeladen werden
     *[other] { $count } Dateien konnten nicht hochgeladen werden
    }`,
    uploadWaiting: 'In Warteschlange',
    uploadStopped: 'Angehalten bei { $done } von { $total }',
    uploadLost:
      'Ringleaf wurde während des Uploads beendet. Fügen Sie die Datei erneut zu „{ $folder }“ hinzu, um ihn fortzusetzen.',
    uploadProgress: 'Upload-Fortschritt von { $title }',
    uploadStop: 'Upload von { $title } anhalten',
    uploadResume: 'Upload von { $title } fortsetzen',
    uploadCancel: 'Upload von { $title } abbrechen',
    uploadDismiss: '{ $title } aus der Liste entfernen',
  },
} satisfies Translation<typeof t>;
