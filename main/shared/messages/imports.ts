/** Errors of importing files. HTTP and the command line show the English text. */
import { translator } from '../i18n/translator.ts';

export const t = translator('imports', {
  tooLargeToRead: 'Couldn’t convert { $name } because it’s larger than { $mib } MiB.',
  notText: 'Couldn’t read the text in { $name }. Save the file as UTF-8.',
  notEnex: '{ $name } isn’t an Evernote export.',
  enexTruncated: '{ $name } is truncated, possibly due to an incomplete download. Export it again.',
  documentDamaged: '{ $name } is damaged or isn’t a Word document.',
  documentProtected:
    '{ $name } is password-protected or from Word 2003 or earlier. Save it as DOCX without a password.',
  documentTooLarge: '{ $name } is too large. Its uncompressed text exceeds { $mib } MiB or { $elements } elements.',
  unreadable: 'Couldn’t read { $name }: { $reason }',
  notRead: 'Couldn’t read these files: { $reason }',
  encrypted: '{ $name } is password-protected. Extract it and import the folder.',
  method: '{ $path } in { $name } uses an unsupported compression method. Extract the archive and import the folder.',
  nested: '{ $name } contains only nested archives. Extract it and import the folder.',
  bomb: '{ $name } expands to at least { $mib } MiB, more than { $ratio } times its compressed size. If you trust this file, extract it and import the folder.',
  damaged: '{ $name } is damaged: { $cause }.',
  causeDirectory: 'its ZIP directory is missing or invalid, possibly due to an incomplete download',
  causeOverlap: 'its entries overlap',
  causeTar: 'it’s truncated or has an invalid header',
  causeSize: '{ $path } isn’t the expected size',
  causeChecksum: '{ $path } has an incorrect checksum',
  causeData: '{ $path } can’t be extracted',
  noRoom: 'Not enough disk space for this import. Ringleaf keeps { $mib } MiB free.',
  outOfMemory: 'These files need more than { $mib } MiB of memory to read. Import them in smaller batches.',
  stalled: 'Reading these files timed out after { $seconds } seconds without progress.',
  changedOnDisk: '{ $name } changed on disk after it was read. Import it again.',
  inConflict: '{ $key } has a conflict. Resolve it and import again.',
  differs:
    'The team has a different version, which was kept. To replace it, use onConflict=overwrite or --on-conflict overwrite.',
  wrongState: 'This action isn’t available while the import’s state is "{ $state }".',
  tooMany: 'Only { $max } imports can run at a time. Try again when one finishes.',
  unknown: 'Couldn’t find this import on this device. It may have expired.',
});
