import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  autoValues: {
    default: 'Vorgabe für neue Zeilen',
    empty: 'Leer',
    unchanged: 'Bleibt unverändert',
    today: 'Heute',
    me: 'Ich (wer es gerade tut)',
    ticked: 'Angekreuzt',
    notTicked: 'Nicht angekreuzt',
    onDone: '„Erledigt“ setzt außerdem',
    endsRepeat: 'Nach „Erledigt“ hat „{ $label }“ einen Wert, mit dem an den nächsten Termin nicht erinnert wird.',
  },
} satisfies Translation<typeof t>;
