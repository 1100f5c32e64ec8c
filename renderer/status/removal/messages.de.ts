import type { Translation } from '../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  removal: {
    admittedBy: 'Am { $date } von { $name } hinzugefügt',
    admitted: `{ $count ->
      [one] Geräte, die über dieses Gerät beigetreten sind, bleiben im Team. Entfernen Sie nach einem Diebstahl auch alle, die Sie nicht kennen:
     *[other] Geräte, die über diese Geräte beigetreten sind, bleiben im Team. Entfernen Sie nach einem Diebstahl auch alle, die Sie nicht kennen:
    }`,
    admin: 'Administrator',
    thisDevice: 'Dieses Gerät',
    lastOwner: `{ $count ->
      [one] Manche Daten liegen vielleicht nur auf diesem Gerät. Falls es noch funktioniert, starten Sie dort Ringleaf und verlassen Sie das Team von dort aus.
     *[other] Manche Daten liegen vielleicht nur auf diesen Geräten. Falls sie noch funktionieren, starten Sie dort Ringleaf und verlassen Sie das Team von dort aus.
    }`,
    acceptLoss: 'Auch bei Datenverlust entfernen',
  },
} satisfies Translation<typeof t>;
