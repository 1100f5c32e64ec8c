/** Declares the commands for storage, the network and other programs. */
import { defineCommand, type CommandGroup } from '../command.ts';
import { COMPLETION } from './built-in.ts';

export const DEVICE_GROUPS: readonly CommandGroup[] = [
  {
    title: 'Storage',
    commands: [
      defineCommand('space', {
        does: 'Show disk usage for this device and the team',
        options: ['reachable'],
        examples: ['ringleaf space'],
        load: async () => (await import('../records/trash-commands.ts')).space,
      }),
      defineCommand('keep', {
        words: 'BUCKET [KEY]',
        does: 'Keep a file, folder or bucket on this device',
        options: ['folder', 'forget'],
        optionHelp: { forget: 'Stop keeping it on this device' },
        more: 'The local copy stays up to date as the files change.',
        examples: ['ringleaf keep files budget.csv'],
        load: async () => (await import('../records/local-commands.ts')).keep,
      }),
      defineCommand('keep-everything', {
        words: '[on|off]',
        does: "Keep all of the team's files on this device",
        actions: { on: 'Download and keep every file', off: 'Stop keeping every file' },
        more: `Without an action, lists the devices that keep everything. Turn this on for a device that stays
online. Once it is listed as complete, all files are available while other devices are offline.

The setting is saved. "ringleaf start --keep-everything" turns it on at every start.`,
        examples: ['ringleaf keep-everything on'],
        load: async () => (await import('../records/local-commands.ts')).keepEverything,
      }),
      defineCommand('local', {
        words: '[BUCKET [PREFIX]]',
        does: 'Show which files are stored on this device',
        options: ['bytes-max', 'after', 'limit', 'reachable'],
        examples: ['ringleaf local files'],
        forms: [{ options: ['after', 'limit'], applies: 'with BUCKET', when: ({ words }) => words.length > 0 }],
        load: async () => (await import('../records/local-commands.ts')).local,
      }),
    ],
  },
  {
    title: 'Network and replication',
    commands: [
      defineCommand('doctor', {
        does: 'Diagnose sync problems',
        examples: ['ringleaf doctor'],
        load: async () => (await import('../team/doctor-commands.ts')).doctor,
      }),
      defineCommand('dial', {
        words: 'HOST:PORT',
        does: 'Connect to a device by its address',
        options: ['forget'],
        optionHelp: { forget: 'Stop connecting to this address' },
        more: 'Enter an address such as 192.168.1.20:4001.',
        examples: ['ringleaf dial "$ADDRESS"'],
        load: async () => (await import('../team/doctor-commands.ts')).dial,
      }),
      defineCommand('relay', {
        words: '[on|off] [ADDRESS]',
        does: 'Relay traffic for members on other networks',
        actions: { 'on [ADDRESS]': 'Start relaying', off: 'Stop relaying' },
        more: `Without an action, shows whether this device is a relay, and its port. ADDRESS is the public HOST or
HOST:PORT. Use "" to clear it.`,
        examples: ['ringleaf relay', 'ringleaf relay off'],
        load: async () => (await import('../team/relay-command.ts')).relay,
      }),
      defineCommand('repair', {
        words: '[BUCKET]',
        does: 'Compare and repair all replicas now',
        options: ['bucket'],
        examples: ['ringleaf repair notes'],
        load: async () => (await import('../team/team-commands.ts')).repair,
      }),
      defineCommand('ring', {
        does: 'Show which members store each partition',
        options: ['summary', 'wide'],
        optionHelp: { wide: "Include the owners' names when piped" },
        examples: ['ringleaf ring --summary'],
        load: async () => (await import('../team/team-commands.ts')).ring,
      }),
      defineCommand('where', {
        words: 'BUCKET KEY',
        does: 'Show which members store a key',
        examples: ['ringleaf where stock drill.json'],
        load: async () => (await import('../records/where-command.ts')).where,
      }),
      defineCommand('machine', {
        words: '[own|reset]',
        does: "Show or change this member's machine id",
        actions: {
          own: 'Use a separate id, such as on a computer cloned from an image',
          reset: "Use the computer's id, or the one from --machine, again",
        },
        more: 'Members with the same machine id share one replica.',
        examples: ['ringleaf machine own'],
        load: async () => (await import('../team/machine-command.ts')).machine,
      }),
    ],
  },
  {
    title: 'Integrations',
    commands: [
      defineCommand('mcp', {
        does: 'Run a Model Context Protocol server for AI assistants',
        options: ['bucket', 'write'],
        optionHelp: { bucket: 'Give access to this bucket (repeatable)' },
        more: `Lets an assistant search, read and query folders. The assistant starts this command and communicates
over standard input and output. Anything it reads may be sent to its provider.`,
        examples: ['ringleaf mcp --bucket stock --bucket notes'],
        load: async () => (await import('../mcp/command.ts')).mcp,
      }),
      COMPLETION,
    ],
  },
];
