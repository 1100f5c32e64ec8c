import type { Translation } from '../i18n/translator.ts';
import type { t } from './ignore.ts';

export default {
  ignoring: {
    stillShared:
      'Diese Datei ist in .gitignore ausgeschlossen, wird aber weiter synchronisiert, weil das Team sie bereits hat. Um das zu beenden, tragen Sie ihren Pfad in .ringleafignore ein.',
    keptOut:
      'Nicht geteilt, weil .gitignore dieses Element früher ausgeschlossen hat. Um es zu teilen, tragen Sie seinen Pfad mit vorangestelltem ! in .ringleafignore ein. Ohne ! bleibt es privat.',
    nameTaken:
      'Nicht synchronisiert, weil .gitignore Ihre Datei ausgeschlossen hat und das Team eine gleichnamige hat. Um beide zu synchronisieren, tragen Sie den Pfad mit vorangestelltem ! in .ringleafignore ein.',
    unreadableInMirror:
      'Diese Datei konnte nicht gelesen werden. Neue Dateien in ihrem Ordner werden deshalb nicht geteilt. Sie muss auf diesem Computer liegen und darf höchstens { $mib } MiB groß sein.',
    unreadableInImport:
      '{ $name } nennt Dateien, die übersprungen werden sollen, konnte aber nicht gelesen werden. Die Datei muss auf diesem Computer liegen und darf höchstens { $mib } MiB groß sein.',
  },
} satisfies Translation<typeof t>;
