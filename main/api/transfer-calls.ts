export { transferCalls } from '../../test/unit/main/api/transfer-calls.ts';
