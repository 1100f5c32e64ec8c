/** Groups the team's computers and phones by person. */
import type { MemberInfo, Person, PersonDevice } from '../../../../main/contract/index.ts';
import { visible } from '../../../../main/shared/visible.ts';

export interface Phone extends PersonDevice {
  readonly phoneId: string;
  /** A computer can change only the phones that connect through it. */
  readonly isLocal: boolean;
}

export interface DeviceGroup {
  /** `null` for the devices without a person. */
  readonly person: Person | null;
  readonly members: readonly MemberInfo[];
  readonly phones: readonly Phone[];
}

/** The lists load separately, so a member that `people` lacks goes into the last group. Empty groups are omitted. */
export function groupDevices(
  people: readonly Person[],
  unnamed: readonly PersonDevice[],
  members: readonly MemberInfo[],
): readonly DeviceGroup[] {
  const self = members.find((member) => member.self)?.memberId;
  const owners = new Map(
    people.flatMap((person) =>
      person.devices.filter(({ kind }) => kind === 'computer').map(({ memberId }) => [memberId, person] as const),
    ),
  );
  return [...people, null]
    .map((person) => ({
      person,
      members: members.filter(({ memberId }) => (owners.get(memberId) ?? null) === person),
      phones: (person?.devices ?? unnamed).flatMap(({ phoneId, ...device }) =>
        phoneId === undefined ? [] : [{ ...device, phoneId, isLocal: device.memberId === self }],
      ),
    }))
    .filter((group) => group.members.length + group.phones.length > 0);
}

export function localPhoneIds({ phones }: DeviceGroup): readonly string[] {
  return phones.filter(({ isLocal }) => isLocal).map(({ phoneId }) => phoneId);
}

/** The displayed names of a person's devices, without the computer `self` and its phones. */
export function otherDevices(person: Person, self: string | undefined): readonly string[] {
  return person.devices.filter(({ memberId }) => memberId !== self).map(({ name }) => visible(name));
}
