import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  forms: {
    itemAdded: 'Neuer Punkt',
    itemAddedAbove: 'Neuer Punkt darüber',
    itemsPasted: '{ $count } Punkte eingefügt',
    itemRemoved: 'Punkt entfernt',
    itemPosition: 'Position { $position } von { $count }',

    tooLong: 'Das ist zu lang für ein Formular.',
    tooManyFields: 'Ein Formular zeigt bis zu { $max } Felder, hier sind es { $count }.',
    tooManyItems: 'Ein Formular zeigt bis zu { $max } Punkte, hier sind es { $count }.',
    duplicateName: 'Ein Name kommt doppelt vor, daher ist kein Formular möglich.',
    otherShape: 'Ein Formular zeigt eine Checkliste oder einen Eintrag. Dies ist etwas anderes.',
  },
} satisfies Translation<typeof t>;
