export { PHONE_CALL_NAMES } from '../calls.ts';
