/**
 * Replaces the MCP library's defaults for Node in the build. The library validates JSON Schema only for features that
 * Ringleaf does not use, so its small validator is bundled instead of Ajv.
 */
export { CfWorkerJsonSchemaValidator as DefaultJsonSchemaValidator } from '@modelcontextprotocol/server/validators/cf-worker';
export { default as process } from 'node:process';
