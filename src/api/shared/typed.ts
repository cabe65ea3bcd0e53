/** Stands for a type in a table, so that one declaration gives the names at run time and their types to the compiler. */
export interface Typed<T> {
  readonly type?: T;
}

export const typed = <T>(): Typed<T> => ({});

export type TypesOf<Table> = { [Name in keyof Table]: Table[Name] extends Typed<infer T> ? T : never };
