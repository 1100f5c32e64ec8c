/** Calls that configure this device: its names, its machine id, its key and its phones. */
import * as v from 'valibot';
import { PASSPHRASE_CHARS_MAX, PASSPHRASE_CHARS_MIN } from '../../../p2p/bounds.ts';
import type { AccessInfo, KeyChoice, MachineInfo, PersonChange, PhoneRegistry } from '../../contract/index.ts';
import { defineCalls } from '../engine/call.ts';
import { optionalFlag, hexId, noParams, optional, person, displayNameSchema } from '../formats/schemas.ts';
import type { NameChange } from './own-names.ts';

export interface DeviceHost {
  readonly name: string;
  /** The device's user; `null` if none was given. */
  readonly person: string | null;
  readonly phones: PhoneRegistry;
  readonly session: { readonly people: { renamed(change: PersonChange): void } };
  /** @throws ApiError `BAD_REQUEST`, `OVERLOADED`, `STORE_READ_ONLY`. */
  rename(change: NameChange): Promise<void>;
  machine(): MachineInfo;
  /** @throws ApiError `OVERLOADED`, `STORE_READ_ONLY`. */
  setMachine(own: boolean): Promise<MachineInfo>;
  /** @throws ApiError `KEYCHAIN_UNAVAILABLE`. */
  protectKey(choice: KeyChoice): Promise<AccessInfo>;
}

/** Each step has its own message, because Valibot's default messages quote the input. */
const passphrase = v.pipe(
  v.string('a text'),
  v.check(
    (text) => text.length >= PASSPHRASE_CHARS_MIN && text.length <= PASSPHRASE_CHARS_MAX,
    `${PASSPHRASE_CHARS_MIN} to ${PASSPHRASE_CHARS_MAX} characters`,
  ),
);

const keyChoice = v.pipe(
  v.strictObject({ passphrase: optional(v.nullable(passphrase)), keychain: optional(v.literal(true)) }),
  v.rawTransform(({ dataset, addIssue, NEVER }): KeyChoice => {
    const { passphrase, keychain } = dataset.value;
    if (passphrase === undefined && keychain === true) return { keychain };
    if (passphrase !== undefined && keychain === undefined) return { passphrase };
    addIssue({ message: 'either passphrase or keychain' });
    return NEVER;
  }),
);

const filePath = v.pipe(v.string(), v.nonEmpty('a path'), v.maxLength(4_096));

export const DEVICE_CALLS = defineCalls<DeviceHost>()({
  rename: {
    needs: 'reader',
    params: v.strictObject({ name: optional(displayNameSchema()), person: optional(person), samePerson: optionalFlag }),
    http: { method: 'PUT', path: '/v1/names', summary: 'Set the names of this device and its user' },
    async handle(host, change) {
      await host.rename(change);
      return { name: host.name, person: host.person };
    },
  },
  machine: {
    needs: 'reader',
    params: noParams,
    http: { method: 'GET', path: '/v1/machine', summary: 'Read the machine id of this member' },
    handle: (host) => host.machine(),
  },
  setMachine: {
    needs: 'reader',
    params: v.strictObject({ own: v.boolean() }),
    http: { method: 'PUT', path: '/v1/machine', summary: 'Give this member a machine id of its own, or reset it' },
    handle: (host, { own }) => host.setMachine(own),
  },
  protectKey: {
    needs: 'reader',
    params: keyChoice,
    http: {
      method: 'PUT',
      path: '/v1/key-protection',
      summary: 'Choose how the device key is protected',
      errors: ['KEYCHAIN_UNAVAILABLE'],
    },
    handle: (host, choice) => host.protectKey(choice),
  },
  phones: {
    needs: 'reader',
    params: noParams,
    http: { method: 'GET', path: '/v1/phones', summary: 'List the phones' },
    handle: (host) => host.phones.list(),
  },
  addPhone: {
    needs: 'reader',
    params: v.strictObject({
      name: displayNameSchema(),
      host: optional(v.pipe(v.string(), v.ip('an IP address'))),
      readOnly: optionalFlag,
      person: optional(person),
    }),
    http: { method: 'POST', path: '/v1/phones', summary: 'Create a link that admits one phone' },
    handle: (host, phone) => host.phones.add(phone),
  },
  changePhone: {
    needs: 'reader',
    params: v.pipe(
      v.strictObject({
        phoneId: hexId(16),
        readOnly: optionalFlag,
        person: optional(person),
        samePerson: optionalFlag,
      }),
      v.check((change) => 'readOnly' in change || 'person' in change, 'readOnly or person'),
    ),
    http: {
      method: 'PUT',
      path: '/v1/phones/:phoneId',
      summary: 'Choose who uses a phone, and whether it may only read',
      errors: ['NOT_FOUND'],
    },
    async handle(host, { phoneId, samePerson, ...change }) {
      const before = host.phones.list().phones.find((one) => one.phoneId === phoneId && one.seenAt !== null);
      const phones = await host.phones.change(phoneId, change);
      if (before !== undefined && change.person !== undefined)
        host.session.people.renamed({ from: before.person, to: change.person ?? host.person, samePerson, phoneId });
      return phones;
    },
  },
  removePhone: {
    needs: 'reader',
    params: v.strictObject({ phoneId: hexId(16) }),
    http: {
      method: 'DELETE',
      path: '/v1/phones/:phoneId',
      summary: 'Revoke the key of a phone',
      errors: ['NOT_FOUND'],
    },
    handle: (host, { phoneId }) => host.phones.remove(phoneId),
  },
  phoneTls: {
    needs: 'reader',
    params: noParams,
    http: { method: 'GET', path: '/v1/phone-tls', summary: 'Show the certificate for phones' },
    handle: (host) => host.phones.tls(),
  },
  setPhoneTls: {
    needs: 'reader',
    params: v.strictObject({
      name: v.pipe(v.string(), v.maxLength(254)),
      certFile: filePath,
      keyFile: optional(filePath),
    }),
    http: {
      method: 'PUT',
      path: '/v1/phone-tls',
      summary: 'Serve phones over HTTPS, and revoke keys issued without it',
    },
    handle: (host, choice) => host.phones.setTls(choice),
  },
  removePhoneTls: {
    needs: 'reader',
    params: noParams,
    http: { method: 'DELETE', path: '/v1/phone-tls', summary: 'Switch HTTPS for phones off, and revoke their keys' },
    handle: (host) => host.phones.setTls(undefined),
  },
});
