/** The main process checks few values, so compiling its schemas would only delay the start. Import this before any schema. */
import { z } from 'zod';

z.config({ jitless: true });
