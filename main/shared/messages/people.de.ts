import type { Translation } from '../i18n/translator.ts';
import type { t } from './people.ts';

export default {
  aliases: {
    sameName: 'Das ist derselbe Name.',
    nameInUse: 'Das Gerät „{ $device }“ verwendet den Namen { $name } noch. Korrigieren Sie den Namen dort.',
    tooManyAliases: 'Ein Team kann höchstens { $max } frühere Namen speichern.',
    noDevices: 'Nennen Sie in „members“ oder „phones“ mindestens ein Gerät.',
    tooManyPhoneOrders:
      'Höchstens { $max } Handys können auf eine Änderung warten. Starten Sie deren Computer, oder entfernen Sie diese aus dem Team.',
    phoneOrderNotHeard:
      'Dieses Gerät bleibt Administrator, weil noch niemand die Änderung des Handys erhalten hat. Versuchen Sie es erneut, wenn der Computer des Handys oder ein anderer Administrator online ist.',
    removesItself:
      'Dieses Gerät kann sich nicht selbst entfernen. Entfernen Sie die anderen Geräte, und verlassen Sie dann das Team.',
  },
} satisfies Translation<typeof t>;
