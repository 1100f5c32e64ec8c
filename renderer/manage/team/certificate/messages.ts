import { translator } from '../../../../main/shared/i18n/translator.ts';

export const t = translator('phoneCertificate', {
  open: 'HTTPS…',
  title: 'HTTPS for phones',
  intro: 'You need a certificate that the phones trust. Ask your network administrator for the hostname and files.',
  encrypted: 'Phones connect to { $name } over HTTPS.',
  validUntil: 'The certificate is valid until { $time }. Renewed files are picked up within a minute.',
  name: 'Hostname',
  nameHint: 'The name on the certificate. It must point to this computer ({ $hosts }) on your network.',
  certFile: 'Certificate file',
  certFileHint: 'Enter the full path on this computer. Don’t move the file afterwards.',
  keyFile: 'Key file',
  keyFileHint: 'Leave this empty if the key is in the certificate file.',
  switchOn: 'Turn on',
  save: 'Save',
  askOff: 'Turn off…',
  switchOff: 'Turn off',
  offTitle: 'Turn off HTTPS?',
  offText: 'An attacker on the same Wi-Fi could tamper with the page and gain a phone’s access.',
  newAddress: `{ $count ->
    [one] 1 phone will lose access and need to scan a new code. Open Ringleaf on the phone and let it finish saving first, or unsaved changes will be lost.
   *[other] { $count } phones will lose access and need to scan a new code. Open Ringleaf on each phone and let it finish saving first, or unsaved changes will be lost.
  }`,
});
