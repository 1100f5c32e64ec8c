/** Groups the team's computers and phones by person. */
import type { DeviceSelection, MemberInfo, Person, PersonDevice, PhoneInfo } from '../../../../main/contract/index.ts';
import type { PeopleState } from '../../../context/people.svelte.ts';
import { visible } from '../../../../main/shared/visible.ts';

export interface Phone extends Pick<PersonDevice, 'name' | 'memberId' | 'pending'> {
  readonly readOnly: boolean;
  readonly phoneId: string;
  /** Whether the phone connects through this computer. */
  readonly isLocal: boolean;
}

export interface DeviceGroup {
  /** `null` for the devices without a person. */
  readonly person: Person | null;
  readonly members: readonly MemberInfo[];
  readonly phones: readonly Phone[];
}

/**
 * Devices without a known person go into the last group, and empty groups are omitted.
 * @param localPhones This computer's phones. They include unscanned codes, which `people` lacks.
 */
export function groupDevices(
  people: Pick<PeopleState, 'all' | 'unnamed' | 'me' | 'find'>,
  members: readonly MemberInfo[],
  localPhones: readonly PhoneInfo[],
): readonly DeviceGroup[] {
  const self = members.find((member) => member.self)?.memberId ?? '';
  const owners = new Map(
    people.all.flatMap((person) =>
      person.devices.filter(({ kind }) => kind === 'computer').map(({ memberId }) => [memberId, person] as const),
    ),
  );
  const phonesOf = (person: Person | null): readonly Phone[] => [
    ...localPhones
      .filter((phone) => (people.find(phone.person ?? people.me ?? '') ?? null) === person)
      .map(({ phoneId, name, readOnly }) => ({ phoneId, name, memberId: self, readOnly, isLocal: true })),
    ...(person?.devices ?? people.unnamed).flatMap(({ phoneId, name, memberId, access, pending }) =>
      phoneId === undefined || memberId === self
        ? []
        : [{ phoneId, name, memberId, readOnly: access === 'reader', isLocal: false, ...(pending && { pending }) }],
    ),
  ];
  return [...people.all, null]
    .map((person) => ({
      person,
      members: members.filter(({ memberId }) => (owners.get(memberId) ?? null) === person),
      phones: phonesOf(person),
    }))
    .filter((group) => group.members.length + group.phones.length > 0);
}

export function selectionOf({ members, phones }: DeviceGroup): DeviceSelection {
  return {
    members: members.map(({ memberId }) => memberId),
    phones: phones.map(({ memberId, phoneId }) => ({ memberId, phoneId })),
  };
}

export interface KnownPerson {
  readonly name: string;
  readonly devices: readonly string[];
}

/** The people who have a device other than the computer `self` and its phones. */
export function knownPeople(people: readonly Person[], self: string | undefined): readonly KnownPerson[] {
  return people
    .map(({ name, devices }) => ({
      name,
      devices: devices.filter(({ memberId }) => memberId !== self).map((device) => visible(device.name)),
    }))
    .filter(({ devices }) => devices.length > 0);
}
