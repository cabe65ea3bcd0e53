/** Actions for visitor links. Visitors attempt every operation, whether or not their link allows it. */
import type { SharedScope } from '../../../../src/api/contract.ts';
import { Writer } from '../../visitors/writer.ts';
import type { VisitorLink } from '../model/ledger.ts';
import { Skip } from '../model/world.ts';
import { noteAction } from './seen-note.ts';
import type { Actions, Turn } from './turn.ts';

export const sharedTag = 'work';
const maxOpenLinks = 3;
const patienceMs = 2_000;

export const visitors = {
  share: noteAction(async (seen, turn) => {
    if (openLinks(turn).length >= maxOpenLinks) throw new Skip();
    const scope = turn.random.pick<SharedScope>([
      { type: 'note', note: seen.note },
      { type: 'tag', tag: sharedTag },
      { type: 'all' },
    ]);
    const access = turn.random.pick(['read', 'suggest', 'write', 'write'] as const);
    seen.say(`${scope.type}, ${access}`);
    const { visit } = await turn.call('visits.create', { scope, access, duration: 'day' });
    const visitor = new Writer(turn.laptop, visit, `Mia${turn.step.id}`);
    visitor.opensNotes = true;
    turn.ledger.links.push({ visit, host: turn.laptop, scope, access, visitor });
    await unlessSilent(turn, visitor.connect());
  }),
  toggleSharedTag: noteAction(async (seen, turn) => {
    const notes = [seen.note];
    const method = seen.text.includes(`#${sharedTag}`) ? 'tags.remove' : 'tags.add';
    seen.say(method);
    turn.ledger.record(seen.note, 'given shared tag');
    if (method === 'tags.add') turn.mayEdit(notes);
    await turn.call(method, { tag: sharedTag, notes });
    await turn.call('visits.shareNow', { notes });
  }),
  async visit(turn) {
    const { visitor, access } = chooseLink(turn);
    const { visits } = await turn.call('visits.list', {});
    if (visits.length === 0) throw new Skip();
    if (!visits.some((line) => line.visitors.some(({ name }) => name === visitor.name)))
      await unlessSilent(turn, visitor.connect());
    await noteAction(async (seen) => {
      const { note, text } = seen;
      const { to } = seen.chooseItem();
      const word = turn.newWord();
      seen.say(`${visitor.name} ${seen.describe({ from: to, to, insert: ` ${word}` })}`);
      const written = unlessSilent(turn, visitor.writeAt(note, text, to, ` ${word}`)).then((isAccepted) => {
        if (!isAccepted) throw new Skip();
      });
      // Without write access, the word is left out of the ledger, so it counts as invented if it ever appears.
      if (access !== 'write') return await written;
      seen.changesTo(seen.after({ from: to, to, insert: ` ${word}` }), written);
      turn.ledger.items.get(word)!.isByVisitor = true;
    })(turn);
  },
  async visitorSearch(turn) {
    const { visitor } = chooseLink(turn);
    turn.say(visitor.name);
    await unlessSilent(turn, visitor.call('search', { text: 'z' }));
  },
  async endOrExtendLink(turn) {
    const link = chooseLink(turn);
    const method = turn.random.pick(['visits.end', 'visits.extend'] as const);
    turn.say(`${method} ${link.visitor.name}`);
    await turn.call(method, { visit: link.visit });
    if (method === 'visits.end') link.itemsAtEnd ??= new Set(turn.ledger.items.keys());
  },
} satisfies Actions;

function openLinks({ ledger }: Turn): VisitorLink[] {
  return ledger.links.filter(({ itemsAtEnd }) => itemsAtEnd === undefined);
}

/** Picks an open link, and hands the step to its host. */
function chooseLink(turn: Turn): VisitorLink {
  const link = turn.choose(openLinks(turn), ({ visitor }) => visitor.name);
  turn.passTo((laptop) => laptop === link.host);
  return link;
}

/** Skips the step on a timeout, because a host that has crashed or closed the connection never responds. */
function unlessSilent<Result>({ world }: Turn, answer: Promise<Result>): Promise<Result> {
  return Promise.race([answer, world.time.delay(patienceMs).then(() => Promise.reject(new Skip()))]);
}
