export { setNewest } from '../../../p2p/maps.ts';
