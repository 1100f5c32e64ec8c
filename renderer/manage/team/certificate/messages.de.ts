import type { Translation } from '../../../../main/shared/i18n/translator.ts';
import type { t } from './messages.ts';

export default {
  phoneCertificate: {
    open: 'HTTPS…',
    title: 'HTTPS für Handys',
    intro:
      'Sie benötigen ein Zertifikat, dem die Handys vertrauen. Hostname und Dateien erhalten Sie von Ihrer Netzwerkadministration.',
    encrypted: 'Handys verbinden sich über HTTPS mit { $name }.',
    validUntil: 'Das Zertifikat gilt bis { $time }. Erneuerte Dateien werden innerhalb einer Minute übernommen.',
    name: 'Hostname',
    nameHint: 'Der Name im Zertifikat. Er muss in Ihrem Netzwerk auf diesen Computer verweisen ({ $hosts }).',
    certFile: 'Zertifikatsdatei',
    certFileHint: 'Geben Sie den vollständigen Pfad auf diesem Computer ein. Verschieben Sie die Datei danach nicht.',
    keyFile: 'Schlüsseldatei',
    keyFileHint: 'Lassen Sie das Feld leer, wenn der Schlüssel in der Zertifikatsdatei steht.',
    switchOn: 'Aktivieren',
    save: 'Speichern',
    askOff: 'Deaktivieren…',
    switchOff: 'Deaktivieren',
    offTitle: 'HTTPS deaktivieren?',
    offText: 'Ein Angreifer im selben WLAN könnte dann die Seite manipulieren und den Zugang eines Handys nutzen.',
    newAddress: `{ $count ->
      [one] Ein Handy verliert den Zugang und muss einen neuen Code scannen. Lassen Sie es vorher fertig speichern, sonst gehen ungespeicherte Änderungen verloren.
     *[other] { $count } Handys verlieren den Zugang und müssen einen neuen Code scannen. Lassen Sie alle vorher fertig speichern, sonst gehen ungespeicherte Änderungen verloren.
    }`,
  },
} satisfies Translation<typeof t>;
