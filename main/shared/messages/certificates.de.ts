import type { Translation } from '../i18n/translator.ts';
import type { t } from './certificates.ts';

export default {
  certificates: {
    notAbsolute: 'Geben Sie den vollständigen Pfad von { $file } an.',
    missing: 'Die Datei { $file } wurde nicht gefunden.',
    unreadable: '{ $file } lässt sich nicht lesen: { $why }',
    notSmallFile: '{ $file } muss eine Datei von höchstens 1 MB sein.',
    pfx: '{ $file } ist eine PFX-Datei (PKCS #12). So wandeln Sie sie um: openssl pkcs12 -in DATEI -nodes -out both.pem',
    pkcs7:
      '{ $file } ist eine P7B-Datei (PKCS #7). So wandeln Sie sie um: openssl pkcs7 -print_certs -inform { $form } -in DATEI -out cert.pem',
    request: '{ $file } ist eine Zertifikatsanforderung (CSR). Wählen Sie das Zertifikat, das dafür ausgestellt wurde.',
    noCertificate: '{ $file } enthält kein Zertifikat.',
    damaged: '{ $file } ist beschädigt oder unvollständig.',
    noKey: '{ $file } enthält keinen lesbaren privaten Schlüssel. Wählen Sie die Schlüsseldatei des Zertifikats.',
    encryptedKey:
      'Der Schlüssel in { $file } ist mit einem Passwort geschützt. Speichern Sie eine Kopie ohne Passwort: openssl pkey -in DATEI -out key.pem',
    wrongKey: 'Der Schlüssel in { $keyFile } gehört nicht zum Zertifikat in { $certFile }.',
    unusable: 'Das Zertifikat in { $file } lässt sich nicht verwenden: { $why }',
    badName: 'Geben Sie nur den Hostnamen an, etwa buero.example.com, ohne „https://“ und ohne Port.',
    wrongName: 'Das Zertifikat in { $file } gilt nicht für den Namen { $name }, sondern nur für { $names }.',
    noNames: 'Das Zertifikat in { $file } nennt keinen „Subject Alternative Name“. Browser lehnen es deshalb ab.',
    notYetValid: 'Das Zertifikat in { $file } gilt erst ab { $time }. Prüfen Sie die Uhr dieses Computers.',
    expired: 'Das Zertifikat in { $file } ist am { $time } abgelaufen. Ersetzen Sie es durch ein neues.',
    expiresSoon: 'Das Zertifikat in { $file } läuft am { $time } ab. Ersetzen Sie es vorher.',
    notRenewed: '{ $why } Das bisherige Zertifikat wird weiter verwendet.',
    notServed: '{ $why } Bis das behoben ist, können sich Handys nicht verbinden.',
    finding: 'Das HTTPS-Zertifikat muss überprüft werden',
    findingTodo: 'Ersetzen Sie die Zertifikats- und die Schlüsseldatei. Ringleaf lädt sie innerhalb einer Minute.',
    notSaved: 'Die Einstellung ließ sich nicht speichern, daher bleibt alles unverändert: { $why }',
  },
} satisfies Translation<typeof t>;
