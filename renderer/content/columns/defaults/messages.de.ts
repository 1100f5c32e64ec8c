import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  autoValues: {
    default: 'Standardwert',
    empty: 'Leer',
    unchanged: 'Keine Änderung',
    today: 'Heute',
    me: 'Aktuelle Person',
    ticked: 'Abgehakt',
    notTicked: 'Nicht abgehakt',
    onDone: 'Beim Erledigen festlegen',
    endsRepeat: 'Dieser Wert für „{ $label }“ deaktiviert die nächste Erinnerung.',
  },
} satisfies Translation<typeof t>;
