/**
 * A note embeds a table's view as `![label](view:BUCKET/VIEW-ID)`. Both names outlive a rename.
 * An empty id means all rows.
 */
import { percentDecode, encodedPart, type WrittenTarget } from '../../../main/shared/links/targets.ts';
import type { Embed } from '../files/picture-store.ts';

export interface ViewName {
  readonly bucket: string;
  readonly view: string;
}

export interface LabelledView extends ViewName {
  readonly label: string;
}

export interface ViewSource {
  list(): Promise<readonly LabelledView[]>;
  load(name: ViewName): Promise<Embed>;
  open(name: ViewName): void;
}

let source = (): Promise<ViewSource> => Promise.reject(new TypeError('provideViews'));

/** Tables lie in a higher layer than notes, so the window provides them at its start. */
export function provideViews(load: typeof source): void {
  source = load;
}

export function viewSource(): Promise<ViewSource> {
  return source();
}

export function viewLink({ bucket, view, label }: LabelledView): string {
  const words = label.replaceAll(/[\s|]+/g, ' ').replaceAll(/[\\[\]`<]/g, '\\$&');
  return `![${words}](view:${encodedPart(bucket)}/${encodedPart(view)})`;
}

export function viewOf({ kind, target }: WrittenTarget): ViewName | undefined {
  const [, bucket, view = ''] = /^view:([^/]+)\/(.*)$/.exec(target) ?? [];
  return kind === 'address' && bucket !== undefined
    ? { bucket: percentDecode(bucket), view: percentDecode(view) }
    : undefined;
}

export function viewLoader(target: WrittenTarget): (() => Promise<Embed>) | undefined {
  const name = viewOf(target);
  return name && (async () => (await source()).load(name));
}
