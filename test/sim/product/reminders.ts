/** A person presses Done on a row's service date, undoes that, and presses it again. */
import { hasCode, readKey } from '../../../main/shared/reads.ts';
import { demand } from '../checkers/violation.ts';
import { contentOf, differingFields, SLOTS } from './content.ts';
import type { Operation } from './operation.ts';
import { skip } from './person.ts';
import { nameOf } from './view.ts';

/** Too far ahead to be among the due dates that the laws check. */
const DATE = '2900-01-01';

export const PRESS_DONE: Operation = {
  weight: 1,
  draw: (choose) => [choose.thing('row')],
  async run(person, thing) {
    const { api, now } = person;
    const { place, content, texts } = person.open(thing);
    const name = nameOf(place);
    const [field, state] = [`service${now.step}`, `outcome${now.step}`];
    const reminder = { repeat: { every: 1, unit: 'year' } } as const;
    await api.changeSchema({
      bucket: name.bucket,
      changes: [
        { column: state, set: { kind: 'text' } },
        { column: field, set: { kind: 'date', reminder, onDone: [{ field: state, value: 'serviced' }] } },
      ],
    });
    const fields = [
      { field, to: `"${DATE}"` },
      { field: `slot${now.step % SLOTS}`, to: `"w${now.step}"` },
    ];
    const patched = await api.patch({ ...name, fields, fallback: true }).catch((error: unknown) => {
      if (hasCode(error, 'HAS_SIBLINGS')) skip();
      throw error;
    });
    const text = patched.text ?? '';
    const written = { before: content, after: contentOf([text]), fields: differingFields([...texts, text]) };
    person.record(thing, { kind: 'write', place, ...written });

    const expect = async (date: string, value?: string): Promise<void> => {
      const stored = (await readKey(api, name)).siblings[0]?.value ?? '{}';
      const row = JSON.parse(stored) as Record<string, unknown>;
      demand(row[field] === date && row[state] === value, 'effect', () => `${stored} lacks ${date} and ${value}`);
    };
    const occurrence = { ...name, field, date: DATE };
    const { changes = [] } = await api.markDone(occurrence);
    await api.undoDone({ ...occurrence, changes });
    await expect(DATE);
    await api.markDone(occurrence);
    await expect('2901-01-01', 'serviced');
  },
};
