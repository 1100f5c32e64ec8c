import type { Translation } from '../i18n/translator.ts';
import type { t } from './people.ts';

export default {
  aliases: {
    sameName: 'Das ist derselbe Name.',
    nameInUse: 'Das Gerät „{ $device }“ verwendet den Namen { $name } noch. Korrigieren Sie den Namen dort.',
    tooManyAliases: 'Ein Team kann höchstens { $max } frühere Namen speichern.',
    laterFormat: 'Eine neuere Version von Ringleaf hat die früheren Namen gespeichert. Aktualisieren Sie dieses Gerät.',
    removesItself:
      'Dieses Gerät kann sich nicht selbst entfernen. Entfernen Sie die anderen Geräte, und verlassen Sie dann das Team.',
  },
} satisfies Translation<typeof t>;
