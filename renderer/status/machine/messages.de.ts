import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  machine: {
    sharedMachine: 'Dieses Gerät und { $names } haben dieselbe Rechner-ID und teilen sich deshalb eine Kopie.',
    sharedMachineAdvice: 'Ändern Sie das nur, wenn es getrennte Computer sind, etwa Klone eines Abbilds.',
    ownMachine: 'Als eigenen Computer zählen',
    ownMachineSet: 'Dieses Gerät zählt jetzt als eigener Computer',
  },
} satisfies Translation<typeof t>;
