/** Gives everyone who has signed a comment in a note an avatar and a colour. */
import { createContext } from 'svelte';
import type { ReviewerLooks } from '../editor/comments/reviewer-looks.ts';
import { initialOf } from '../ui/people/initials.ts';
import { nextColor, type Person } from '../ui/people/person.ts';
import { displayName } from './author-name.ts';
import type { CommentHost } from './comment-host.ts';

export type Reviewer = Pick<Person, 'name' | 'color' | 'initials'>;

export class Reviewers {
  readonly #host: Pick<CommentHost, 'names' | 'people' | 'sign'>;
  /** Visitors, former members and the authors of a Word review. Each keeps their colour while the note is open. */
  readonly #outsiders = new Map<string, Reviewer>();

  constructor(host: Pick<CommentHost, 'names' | 'people' | 'sign'>) {
    this.#host = host;
  }

  /** `signed` is the name in a signature, which its author may have changed since. */
  of(signed: string): Reviewer {
    const { names, people } = this.#host;
    const present = names.presentName(signed);
    const name = displayName(present);
    const member = people.find((each) => each.name === name);
    if (member !== undefined) return member;
    const outsider = this.#outsiders.get(present) ?? {
      name,
      color: nextColor([...people, ...this.#outsiders.values()]),
    };
    this.#outsiders.set(present, outsider);
    return { ...outsider, name };
  }

  colorOf(signed: string): string {
    return `var(--p${this.of(signed).color + 1})`;
  }

  /** Caches its answers, because the editor asks for each visible suggestion after each keystroke. */
  forEditor(): ReviewerLooks {
    const known = new Map<string, ReturnType<ReviewerLooks['of']>>();
    return {
      ownColor: this.colorOf(this.#host.sign('').name),
      of: (signed) => {
        let look = known.get(signed);
        if (look === undefined) {
          const { name, initials = initialOf(name) } = this.of(signed);
          look = { name, initials, color: this.colorOf(signed) };
          known.set(signed, look);
        }
        return look;
      },
    };
  }
}

export const [useReviewers, provideReviewers] = createContext<Reviewers>();
