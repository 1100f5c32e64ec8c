/** Errors of importing files. HTTP and the command line show the English text. */
import { translator } from '../i18n/translator.ts';

export const t = translator('imports', {
  tooLargeToRead: '{ $name } is larger than { $mib } MiB, and cannot be converted.',
  notEnex: '{ $name } is no export of Evernote.',
  enexTruncated: '{ $name } is truncated: it ends too early, as after an incomplete download. Export it again.',
  documentDamaged: '{ $name } is damaged, or is no Word document.',
  documentProtected:
    '{ $name } is protected by a password, or is from Word 2003 or older: save it as DOCX without one.',
  documentTooLarge: 'Unpacked, { $name } is too large: its text has more than { $mib } MiB or { $elements } elements.',
  unreadable: '{ $name } cannot be read: { $reason }',
  notRead: 'These files cannot be read: { $reason }',
  encrypted: '{ $name } is protected by a password: unpack it, and import the folder.',
  method: '{ $name } packs { $path } with an unsupported method: unpack it, and import the folder.',
  nested: '{ $name } holds only archives within archives: unpack it, and import the folder.',
  bomb: '{ $name } unpacks to at least { $mib } MiB, more than { $ratio } times its packed size. If you trust it, unpack it and import the folder.',
  damaged: '{ $name } cannot be read, because it is damaged: { $cause }.',
  causeDirectory: 'its zip directory is missing or invalid, as after an incomplete download',
  causeOverlap: 'its entries overlap',
  causeTar: 'it ends too early, or has an invalid header',
  causeSize: '{ $path } does not have its declared size',
  causeChecksum: 'the checksum of { $path } is wrong',
  causeData: '{ $path } cannot be unpacked',
  noRoom: 'The disk has too little room for this import. Ringleaf keeps { $mib } MiB free.',
  outOfMemory: 'Reading these files takes more than { $mib } MiB of memory: import them in smaller parts.',
  stalled: 'Reading these files made no progress for { $seconds } seconds.',
  changedOnDisk: '{ $name } has changed on disk since it was read: import it again.',
  inConflict: '{ $key } has several versions: merge them, and import it again.',
  wrongState: 'This import cannot do that in its state "{ $state }".',
  tooMany: 'At most { $max } imports run at a time. Try again when one has ended.',
  unknown: 'There is no such import on this device. It may have expired.',
});
