/** The options of `start`. The member, the desktop app and the Debian command all parse them. */
export const TEXT_OPTIONS = [
  'data-dir',
  'team',
  'name',
  'person',
  'create-team',
  'join',
  'http',
  'tls-cert',
  'tls-key',
  'phones',
  'zone',
  'weight',
  'machine',
  'partitions',
] as const;
export const LIST_OPTIONS = ['listen', 'peer', 'announce', 'http-host'] as const;
export const FLAG_OPTIONS = [
  'no-mdns',
  'no-dht',
  'relay',
  'keep-everything',
  'open',
  'hide-token',
  'wait-if-locked',
  'new-identity',
  'recover',
] as const;
