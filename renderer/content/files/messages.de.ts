import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  files: {
    kindPdf: 'PDF',
    kindArchive: 'Archiv',
    kindWord: 'Word-Dokument',
    kindExcel: 'Excel-Tabelle',
    kindSlides: 'Präsentation',
    kindDocument: 'Textdokument',
    kindTable: 'Tabelle',
    kindFile: 'Datei',
    kindPicture: 'Bild',
    kindVideo: 'Video',
    kindAudio: 'Audio',
    kindText: 'Text',
    reading: 'Wird gelesen',
    saving: 'Wird gespeichert',
    opening: 'Wird geöffnet',
    progress: '{ $done } von { $total }',
    stop: 'Stoppen',
    open: 'Öffnen',
    saveAs: 'Speichern unter…',
    commandSave: 'Diese Datei woanders speichern',
    commandOpen: 'Diese Datei im zugehörigen Programm öffnen',
    savedTo: 'Gespeichert unter { $path }',
    browserSaves: 'Ihr Browser speichert die Datei. Den Fortschritt sehen Sie in seiner Download-Liste.',
    writeFailed: 'Die Datei ließ sich dort nicht speichern: Vielleicht ist der Datenträger voll oder der Ordner fehlt.',
    guessedCharset: 'gelesen als { $charset } (vermutet)',
    textOf: 'Text von { $title }',
    needsDownload: 'Für die Vorschau müssen erst { $size } geladen werden.',
    showPreview: 'Hier anzeigen',
    noPreview: 'Dafür gibt es keine Vorschau.',
    previewFailed:
      'Die Datei lässt sich hier nicht anzeigen: Sie ist beschädigt, hat ein unbekanntes Format oder liegt auf Geräten, die gerade nicht erreichbar sind. Speichern Sie sie oder öffnen Sie sie im zugehörigen Programm.',
    truncated: 'Die Datei ist unvollständig.',
    wrongLength: 'Die Datei hat nicht die erwartete Länge.',
    pdfPages: 'Seiten von { $title }',
    pdfPage: '{ $title }, Seite { $page } von { $count }',
    pdfPageField: 'Seite <field/> von { $count }',
    pdfLoading: 'Die erste Seite wird gelesen…',
    pdfIncomplete: 'Ein Teil ist gerade nicht lesbar.',
    pdfDamaged:
      'Die Seiten lassen sich hier nicht anzeigen: Die Datei ist beschädigt oder verlangt ein Passwort. Speichern Sie sie oder öffnen Sie sie im zugehörigen Programm.',
    pdfUnreadable: 'Das PDF lässt sich hier nicht lesen.',
    pdfTooLarge: 'Die Datei ist beschädigt und zu groß, um sie hier zu durchsuchen.',
    pdfPageFailed: 'Seite { $page } lässt sich hier nicht anzeigen.',
    pdfPictureLeftOut:
      'Ein Bild auf Seite { $page } fehlt: Es ist beschädigt oder zu groß (über { $imageMax } Megapixel oder { $pageMax } je Seite). Speichern Sie die Datei oder öffnen Sie sie im zugehörigen Programm.',
    tryAgain: 'Erneut versuchen',
    thumbnail: 'Bild: { $label }',
    loadingPicture: 'Bild wird geladen…',
    loadingNamed: '{ $name } wird geladen…',
    severalPictures: '{ $count } verschiedene Bilder heißen „{ $name }“:',
    pictureMissing: 'Es gibt kein Bild „{ $name }“.',
    embedMissing: 'Es gibt keine Notiz „{ $name }“.',
    severalRows: 'Mehrere Zeilen heißen „{ $name }“. Tippen Sie [[ und wählen Sie eine.',
    stillIndexing:
      'Dieses Gerät liest noch seine Notizen und hat „{ $name }“ bisher nicht gefunden. Versuchen Sie es gleich noch einmal.',
    pictureFailed: 'Das Bild „{ $name }“ lässt sich gerade nicht anzeigen. { $reason }',
    pictureTooLarge: 'Es ist zu groß für eine Seite: Öffnen Sie es in seinem Ordner.',
    webPicture: '{ $name } (auf { $host })',
    takePhoto: 'Foto aufnehmen',
    addFiles: 'Dateien hinzufügen',
    addFilesDetail: 'Bilder, PDFs und andere',
    dropInto: 'Hier ablegen, um es in { $folder } zu speichern',
    dropImport: 'Ordner, Export oder Tabellendatei zum Importieren ablegen',
    closeDialogFirst: 'Schließen Sie zuerst den Dialog und legen Sie die Datei dann erneut ab.',
    foldersOnComputer: 'Ordner lassen sich nur an einem Computer hinzufügen.',
    openFolderFirst: 'Öffnen Sie den gewünschten Ordner und legen Sie die Dateien dort ab.',
    sourceUnreadable:
      'Die Datei ist nicht lesbar. Sie wurde inzwischen verschoben, geändert oder gesperrt: Wählen Sie sie erneut aus.',
    attachFailed:
      '{ $file } wurde nicht in { $note } eingefügt. { $reason } Unten bei den Übertragungen wird erneut versucht, die Datei im Ordner abzulegen.',
    notLinked: '{ $file } liegt im Ordner, wurde aber nicht in { $note } eingefügt.',
    uploads: 'Übertragungen',
    uploadsRunning: `{ $count ->
      [one] 1 Datei wird übertragen
     *[other] { $count } Dateien werden übertragen
    }`,
    uploadsLost: `{ $count ->
      [one] 1 Datei wurde nicht hinzugefügt
     *[other] { $count } Dateien wurden nicht hinzugefügt
    }`,
    uploadWaiting: 'Wartet',
    uploadStopped: 'Angehalten bei { $done } von { $total }',
    uploadLost:
      'Ringleaf wurde vor dem Ende der Übertragung geschlossen. Fügen Sie die Datei erneut zu „{ $folder }“ hinzu, dann geht es dort weiter.',
    uploadProgress: 'Fortschritt von { $title }',
    uploadStop: '{ $title } anhalten',
    uploadResume: '{ $title } fortsetzen',
    uploadCancel: '{ $title } abbrechen',
    uploadDismiss: '{ $title } aus der Liste entfernen',
  },
} satisfies Translation<typeof t>;
