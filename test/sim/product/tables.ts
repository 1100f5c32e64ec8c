/** Stocktakings, and jobs that change many rows of a table. */
import type { RecordChange } from '../../../main/contract/index.ts';
import { withField } from '../../../main/shared/fields/record.ts';
import { contentOf, edited, kindOf } from './content.ts';
import { type Content, folderOf } from './model.ts';
import type { Operation } from './operation.ts';
import { type Person, skip } from './person.ts';
import { type Item, itemOf, nameOf } from './view.ts';

export const TABLE_OPERATIONS: Readonly<Record<string, Operation>> = {
  /** Types a number over a count. The takings that the person has not seen still apply. */
  stocktake: {
    weight: 3,
    draw: (choose) => [choose.thing('row')],
    run(person, thing) {
      const item = person.open(thing);
      return person.save(item, withField(item.texts[0]!, 'stock', `${person.now.step * 1_000_000}`));
    },
  },
  /** Sets one field in all rows of a folder. */
  'fill-column': tableChange(({ now }, { place, texts }) => {
    const change = { key: nameOf(place).key, fields: [{ field: fieldOf(now.step), to: `"w${now.step}"` }] };
    return { change, after: contentOf([edited(texts[0]!, now.step)]) };
  }),
  /** Reverts the field wherever it still has the job's value, and keeps later changes of other fields. */
  'undo-fill': {
    weight: 3,
    isBasic: true,
    draw: (choose) => [choose.own(choose.person.world.fills)],
    async run(person, number) {
      const { api, model, world, now } = person;
      const step = Number(number);
      const { id, rows } = world.fills.get(step) ?? skip();
      if (step < model.expiredAt) skip();
      await person.finish(await api.undoJob({ id }));
      world.fills.delete(step);
      world.jobs.delete(now.step);
      await person.review((thing, row) => {
        const old = itemOf(rows, thing);
        if (old === undefined || row?.content.tokens.includes(`w${step}`) !== true) return undefined;
        const former = String(JSON.parse(old.texts[0]!)[fieldOf(step)]);
        const reverted = contentOf(row.texts.map((text) => text.replace(`"w${step}"`, `"${former}"`)));
        return row.isConflict ? [reverted, row.content] : [reverted];
      });
    },
  },
  'delete-rows': tableChange((_, { place, context }) => ({
    change: { key: nameOf(place).key, delete: true, context },
  })),
};

/** The field that an edit in this step writes. */
function fieldOf(step: number): string {
  return Object.keys(JSON.parse(edited('{}', step)) as object)[0]!;
}

/** @param plan Returns the change of a row, and its predicted content unless it is deleted. */
function tableChange(plan: (person: Person, row: Item) => { change: RecordChange; after?: Content }): Operation {
  return {
    weight: 2,
    isJob: true,
    draw: (choose) => [folderOf(choose.person.find(choose.thing('row')).place)],
    async run(person, folder) {
      const rows = person.at(folder).filter(({ place, isConflict }) => kindOf(place) === 'row' && !isConflict);
      const records = rows.length > 0 ? rows.map((row) => plan(person, row).change) : skip();
      await person.finish(await person.api.startTableChange({ bucket: nameOf(folder).bucket, records }));
      await person.review((thing, row) => (itemOf(rows, thing) ? [plan(person, row!).after] : undefined));
      const { world, now } = person;
      const job = world.jobs.get(now.step);
      if (job === undefined || 'delete' in records[0]!) return;
      world.fills.set(now.step, { ...job, rows });
      world.jobs.delete(now.step);
    },
  };
}
