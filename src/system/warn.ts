/** Reports a problem that is worked around or retried. Code that the library runs takes this instead of importing the logger. */
export type Warn = (message: string) => void;
