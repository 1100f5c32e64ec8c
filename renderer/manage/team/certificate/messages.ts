import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('phoneCertificate', {
  open: 'Encryption…',
  title: 'Encryption for phones',
  intro: 'This needs a certificate that the phones trust. Ask whoever looks after your network for its name and files.',
  encrypted: 'The connection to phones is encrypted, under the name { $name }.',
  validUntil: 'The certificate is valid until { $time }. Renewed files are picked up within a minute.',
  name: 'Name in the certificate',
  nameHint: 'In your network, it must lead to this computer ({ $hosts }).',
  certFile: 'Certificate file',
  certFileHint: 'The full path on this computer. The file has to stay there.',
  keyFile: 'Key file',
  keyFileHint: 'Leave this empty if the key is in the certificate file.',
  switchOn: 'Switch on',
  save: 'Save',
  askOff: 'Switch off…',
  switchOff: 'Switch off',
  offTitle: 'Switch encryption off?',
  offText: 'Others in the same Wi-Fi could then read along.',
  newAddress: `{ $count ->
    [one] One phone loses its access and has to scan a new code. Open it first and let it finish saving: unsaved changes do not come along.
   *[other] { $count } phones lose their access and have to scan a new code. Open each first and let it finish saving: unsaved changes do not come along.
  }`,
});
