import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  'file-editing': {
    openBy: `{ $count ->
      [one] { $names } hat diese Datei geöffnet.
     *[other] { $names } haben diese Datei geöffnet.
    }`,
    maybeOpenBy: 'Bei { $names } ist diese Datei vielleicht noch geöffnet.',
    noLock: 'Wenn Sie ebenfalls Änderungen speichern, gibt es zwei Versionen zur Auswahl.',
    openHere: 'Sie haben diese Datei geöffnet.',
    openedHere: 'Sie haben diese Datei in ihrem Programm geöffnet.',
    eachSave: 'Jedes Speichern dort ergibt eine neue Version.',
    storing: 'Ihre Änderungen werden übernommen …',
    stored: 'Ihr letzter Stand ist übernommen.',
    openInProgram: 'Im zugehörigen Programm öffnen',
    done: 'Fertig',
    notStored: 'Ihr letzter Stand ist nicht übernommen.',
    keptAt: 'Ringleaf versucht es weiter. Ihre Änderungen bleiben in { $path }',
    showCopy: 'Datei anzeigen',
    retry: 'Erneut versuchen',
    versions: 'Versionen dieser Datei',
    openReadOnly: 'Schreibgeschützt öffnen',
    download: 'Herunterladen',
    choose: 'Diese behalten',
    chosen: 'Diese Version wurde behalten.',
    keepBoth: `{ $count ->
      [2] Beide behalten
     *[other] Alle behalten
    }`,
    keepBothHint: `{ $count ->
      [2] Die erste Version behält den Namen, die zweite wird eine eigene Datei daneben.
     *[other] Die erste Version behält den Namen, die anderen werden eigene Dateien daneben.
    }`,
    keptAs: 'Außerdem behalten als { $names }',
  },
} satisfies Translation<typeof t>;
