/** Exports that people import again later, and duplicates that they undo. */
import { join } from 'node:path';
import { demandSame } from './laws.ts';
import { saw } from './model.ts';
import type { Operation } from './operation.ts';
import { skip } from './person.ts';
import { hasLeft } from './predictions.ts';
import { type Item, itemOf, nameOf, viewOf } from './view.ts';

export const ROUND_TRIP_OPERATIONS: Readonly<Record<string, Operation>> = {
  'export-folder': {
    weight: 3,
    draw: (choose) => [choose.bucket()],
    async run(person, bucket) {
      const { api, world, now } = person;
      const view = person.at(`${bucket}/`);
      // An export gives each version of a conflict a file of its own.
      if (view.length === 0 || view.some(({ isConflict }) => isConflict)) skip();
      const dir = join(world.team.dir, `export-${now.step}`);
      await person.finish(await api.startFolderExport({ bucket, dir, reachable: true }));
      world.exports.set(now.step, { ...now, bucket, dir, view });
    },
  },
  /** A thing has only one place in the model, so the copy is compared and undone in one step. */
  'duplicate-and-undo': {
    weight: 2,
    draw: (choose) => [choose.bucket()],
    async run(person, bucket) {
      const { api, world, now } = person;
      const items = person.at(`${bucket}/`);
      if (items.length === 0 || !world.isWhole) skip();
      const title = `copy${now.step}`;
      const { id } = await person.finish(await api.duplicateFolder({ bucket, title }));
      world.jobs.delete(now.step);
      await world.settle();
      const copies = (await viewOf(api)).filter(({ place }) => nameOf(place).bucket === title);
      const spell = ({ place, content }: Item): string => JSON.stringify([nameOf(place).key, content]);
      // A value that conflicts only with a deletion is copied.
      const single = items.filter(({ texts, place }) => texts.length === 1 && person.at(place).length === 1);
      const [copied, expected] = [copies, single].map((all) => all.map(spell));
      demandSame('effect', 'the copy', copied!, expected!);
      await api.awaitJob({ id: (await api.undoJob({ id })).id });
      await api.emptyTrash({ bucket: title });
      await world.settle();
      await person.review(() => undefined);
    },
  },
  /** No file is newer than its record, so each live thing stays as and where it is. Only deleted things may return. */
  'import-export': {
    weight: 4,
    isBasic: true,
    isJob: true,
    draw: (choose) => [choose.among(choose.person.world.exports.keys())],
    async run(person, step) {
      const { api, model, world, now } = person;
      const made = world.exports.get(Number(step)) ?? skip();
      if (!saw(now, made)) skip();
      await person.finish(await api.startFileImport({ bucket: made.bucket, paths: [made.dir], fallback: true }));
      await person.review(
        (thing, item) => {
          const isDeleted = item === undefined && !(hasLeft(person, thing) && made.step > model.expiredAt);
          return isDeleted ? [itemOf(made.view, thing)?.content, undefined] : undefined;
        },
        {
          isRollback: true,
          places: (thing, item) =>
            item ? undefined : made.view.filter((one) => one.thing === thing).map(({ place }) => place),
        },
      );
    },
  },
};
