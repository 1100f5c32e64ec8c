import type { Translation } from '../i18n/translator.ts';
import type { t } from './people.ts';

export default {
  aliases: {
    sameName: 'Wählen Sie zwei verschiedene Namen.',
    nameInUse: 'Das Gerät „{ $device }“ verwendet den Namen { $name } noch. Ändern Sie den Namen dort.',
    tooManyAliases: 'Ein Team kann höchstens { $max } frühere Namen speichern.',
    noDevices: 'Nennen Sie in „members“ oder „phones“ mindestens ein Gerät.',
    tooManyPhoneOrders:
      'Höchstens { $max } Handys können ausstehende Änderungen haben. Bringen Sie deren Computer online oder entfernen Sie diese aus dem Team.',
    phoneOrderNotHeard:
      'Dieses Gerät bleibt Administrator, weil die Änderung am Handy noch nicht synchronisiert wurde. Versuchen Sie es erneut, wenn der Computer des Handys oder ein anderer Administrator online ist.',
    removesItself:
      'Dieses Gerät kann sich nicht selbst entfernen. Entfernen Sie die anderen Geräte, und verlassen Sie dann das Team.',
  },
} satisfies Translation<typeof t>;
