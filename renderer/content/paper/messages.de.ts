import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  paper: {
    conflict: 'Konflikt',
    unresolved: 'Ungelöster Konflikt. Alle { $count } Versionen sind abgebildet, die Unterschiede sind umrahmt.',
    unresolvedFile:
      'Ungelöster Konflikt. Diese Datei hat { $count } Versionen. Lösen Sie den Konflikt, um sie zu drucken.',
    version: 'Version { $number } von { $count }, von { $author }',
    deletion: 'Diese Version löscht das Element.',
    unprintable: 'Diese Version ist eine Datei, die hier nicht angezeigt werden kann.',
    rowVersion: 'Konflikt: Version { $number } von { $count }',
    rowDeleted: 'Konflikt: in einer anderen Version gelöscht',
    rowVersionOrDeleted: 'Konflikt: Version { $number } von { $count } oder gelöscht',
    range: '{ $low } bis { $high } (Konflikt)',
    unknownSummary: '{ $name }: unbekannt (Konflikt)',
    linkedSummary: '{ $sum } (Konflikt in verknüpften Zeilen)',
    linkedConflicts:
      'Verknüpfungen und Formeln zeigen möglicherweise nur eine Version dieser Zeilen mit Konflikt: { $rows }.',
    deleted: 'gelöscht',
    empty: 'leer',
    more: '{ $count } weitere',
    either: '{ $first } oder { $second }',
  },
} satisfies Translation<typeof t>;
