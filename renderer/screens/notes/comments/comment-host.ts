import { createContext } from 'svelte';
import type { GroupNames } from '../../../../src/notes/markdown/agenda/mentions.ts';
import type { Person } from '../../../ui/people/person.ts';

/** Everything that the comments need from the app, or from the page of a visitor. */
export interface CommentHost {
  /** The name under new comments. */
  readonly ownName: string;
  readonly people: readonly Pick<Person, 'name' | 'color' | 'initials'>[];
  /** The names that complete an `@`. */
  readonly mentionable: readonly string[];
  readonly names: GroupNames;
  /** The button that leads to the next thread. */
  readonly next: { readonly label: string; readonly title: string };
  openLink(address: string): void;
  /** Tells the person how to undo this. */
  announce(removal: 'deleted' | 'resolved'): void;
}

export const [useCommentHost, provideCommentHost] = createContext<CommentHost>();
