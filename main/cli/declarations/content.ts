/** Declares the commands for tables, notes, comments, import and export. */
import { defineCommand, type CommandGroup } from '../command.ts';
import { CONDITIONS, SHEET_OPTIONS, WRITING } from '../options.ts';

export const CONTENT_GROUPS: readonly CommandGroup[] = [
  {
    title: 'Tables',
    commands: [
      defineCommand('query', {
        words: 'BUCKET',
        does: 'List records that match a view or formula',
        options: ['prefix', 'view', 'where', 'sort', 'fields', 'limit', 'after', 'reachable'],
        more: 'Refer to columns by field name or label.',
        examples: ["ringleaf query stock --where '[count] < 5' --sort -price"],
        load: async () => (await import('../records/query-command.ts')).queryCommand,
      }),
      defineCommand('patch', {
        words: 'BUCKET KEY',
        does: 'Change fields of a record',
        options: ['set', 'unset', 'add', 'labels', 'in-conflict', ...CONDITIONS, ...WRITING],
        examples: ['ringleaf patch stock drill.json --set price=79 --add count=-1'],
        load: async () => (await import('../records/key-commands.ts')).patchCommand,
      }),
      defineCommand('change', {
        words: 'BUCKET KEY…|-',
        does: 'Change fields of many records',
        options: ['set', 'unset', 'labels'],
        more: `Runs as a job, which "ringleaf jobs undo JOB" reverts. Use "-" to read keys from standard input, one
per line.`,
        examples: ['ringleaf change stock drill.json saw.json --set place=Shelf'],
        load: async () => (await import('../records/job-commands.ts')).change,
      }),
      defineCommand('movements', {
        words: 'BUCKET KEY',
        does: "List who increased or decreased a record's numbers",
        options: ['limit', 'reachable'],
        examples: ['ringleaf movements stock drill.json'],
        load: async () => (await import('../records/key-commands.ts')).movements,
      }),
      defineCommand('columns', {
        words: 'BUCKET [FILE|-]',
        does: "List or replace a bucket's columns",
        options: ['file'],
        more: `FILE contains the output of --json, or just the list:

  [{"field": "price", "kind": "money"}]`,
        examples: ['ringleaf columns stock columns.json', 'ringleaf columns stock'],
        load: async () => (await import('../records/column-commands.ts')).columnsCommand,
      }),
      defineCommand('views', {
        words: 'BUCKET [FILE|-]',
        does: "List or replace a bucket's saved views",
        options: ['file'],
        more: `FILE contains the output of --json, or just the list:

  [{"name": "By place", "groupBy": "place"}]`,
        examples: ['ringleaf views stock views.json'],
        load: async () => (await import('../records/column-commands.ts')).viewsCommand,
      }),
      defineCommand('rename-choice', {
        words: 'BUCKET FIELD OLD NEW…',
        does: 'Rename a choice in a column',
        more: `Also updates records, views, formulas and reminders. To rename several choices, add more pairs of
OLD and NEW. "ringleaf jobs undo JOB" reverts the change.`,
        examples: ['ringleaf rename-choice stock place Shelf Cabinet'],
        load: async () => (await import('../records/job-commands.ts')).renameChoice,
      }),
    ],
  },
  {
    title: 'Notes and files',
    commands: [
      defineCommand('links', {
        words: 'BUCKET KEY',
        does: "List a note's links, backlinks and tags",
        options: ['reachable'],
        examples: ['ringleaf links notes plan.md'],
        load: async () => (await import('../records/link-commands.ts')).links,
      }),
      defineCommand('tags', {
        words: '[TAG]',
        does: 'List tags, or the notes with a tag',
        options: ['bucket', 'prefix', 'after', 'limit', 'reachable'],
        examples: ['ringleaf tags', 'ringleaf tags urgent'],
        forms: [{ options: ['prefix', 'after', 'limit'], applies: 'with TAG', when: ({ words }) => words.length > 0 }],
        load: async () => (await import('../records/link-commands.ts')).tags,
      }),
      defineCommand('titles', {
        words: '[BUCKET [PREFIX]]',
        does: 'List recently changed keys',
        options: ['bucket', 'prefix', 'after', 'limit', 'reachable'],
        examples: ['ringleaf titles notes --limit 10'],
        load: async () => (await import('../records/link-commands.ts')).titles,
      }),
      defineCommand('edit', {
        words: 'BUCKET KEY',
        does: 'Create a working copy of a file and print its path',
        options: ['version'],
        optionHelp: { version: 'Open this sibling of a conflict, as listed by "ringleaf get"' },
        more: `Open the working copy in any program. Each save becomes a new version, even after this command
exits:

  soffice "$(ringleaf edit files budget.csv)"`,
        examples: ['ringleaf edit files budget.csv'],
        load: async () => (await import('../records/editing-commands.ts')).edit,
      }),
      defineCommand('edits', {
        does: 'List the working copies on this device',
        examples: ['ringleaf edits'],
        load: async () => (await import('../records/editing-commands.ts')).edits,
      }),
      defineCommand('edit-done', {
        words: 'BUCKET KEY',
        does: 'Store the last save and delete a working copy',
        examples: ['ringleaf edit-done files budget.csv'],
        load: async () => (await import('../records/editing-commands.ts')).editDone,
      }),
      defineCommand('mirror', {
        words: '[BUCKET [DIR]]',
        does: 'Sync a bucket with a folder on disk, or list mirrors',
        options: ['stop', 'answer', 'release', 'keep-dates'],
        more: `Exits after the first sync. The member keeps syncing, even after a restart. If the folder or many of
its files go missing, the mirror pauses until you use --answer. It also pauses while the bucket is deleted,
and then asks before it shares the files that were added meanwhile.`,
        examples: ['ringleaf mirror notes ./notes', 'ringleaf mirror notes --stop'],
        load: async () => (await import('../exchange/mirror-command.ts')).mirror,
      }),
    ],
  },
  {
    title: 'Comments and reminders',
    commands: [
      defineCommand('inbox', {
        does: 'List your mentions and replies',
        options: ['unread', 'limit', 'notices', 'clashes', 'reachable'],
        examples: ['ringleaf inbox --unread'],
        load: async () => (await import('../records/comment-commands.ts')).inbox,
      }),
      defineCommand('mark-read', {
        words: 'COMMENT…',
        does: 'Mark comments as read on all your devices',
        examples: ['ringleaf mark-read "$COMMENT"'],
        load: async () => (await import('../records/comment-commands.ts')).markRead,
      }),
      defineCommand('comments', {
        words: 'BUCKET KEY',
        does: 'List the comments on a record',
        options: ['reachable'],
        examples: ['ringleaf comments stock drill.json'],
        load: async () => (await import('../records/comment-commands.ts')).comments,
      }),
      defineCommand('comment', {
        words: 'BUCKET KEY TEXT',
        does: 'Comment on a record',
        options: ['mention', 'quote', 'quote-prefix', 'quote-suffix', 'reply-to', 'write-id'],
        examples: ["ringleaf comment stock drill.json 'Needs a new battery' --mention Ada"],
        load: async () => (await import('../records/comment-commands.ts')).comment,
      }),
      defineCommand('edit-comment', {
        words: 'COMMENT TEXT',
        does: 'Edit a comment',
        options: ['mention'],
        more: 'COMMENT is RECORD/ID, as printed by "ringleaf comments". To remove all mentions, use --mention "".',
        examples: ['ringleaf edit-comment "$COMMENT" \'Needs two batteries\''],
        load: async () => (await import('../records/comment-commands.ts')).editCommentCommand,
      }),
      defineCommand('resolve-comment', {
        words: 'COMMENT',
        does: 'Resolve a thread of comments',
        more: 'A later reply reopens the thread, and so does one that has not reached this device yet.',
        examples: ['ringleaf resolve-comment "$COMMENT"'],
        load: async () => (await import('../records/comment-commands.ts')).resolveCommentCommand,
      }),
      defineCommand('reopen-comment', {
        words: 'COMMENT',
        does: 'Reopen a resolved thread',
        examples: ['ringleaf reopen-comment "$COMMENT"'],
        load: async () => (await import('../records/comment-commands.ts')).reopenCommentCommand,
      }),
      defineCommand('delete-comment', {
        words: 'COMMENT',
        does: 'Delete a comment',
        more: 'Prints the deleted comment. To be able to restore it, save the output of --json.',
        examples: ['ringleaf delete-comment "$COMMENT" --json'],
        load: async () => (await import('../records/comment-commands.ts')).deleteCommentCommand,
      }),
      defineCommand('restore-comment', {
        does: 'Restore a deleted comment',
        options: ['file'],
        more: 'Reads the output of "ringleaf delete-comment --json" from standard input or --file.',
        examples: ['ringleaf restore-comment --file comment.json'],
        load: async () => (await import('../records/comment-commands.ts')).restoreCommentCommand,
      }),
      defineCommand('due', {
        does: 'List overdue and upcoming reminders',
        options: ['for', 'days', 'limit', 'reachable'],
        examples: ['ringleaf due --for all --days 7'],
        load: async () => (await import('../records/reminder-commands.ts')).due,
      }),
      defineCommand('done', {
        words: 'BUCKET KEY FIELD DATE',
        does: 'Mark a reminder as done',
        more: `A repeating reminder moves to its next date. "ringleaf due" lists the four arguments. Running the
command twice has no further effect.`,
        examples: ['ringleaf done stock drill.json service 2026-03-02'],
        load: async () => (await import('../records/reminder-commands.ts')).done,
      }),
      defineCommand('undone', {
        words: 'BUCKET KEY FIELD DATE',
        does: 'Mark a reminder as not done',
        more: 'Takes the same arguments as the "ringleaf done" that it reverts.',
        examples: ['ringleaf undone stock drill.json service 2026-03-02'],
        load: async () => (await import('../records/reminder-commands.ts')).undoneCommand,
      }),
    ],
  },
  {
    title: 'Import, export and backup',
    commands: [
      defineCommand('import', {
        words: 'DIR|FILE|-',
        does: 'Import files, a spreadsheet or a backup',
        options: [
          'file',
          'dry-run',
          'bring-back',
          'salvage',
          'type',
          'bucket',
          'key',
          ...SHEET_OPTIONS,
          'titles',
          'code-page',
          'prefix',
          'fallback',
          'undo',
        ],
        optionHelp: {
          file: 'Import this file',
          bucket: 'Import into this bucket',
          key: 'Use this column for the keys, and update values that an import wrote',
          prefix: 'Add this prefix to the imported keys',
        },
        more: `Folders, zip files, Word documents and exports from Notion, Evernote, Joplin or Keep need --bucket.
Paths become keys. Press Ctrl-C to stop the import, and use --undo to revert it.

CSV, TSV, XLSX and ODS files also need --bucket.

A backup names its own buckets. Each line comes from "ringleaf export", or is a new record:

  {"bucket": "notes", "key": "lamp", "value": "Hall, 2nd floor"}

Importing a backup twice creates no duplicates. It is read as UTF-8 unless it has a byte order mark.
For other encodings, use:

  --type "text/plain; charset=windows-1252"`,
        examples: [
          'ringleaf import ./vault --bucket wiki --dry-run',
          'ringleaf import tools.csv --bucket tools --key Number',
          'ringleaf import team.jsonl',
        ],
        load: async () => (await import('../exchange/transfer-commands.ts')).importAll,
      }),
      defineCommand('export', {
        words: '[BUCKET]',
        does: 'Export a backup, plain files or a table',
        options: [
          'bucket',
          'format',
          'view',
          'titles',
          'base',
          'no-base',
          'file',
          'dir',
          'reachable',
          'in-conflict',
          'from',
          'unsynced',
        ],
        optionHelp: {
          file: 'Write to a file instead of standard output',
          bucket: 'Export only this bucket',
          'in-conflict': 'Accept a table with only the newest version of each row in conflict',
        },
        more: `Writes a backup in JSON Lines unless you choose a --format. --file is replaced only if the export
succeeds. A table with rows in conflict is written, and the command exits with 3.

Plain files open in other programs, such as Obsidian, and don't include comments. Without BUCKET,
each bucket becomes a folder.

--from needs no running member and no device key. Use it if you forgot the passphrase, or for an
archived store such as DATA-FOLDER/store.removed-1.`,
        examples: [
          'ringleaf export --file team.jsonl',
          'ringleaf export stock --format xlsx --file stock.xlsx',
          'ringleaf export notes --format files --dir ./vault',
          'ringleaf export --format zip --file team.zip',
        ],
        forms: [{ options: ['titles', 'dir'], applies: 'without --from', when: (call) => !call.has('from') }],
        load: async () => (await import('../exchange/transfer-commands.ts')).exportAll,
      }),
      defineCommand('backups', {
        words: '[ACTION] [DIR]',
        does: 'Manage daily backups',
        options: ['keep', 'encrypt'],
        actions: {
          'set DIR': 'Back up to this folder every day',
          run: 'Back up now',
          'list [DIR]': 'List the backups in a folder',
          off: 'Turn off daily backups and keep the existing ones',
          'delete-plain': 'Delete the unencrypted backups that encrypted ones have replaced',
          'keep-plain': 'Keep those unencrypted backups',
        },
        more: `Without an action, shows the backup folder and the last backup. To restore a backup, use "ringleaf
import FILE". The passphrase is read from RINGLEAF_BACKUP_PASSPHRASE or the terminal. On an encrypted device, a
new folder needs a passphrase or --encrypt false.`,
        examples: ['ringleaf backups set ./backups --keep 14', 'ringleaf backups run'],
        forms: [
          {
            options: ['keep', 'encrypt'],
            applies: 'to "backups set"',
            when: ({ words: [action] }) => action === 'set',
          },
        ],
        load: async () => (await import('../exchange/backup-commands.ts')).backups,
      }),
    ],
  },
];
