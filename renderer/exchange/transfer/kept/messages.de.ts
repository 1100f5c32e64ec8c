import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  kept: {
    banner: `{ $count ->
      [one] Eine Änderung auf diesem Gerät hat das Team nicht erreicht.
     *[other] { $count } Änderungen auf diesem Gerät haben das Team nicht erreicht.
    }`,
    show: 'Anzeigen',
    title: 'Auf diesem Gerät behaltene Änderungen',
    text: 'Sie entstanden, bevor dieses Gerät erfuhr, dass es nur lesen darf. Speichern Sie sie als Datei und geben Sie diese jemandem, der schreiben darf. Mit „Importieren“ kommen sie dort hinein.',
    deleted: 'gelöscht',
    more: 'und { $count } weitere',
    loading: 'Änderungen werden gelesen …',
    save: 'Als Datei speichern',
    saved: 'Als { $name } gespeichert. Die Änderungen bleiben hier, bis das Team sie hat oder Sie sie verwerfen.',
    discard: 'Verwerfen …',
    discardText: 'Diese Änderungen endgültig verwerfen? Niemand sonst hat sie.',
    discardForGood: 'Endgültig verwerfen',
    keep: 'Behalten',
    discarded: 'Die Änderungen sind verworfen.',
  },
} satisfies Translation<typeof t>;
