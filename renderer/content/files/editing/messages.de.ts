import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  'file-editing': {
    openBy: `{ $count ->
      [one] { $names } hat diese Datei geöffnet.
     *[other] { $names } haben diese Datei geöffnet.
    }`,
    maybeOpenBy: 'Bei { $names } ist diese Datei vielleicht noch geöffnet.',
    noLock: 'Wenn Sie ebenfalls Änderungen speichern, müssen Sie zwischen zwei Versionen wählen.',
    openHere: 'Sie haben diese Datei geöffnet.',
    openedHere: 'Sie haben diese Datei in einer anderen App geöffnet.',
    eachSave: 'Jedes Speichern erstellt eine neue Version.',
    storing: 'Wird in Ringleaf gespeichert…',
    stored: 'In Ringleaf gespeichert.',
    openInProgram: 'In Standard-App öffnen',
    done: 'Fertig',
    notStored: 'Ihre letzten Änderungen konnten nicht in Ringleaf gespeichert werden.',
    keptAt: 'Ringleaf versucht es weiter. Ihre Änderungen liegen in { $path }',
    showCopy: 'Im Ordner anzeigen',
    retry: 'Erneut versuchen',
    versions: 'Dateiversionen',
    openReadOnly: 'Schreibgeschützt öffnen',
    download: 'Herunterladen',
    choose: 'Diese Version behalten',
    chosen: 'Version beibehalten',
    keepBoth: `{ $count ->
      [2] Beide behalten
     *[other] Alle behalten
    }`,
    keepBothHint: `{ $count ->
      [2] Die erste Version behält ihren Namen. Die zweite wird als eigene Datei gespeichert.
     *[other] Die erste Version behält ihren Namen. Die anderen werden als eigene Dateien gespeichert.
    }`,
    keptAs: 'Auch gespeichert als { $names }',
  },
} satisfies Translation<typeof t>;
