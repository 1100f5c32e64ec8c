import type { Translation } from '../i18n/translator.ts';
import type { t } from './editing.ts';

export default {
  editing: {
    severalVersions: 'Diese Datei hat mehrere Versionen. Wählen Sie eine aus oder behalten Sie beide.',
    cancelled: 'Das Öffnen der Datei wurde abgebrochen.',
    noRoom: 'Nicht genug Speicherplatz für eine Kopie dieser Datei ({ $size } MiB).',
    otherTeam: 'Dieses Gerät ist nicht mehr in dem Team, dem die Datei gehört.',
    departed:
      'Ihre Änderungen konnten nicht gespeichert werden, weil die Datei nach dem Öffnen in ein anderes Team verschoben wurde.',
    incomplete: 'Die andere App hat die Datei nicht vollständig geschrieben. Speichern Sie sie erneut.',
    notAFile: 'Die Datei wurde durch einen Ordner oder Link ersetzt. Verschieben Sie ihn und speichern Sie erneut.',
    locked: 'Die Datei ist von einer anderen App gesperrt. Schließen Sie sie dort.',
    unreadable: 'Die Arbeitskopie konnte nicht gelesen werden: { $reason }',
  },
} satisfies Translation<typeof t>;
