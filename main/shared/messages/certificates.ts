import { translator } from '../i18n/translator.ts';

export const t = translator('certificates', {
  notAbsolute: 'Give the full path of { $file }.',
  missing: 'There is no file { $file }.',
  unreadable: '{ $file } cannot be read: { $why }',
  notSmallFile: '{ $file } must be a file of at most 1 MB.',
  pfx: '{ $file } is a PFX (PKCS #12) file. Convert it with: openssl pkcs12 -in FILE -nodes -out both.pem',
  pkcs7:
    '{ $file } is a P7B (PKCS #7) file. Convert it with: openssl pkcs7 -print_certs -inform { $form } -in FILE -out cert.pem',
  request: '{ $file } is a request for a certificate. Choose the certificate that was issued for it.',
  noCertificate: '{ $file } contains no certificate.',
  damaged: '{ $file } is damaged or incomplete.',
  noKey: '{ $file } contains no readable private key. Choose the key file that belongs to the certificate.',
  encryptedKey:
    'The key in { $file } is encrypted with a password. Save a copy without one: openssl pkey -in FILE -out key.pem',
  wrongKey: 'The key in { $keyFile } does not belong to the certificate in { $certFile }.',
  unusable: 'The certificate in { $file } cannot be used: { $why }',
  badName: 'Give only the name, such as office.example.com, without “https://” or a port.',
  wrongName: 'The certificate in { $file } is not valid for the name { $name }, only for { $names }.',
  noNames: 'The certificate in { $file } lists no subject alternative name, so browsers refuse it.',
  notYetValid: 'The certificate in { $file } is not valid before { $time }. Check this computer’s clock.',
  expired: 'The certificate in { $file } expired on { $time }. Replace it with a new one.',
  expiresSoon: 'The certificate in { $file } expires on { $time }. Replace it before then.',
  notRenewed: '{ $why } The previous certificate stays in use.',
  notServed: '{ $why } Phones cannot connect until this is corrected.',
  finding: 'The HTTPS certificate needs attention',
  findingTodo: 'Replace the certificate and key files. Ringleaf loads them within a minute.',
  notSaved: 'The setting could not be saved, so nothing has changed: { $why }',
});
