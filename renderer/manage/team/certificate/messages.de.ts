import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  phoneCertificate: {
    open: 'Verschlüsselung…',
    title: 'Verschlüsselung für Handys',
    intro:
      'Dafür brauchen Sie ein Zertifikat, dem die Handys vertrauen. Name und Dateien kennt, wer Ihr Netzwerk betreut.',
    encrypted: 'Die Verbindung zu Handys ist verschlüsselt, unter dem Namen { $name }.',
    validUntil: 'Das Zertifikat gilt bis { $time }. Erneuerte Dateien werden innerhalb einer Minute übernommen.',
    name: 'Name im Zertifikat',
    nameHint: 'Er muss in Ihrem Netzwerk zu diesem Computer führen ({ $hosts }).',
    certFile: 'Zertifikatsdatei',
    certFileHint: 'Der vollständige Pfad auf diesem Computer. Die Datei muss dort bleiben.',
    keyFile: 'Schlüsseldatei',
    keyFileHint: 'Lassen Sie das Feld leer, wenn der Schlüssel in der Zertifikatsdatei steht.',
    switchOn: 'Einschalten',
    save: 'Speichern',
    askOff: 'Ausschalten…',
    switchOff: 'Ausschalten',
    offTitle: 'Verschlüsselung ausschalten?',
    offText: 'Andere im selben WLAN könnten dann mitlesen.',
    newAddress: `{ $count ->
      [one] Ein Handy verliert den Zugang und muss einen neuen Code scannen. Lassen Sie es vorher fertig speichern: Ungespeicherte Änderungen werden nicht übernommen.
     *[other] { $count } Handys verlieren den Zugang und müssen einen neuen Code scannen. Lassen Sie alle vorher fertig speichern: Ungespeicherte Änderungen werden nicht übernommen.
    }`,
  },
} satisfies Translation<typeof t>;
