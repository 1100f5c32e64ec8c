import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  localFiles: {
    here: 'Heruntergeladen',
    kept: 'Immer verfügbar',
    keptFolder: 'Immer verfügbar',
    fetching: 'Wird geladen',
    partly: 'Unvollständig',
    elsewhere: 'Nur online',
    hereText: 'Auf dieses Gerät heruntergeladen und offline verfügbar.',
    keptText: 'Bleibt auf diesem Gerät und wird automatisch aktualisiert.',
    keptWithFolderText: 'Bleibt mit dem Ordner auf diesem Gerät.',
    fetchingText: 'Wird auf dieses Gerät heruntergeladen …',
    fetchingSizeText: '{ $done } von { $total } heruntergeladen …',
    partlyText: '{ $done } von { $total } heruntergeladen. Der Rest liegt auf anderen Geräten.',
    elsewhereText: 'Auf anderen Geräten. Lässt sich öffnen, solange sie online sind.',
    diskFull: 'Nicht genug Speicherplatz, um die Dateien auf diesem Gerät zu behalten.',
    offlineDevices: 'Downloads werden fortgesetzt, sobald mehr Geräte online sind.',
    keep: 'Auf diesem Gerät behalten',
    stopKeeping: 'Nicht mehr auf diesem Gerät behalten',
    keptWithFolder: 'Wird mit dem Ordner behalten',
    nowKept: 'Bleibt auf diesem Gerät. Fehlende Dateien werden im Hintergrund heruntergeladen.',
    noLongerKept: 'Wird nicht mehr behalten. Kopien bleiben, bis der Platz gebraucht wird.',
    keptByFolder: 'Ein übergeordneter Ordner wird behalten. Ändern Sie das bei diesem Ordner.',
    everything: 'Alles auf diesem Gerät behalten',
    everythingHint:
      'Für Computer, die immer eingeschaltet sind. Lädt alle Dateien herunter, damit sie verfügbar sind, wenn andere Geräte offline sind.',
    heading: 'Dateien, die auf diesem Gerät bleiben',
    explanation:
      'Dateien, die Sie hinzufügen oder öffnen, werden bis zu einem Limit zwischengespeichert. Andere Dateien füllen den übrigen Platz. Dateien, die Sie behalten, werden nie entfernt.',
    storesAll: 'In einem Team dieser Größe speichert dieses Gerät ohnehin den Inhalt aller großen Dateien.',
    usage: 'Behalten: { $kept }. Im Cache: { $other }.',
    limit: 'Cache-Limit (GB)',
    saveLimit: 'Limit speichern',
    nothingKept:
      'Noch keine Dateien ausgewählt. Wählen Sie „Auf diesem Gerät behalten“ im Menü einer Datei oder eines Ordners.',
    stop: 'Nicht mehr behalten',
    stopNamed: 'Nicht mehr behalten: { $name }',
    waiting: `{ $count ->
  [one] 1 Element wird geprüft oder heruntergeladen …
 *[other] { $count } Elemente werden geprüft oder heruntergeladen …
}`,
  },
} satisfies Translation<typeof t>;
