/** Work on a row while one of its fields is disputed, and on a note that is. */
import type { Params, ReadResult } from '../../../main/contract/index.ts';
import { withField } from '../../../main/shared/fields/record.ts';
import { demand } from '../checkers/violation.ts';
import type { Choices } from './choices.ts';
import { contentOf, drafted, edited, type Kind, kindOf, SLOTS, valueOf } from './content.ts';
import type { Operation } from './operation.ts';
import { TAKINGS_MAX } from './operations.ts';
import { type Person, skip } from './person.ts';
import { type Item, nameOf, textsOf } from './view.ts';

export const DISPUTE_OPERATIONS: Readonly<Record<string, Operation>> = {
  /** Always sets the same field, so that people who are apart disagree. */
  quote: {
    weight: 2,
    draw: (choose) => [choose.thing('row')],
    run(person, thing) {
      const item = person.open(thing);
      return person.save(item, withField(item.texts[0]!, 'quote', `${person.now.step}`));
    },
  },
  'edit-in-conflict': {
    weight: 3,
    draw: (choose) => drawInConflict(choose, 'row'),
    async run(person, thing) {
      const { step } = person.now;
      const item = person.find(thing);
      const field = `slot${step % SLOTS}`;
      const { siblings } = await amend(person, item, field, { fields: [{ field, to: `"w${step}"` }] });
      const texts = textsOf(siblings);
      demand(
        texts.every((text) => text.includes(`"w${step}"`)),
        'effect',
        () => `a version of ${thing} lacks w${step}`,
      );
      const { tokens } = contentOf(item.texts.map((text) => edited(text, step)));
      const { place, content } = item;
      // Each sibling gets a version, and may get another when amendments are joined.
      const drafts = 2 * siblings.length - 1;
      person.record(thing, {
        kind: 'write',
        place,
        before: content,
        after: { ...content, tokens },
        fields: [field],
        drafts,
      });
    },
  },
  /** Like `quote`, for a line of a note. */
  reword: {
    weight: 0,
    draw: (choose) => [choose.thing('note')],
    async run(person, thing) {
      const { place, texts, context, content } = person.open(thing);
      await person.put(place, texts[0]!.replace(/^end 0.*$/m, `end 0 of step ${person.now.step}`), context);
      person.record(thing, { kind: 'write', place, before: content, after: content, fields: ['end0'] });
    },
  },
  /** Keeps the first version as it is, so that people who are apart resolve alike. */
  'choose-first': {
    weight: 0,
    draw: (choose) => drawInConflict(choose, 'note'),
    run(person, thing) {
      const item = person.find(thing);
      return person.at(item.place).length > 1 || item.texts.length < 2 ? skip() : person.save(item, item.texts[0]!);
    },
  },
  /** Saves a draft and then an edit in the person's own version, or else in the first. The mix `typing` draws it. */
  'type-in-conflict': {
    weight: 0,
    draw: (choose) => drawInConflict(choose, 'note'),
    async run(person, thing) {
      const { api, device, now } = person;
      const { place } = person.find(thing);
      if (person.at(place).length > 1) skip();
      const read = () => api.get({ ...nameOf(place), r: 'one', here: true, contexts: true });
      await api.mergeItself(nameOf(place));
      const before = await read();
      const values = before.siblings.filter(({ deleted }) => !deleted);
      const own = values.find(({ writtenByName }) => writtenByName === device.name) ?? values[0] ?? skip();
      const text = edited(own.value!, now.step);
      let context = own.context ?? skip();
      for (const value of [drafted(own.value!, now.step, 1), text])
        ({ context } = await api.put({
          ...nameOf(place),
          ...valueOf(place, value),
          context,
          keepApart: true,
          fallback: true,
        }));
      const [expected, actual] = [
        before.siblings.map((one) => (one === own ? { ...one, value: text } : one)),
        (await read()).siblings,
      ].map((siblings) =>
        siblings
          .map(({ value, origin }) => `${value} ${origin === 'apart'}`)
          .toSorted()
          .join(),
      );
      demand(actual === expected, 'effect', () => `the versions of ${thing} are ${actual}, not ${expected}`);
      person.record(thing, {
        kind: 'write',
        place,
        before: contentOf([own.value!]),
        after: contentOf([text]),
        drafts: 1,
      });
    },
  },
  'take-in-conflict': {
    weight: 2,
    draw: (choose) => drawInConflict(choose, 'row'),
    async run(person, thing) {
      const item = person.find(thing);
      const takings = [...person.model.things.values()].flat().filter(({ kind }) => kind === 'count').length;
      const amount = takings < TAKINGS_MAX ? -(3 ** takings) : skip();
      await amend(person, item, 'stock', { fields: [], add: [{ field: 'stock', amount: `${amount}` }] });
      const { place, content } = item;
      const after = { ...content, count: content.count + amount };
      person.record(thing, { kind: 'count', place, before: content, after, drafts: 1 });
    },
  },
};

function drawInConflict(choose: Choices, kind: Kind): readonly string[] {
  const items = choose.person.view.filter(({ place, isConflict }) => isConflict && kindOf(place) === kind);
  return [choose.among(items.map(({ thing }) => thing))];
}

/** Skips a locked row and a disputed field, as the window does. Returns the read after the patch. */
async function amend(
  { api }: Person,
  { thing, place }: Item,
  field: string,
  changes: Pick<Params<'patch'>, 'fields' | 'add'>,
): Promise<ReadResult> {
  const read = () => api.get({ ...nameOf(place), r: 'one', here: true, inConflict: true });
  const before = await read();
  const { disputed = [] } = before;
  if (disputed.length === 0 || disputed.includes(field)) skip();
  await api.patch({ ...nameOf(place), ...changes, inConflict: true, fallback: true });
  const after = await read();
  const [was, is] = [before, after].map((one) => describeDispute(one, disputed));
  demand(was === is, 'effect', () => `the dispute of ${thing} was ${was}, and is ${is}`);
  return after;
}

/** The disputed fields, and their changed values with the authors. */
function describeDispute({ siblings, base, disputed = [] }: ReadResult, fields: readonly string[]): string {
  const valueIn = (text: string | null | undefined, field: string): string =>
    JSON.stringify((JSON.parse(text ?? '{}') as Record<string, unknown>)[field]);
  const values = siblings.flatMap(({ value, writtenByName }) =>
    fields
      .filter((field) => valueIn(value, field) !== valueIn(base?.value, field))
      .map((field) => `${field} ${valueIn(value, field)} by ${writtenByName}`),
  );
  return [...disputed, ...values].toSorted().join(', ');
}
