/** Importing a locale registers it with Moment, and exports nothing. */
declare module 'moment/locale/*';
