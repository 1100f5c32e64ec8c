import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  kept: {
    banner: `{ $count ->
      [one] 1 Änderung auf diesem Gerät konnte nicht mit dem Team synchronisiert werden.
     *[other] { $count } Änderungen auf diesem Gerät konnten nicht mit dem Team synchronisiert werden.
    }`,
    show: 'Prüfen',
    title: 'Nicht synchronisierte Änderungen',
    text: 'Diese Änderungen entstanden, bevor dieses Gerät erfuhr, dass es nur Lesezugriff hat. Speichern Sie sie als Datei und bitten Sie einen Bearbeiter oder Administrator, die Datei zu importieren.',
    deleted: 'Gelöscht',
    more: 'und { $count } weitere',
    loading: 'Änderungen werden geladen…',
    save: 'Als Datei speichern',
    saved:
      'Als { $name } gespeichert. Die Änderungen bleiben auf diesem Gerät, bis das Team sie hat oder Sie sie verwerfen.',
    discard: 'Verwerfen…',
    discardText: 'Diese Änderungen endgültig verwerfen? Sie sind nur auf diesem Gerät gespeichert.',
    discardForGood: 'Endgültig verwerfen',
    keep: 'Behalten',
    discarded: 'Änderungen verworfen',
  },
} satisfies Translation<typeof t>;
