import { dialFirst } from './client/preconnect.ts';

dialFirst();
