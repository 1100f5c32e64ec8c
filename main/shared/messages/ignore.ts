/** The problems that `.gitignore` causes in mirrors and imports. */
import { translator } from '../i18n/translator.ts';

export const t = translator('ignoring', {
  stillShared:
    'This file matches .gitignore, but keeps syncing because the team already has it. To stop syncing it, add its path to .ringleafignore.',
  keptOut:
    'Not shared, because .gitignore previously excluded it. To share it, add ! followed by its path to .ringleafignore. To keep it private, add the path without the !.',
  nameTaken:
    'Not synced, because .gitignore excluded your file and the team has one with the same name. To sync both, add ! followed by its path to .ringleafignore.',
  unreadableInMirror:
    'Couldn’t read this file, so new files in its folder aren’t shared. Make sure it’s stored on this computer and no larger than { $mib } MiB.',
  unreadableInImport:
    'Couldn’t read { $name }, which lists files to skip. Make sure it’s stored on this computer and no larger than { $mib } MiB.',
});
