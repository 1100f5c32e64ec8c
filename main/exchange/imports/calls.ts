/** Calls that import folders, archives and the exports of other apps. */
import { isAbsolute } from 'node:path';
import * as v from 'valibot';
import type { FileImport } from '../../contract/index.ts';
import { defineCalls } from '../../base/engine/call.ts';
import {
  bucket,
  optionalFlag,
  jobParams,
  list,
  noParams,
  optional,
  parsedString,
  prefix,
  text,
} from '../../base/formats/schemas.ts';
import { decodeValue } from '../../base/formats/values.ts';
import type { Jobs } from '../../base/runtime/jobs.ts';
import type { ExpiryPorts } from '../../data/expiry/scan.ts';
import { expiryWarnings } from '../../data/expiry/warnings.ts';
import { withoutPhrases } from '../../data/jobs/calls.ts';
import { CONFLICT_OPTIONS } from '../sheets/changes/conflict-options.ts';
import { CODE_PAGES } from '../../shared/code-pages.ts';
import type { ImportJob } from './import-job.ts';
import type { Imports } from './imports.ts';

export interface ImportsHost {
  readonly session: { readonly imports: Imports; readonly jobs: Jobs; readonly expiry: ExpiryPorts };
}

const PATHS_MAX = 10_000;
const UPLOADS_MAX = 1_000;
const PATH_CHARS_MAX = 32_767;
/** A socket's frame is the tighter bound. */
const UPLOAD_BYTES_MAX = 8 * 1024 * 1024;

const absolutePath = v.pipe(
  text(PATH_CHARS_MAX),
  v.check((path) => isAbsolute(path) && !path.includes('\0'), 'an absolute path'),
);
const paths = v.pipe(list(absolutePath, PATHS_MAX), v.minLength(1));
const target = { bucket, prefix: optional(prefix) };
export const codePage = v.pipe(
  v.number(),
  v.check((page) => CODE_PAGES.some((one) => one === page), `one of ${CODE_PAGES.join(', ')}`),
);
const uploadedFile = v.strictObject({
  path: text(PATH_CHARS_MAX),
  bytes: parsedString((encoded) => decodeValue(encoded, 'base64', UPLOAD_BYTES_MAX)),
  modifiedMs: optional(v.number()),
});

function action(name: string, summary: string) {
  const path = `/v1/imports/:id/${name}` as const;
  return { method: 'POST', path, summary, errors: ['NOT_FOUND'], query: {}, body: withoutPhrases } as const;
}

function start({ session: { imports } }: ImportsHost, id: string, work: (job: ImportJob) => void): FileImport {
  const job = imports.get(id);
  work(job);
  return job.info;
}

export const IMPORT_CALLS = defineCalls<ImportsHost>()({
  openFileImport: {
    needs: 'editor',
    params: v.strictObject({ ...target, paths: optional(paths) }),
    handle: (host, params) => host.session.imports.create({ ...params, fallback: true, titles: true }).info,
  },
  startFileImport: {
    needs: 'editor',
    params: v.strictObject({
      ...target,
      paths,
      dryRun: optionalFlag,
      fallback: optionalFlag,
      bringBack: optionalFlag,
      onConflict: CONFLICT_OPTIONS.onConflict,
      titles: optionalFlag,
      codePage: optional(codePage),
    }),
    http: {
      method: 'POST',
      path: '/v1/imports',
      summary: 'Start importing files or folders of this device',
      body: withoutPhrases,
    },
    async handle(host, { dryRun, ...params }) {
      const warnings = await expiryWarnings(host.session.expiry, [params.bucket]);
      const { id } = host.session.imports.create(params).info;
      return { ...start(host, id, (job) => (dryRun === true ? job.preview() : job.run())), ...warnings };
    },
  },
  uploadFileImport: {
    needs: 'editor',
    params: v.strictObject({
      ...jobParams.entries,
      files: list(uploadedFile, UPLOADS_MAX),
      unreadable: optional(list(text(PATH_CHARS_MAX), UPLOADS_MAX)),
    }),
    async handle(host, { id, files, unreadable = [] }) {
      const job = host.session.imports.get(id);
      await Promise.all(files.map(({ path, bytes, modifiedMs }) => job.upload(path, [bytes], modifiedMs)));
      job.skip(unreadable);
      return {};
    },
  },
  previewFileImport: {
    needs: 'editor',
    params: v.strictObject({
      ...jobParams.entries,
      bucket: optional(bucket),
      prefix: optional(prefix),
      codePage: optional(codePage),
      bringBack: optionalFlag,
      onConflict: CONFLICT_OPTIONS.onConflict,
    }),
    handle: (host, { id, ...chosen }) => start(host, id, (job) => job.preview(chosen)),
  },
  runFileImport: {
    needs: 'editor',
    params: jobParams,
    http: action('run', 'Write a previewed import, or continue a stopped one'),
    handle: (host, { id }) => start(host, id, (job) => job.run()),
  },
  awaitFileImport: {
    needs: 'reader',
    params: jobParams,
    http: {
      method: 'GET',
      path: '/v1/imports/:id',
      summary: 'Wait briefly for an import, and read its progress',
      errors: ['NOT_FOUND'],
      body: withoutPhrases,
    },
    async handle(host, { id }) {
      const awaited = host.session.imports.get(id);
      await awaited.job.progress();
      return awaited.info;
    },
  },
  fileImports: {
    needs: 'reader',
    params: noParams,
    http: {
      method: 'GET',
      path: '/v1/imports',
      summary: 'List the imports of files on this device',
      body: withoutPhrases,
    },
    handle: (host) => ({ imports: host.session.imports.list() }),
  },
  stopFileImport: {
    needs: 'reader',
    params: jobParams,
    http: action('stop', 'Stop an import'),
    async handle(host, { id }) {
      const stopped = host.session.imports.get(id);
      await stopped.job.stop();
      return stopped.info;
    },
  },
  undoFileImport: {
    needs: 'editor',
    params: jobParams,
    http: action('undo', 'Start undoing an import'),
    async handle(host, { id }) {
      const undone = host.session.imports.get(id);
      await undone.undo();
      return undone.info;
    },
  },
});
