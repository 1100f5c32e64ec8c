import { translator } from '../i18n/translator.ts';

export const t = translator('certificates', {
  notAbsolute: 'Enter the full path to { $file }.',
  missing: 'Couldn’t find { $file }.',
  unreadable: 'Couldn’t read { $file }: { $why }',
  notSmallFile: '{ $file } must be a file no larger than 1 MB.',
  pfx: '{ $file } is a PFX (PKCS #12) file. Convert it with: openssl pkcs12 -in FILE -nodes -out both.pem',
  pkcs7:
    '{ $file } is a P7B (PKCS #7) file. Convert it with: openssl pkcs7 -print_certs -inform { $form } -in FILE -out cert.pem',
  request: '{ $file } is a certificate signing request. Choose the certificate that was issued for it.',
  noCertificate: '{ $file } doesn’t contain a certificate.',
  damaged: '{ $file } is damaged or incomplete.',
  noKey: '{ $file } doesn’t contain a readable private key. Choose the key file for this certificate.',
  encryptedKey:
    'The key in { $file } is encrypted with a password. Save a copy without one: openssl pkey -in FILE -out key.pem',
  wrongKey: 'The key in { $keyFile } doesn’t match the certificate in { $certFile }.',
  unusable: 'Couldn’t use the certificate in { $file }: { $why }',
  badName: 'Enter only the hostname, such as office.example.com, without “https://” or a port.',
  wrongName: 'The certificate in { $file } isn’t valid for { $name }. It only covers { $names }.',
  noNames: 'The certificate in { $file } has no subject alternative name, so browsers will reject it.',
  notYetValid: 'The certificate in { $file } isn’t valid until { $time }. Check this computer’s clock.',
  expired: 'The certificate in { $file } expired on { $time }. Replace it with a new one.',
  expiresSoon: 'The certificate in { $file } expires on { $time }. Replace it before then.',
  notRenewed: '{ $why } The previous certificate is still in use.',
  notServed: '{ $why } Phones can’t connect until this is fixed.',
  finding: 'The HTTPS certificate needs attention',
  findingTodo: 'Replace the certificate and key files. Ringleaf loads them within a minute.',
  notSaved: 'Couldn’t save the setting, so nothing was changed: { $why }',
});
