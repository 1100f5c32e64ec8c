import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  localFiles: {
    here: 'Hier',
    kept: 'Bleibt hier',
    keptFolder: 'Wird behalten',
    fetching: 'Wird geholt',
    partly: 'Teilweise hier',
    elsewhere: 'Woanders',
    hereText: 'Auf diesem Gerät. Lässt sich ohne die anderen öffnen.',
    keptText: 'Bleibt auf diesem Gerät, mit jeder neuen Version.',
    keptWithFolderText: 'Bleibt mit dem Ordner auf diesem Gerät.',
    fetchingText: 'Wird auf dieses Gerät geholt.',
    fetchingSizeText: 'Wird auf dieses Gerät geholt: { $done } von { $total }.',
    partlyText: 'Teilweise auf diesem Gerät: { $done } von { $total }. Für den Rest sind andere Geräte nötig.',
    elsewhereText: 'Auf anderen Geräten. Lässt sich öffnen, solange sie online sind.',
    diskFull: 'Der Datenträger dieses Geräts ist zu voll für die Dateien, die es behalten soll.',
    offlineDevices: 'Es geht weiter, sobald mehr Geräte online sind.',
    keep: 'Auf diesem Gerät behalten',
    stopKeeping: 'Nicht mehr auf diesem Gerät behalten',
    keptWithFolder: 'Bleibt mit dem Ordner hier',
    nowKept: 'Bleibt auf diesem Gerät. Fehlende Dateien werden im Hintergrund geholt.',
    noLongerKept: 'Wird nicht mehr behalten. Kopien bleiben, bis der Platz gebraucht wird.',
    keptByFolder: 'Ein übergeordneter Ordner wird behalten. Ändern Sie das bei diesem Ordner.',
    everything: 'Alles auf diesem Gerät behalten',
    everythingHint:
      'Für einen Computer, der eingeschaltet bleibt. Er holt alle Dateien und stellt sie bereit, wenn die anderen Geräte aus sind.',
    heading: 'Dateien, die auf diesem Gerät bleiben',
    explanation:
      'Dateien, die Sie hinzufügen oder öffnen, bleiben bis zu einer Grenze auf diesem Gerät; andere Dateien füllen den Rest. Behaltene Dateien bleiben immer.',
    storesAll: 'In einem Team dieser Größe speichert dieses Gerät ohnehin den Inhalt aller großen Dateien.',
    usage: 'Behalten: { $kept }. Andere Kopien: { $other }.',
    limit: 'Grenze für andere Kopien, in GB',
    saveLimit: 'Grenze speichern',
    nothingKept: 'Nichts wird behalten. Wählen Sie „Auf diesem Gerät behalten“ im Menü einer Datei oder eines Ordners.',
    stop: 'Nicht mehr behalten',
    stopNamed: 'Nicht mehr behalten: { $name }',
    waiting: `{ $count ->
  [one] Ein Eintrag wird noch geprüft oder geholt.
 *[other] { $count } Einträge werden noch geprüft oder geholt.
}`,
  },
} satisfies Translation<typeof t>;
