import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  checklistMerge: {
    order: 'Reihenfolge der Punkte',
    untitled: 'Unbenannter Punkt',
    noItems: 'Keine Punkte',
    askOrder: 'Welche Reihenfolge soll bleiben?',
    askRemoved: 'Diesen Punkt behalten oder entfernen?',
    askDuplicate: 'Dieser Punkt wurde mehrfach hinzugefügt. Auch diese Kopie behalten?',
    askWording: 'Welche Formulierung soll bleiben?',
    askDone: 'Ist dieser Punkt erledigt?',
    askVersion: 'Welche Version dieses Punkts soll bleiben?',
    added: 'Hinzugefügt',
    removed: 'Entfernt',
    notListed: 'Nicht in der Liste',
    done: 'Erledigt',
    notDone: 'Nicht erledigt',
  },
} satisfies Translation<typeof t>;
