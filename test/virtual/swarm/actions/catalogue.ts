/** Tasks, mentions, tags and registers. */
import { Skip } from '../model/world.ts';
import { noteAction } from './seen-note.ts';
import type { Actions } from './turn.ts';

const mentioned = ['@Ana', '@Bo'];
const privateTags = ['home', 'trip'];

export const tasks = {
  addTask: noteAction((seen, turn) => seen.addItem(`[ ] ${turn.newWord()} ${turn.random.pick(mentioned)}`)),
  tick: noteAction(async (seen, turn) => {
    const { note } = seen;
    const { task, text } = turn.choose((await turn.call('tasks.list', { note })).tasks, (line) => line.text);
    const [item] = turn.ledger.itemsOf(text);
    if (item === undefined) throw new Skip();
    seen.say(text);
    turn.ledger.touches(turn.laptop, text);
    item.tick = seen.changesTo(seen.text, turn.call('tasks.tick', { note, task }));
  }),
} satisfies Actions;

export const inbox = {
  mention: noteAction((seen, turn) => seen.addItem(`${turn.newWord()} ${turn.random.pick(mentioned)}`)),
  async markDone(turn) {
    const { mentions } = await turn.call('inbox.list', {});
    const { note, mention, text } = turn.choose(
      mentions.lines.filter(({ closed }) => !closed),
      (line) => line.text,
    );
    turn.say(text);
    turn.ledger.doneMentions.push({
      attempt: turn.attempt(turn.call('inbox.setDone', { note, mention }), note),
      mention,
    });
    await turn.call('inbox.see', {});
  },
} satisfies Actions;

export const tags = {
  writeTag: noteAction((seen, turn) => seen.addItem(`${turn.newWord()} #${turn.random.pick(privateTags)}`)),
  async retag(turn) {
    const [tag, to] = (turn.random.chance(0.5) ? privateTags : privateTags.toReversed()) as [string, string];
    const method = turn.random.pick(['tags.rename', 'tags.move', 'tags.remove'] as const);
    const notes = [...(await turn.call('tags.notes', { tag })).notes];
    if (notes.length === 0) throw new Skip();
    turn.say(`${method} ${tag}`);
    for (const note of notes) {
      const { text } = await turn.call('notes.read', { note, local: true });
      for (const line of text.split('\n')) if (line.includes(`#${tag}`)) turn.ledger.touches(turn.laptop, line);
    }
    const params = { 'tags.rename': { tag, to }, 'tags.move': { tag, to, notes }, 'tags.remove': { tag } };
    if (method === 'tags.move') turn.mayEdit(notes);
    const { change } = await turn.call(method, params[method]);
    if (turn.random.chance(0.6)) return;
    await turn.world.time.delay(turn.random.below(2_000));
    turn.say('undo');
    if (method === 'tags.move') turn.mayEdit(notes);
    await turn.call('tags.undo', { change });
  },
} satisfies Actions;

export const registers = {
  /** The counter's value is its length in bytes. */
  async increment(turn) {
    const { value: expected } = await turn.call('registers.get', { name: 'counter' });
    const value = Buffer.alloc(Buffer.byteLength(expected ?? '', 'base64') + 1).toString('base64');
    turn.say();
    const incremented = turn
      .call('registers.compareAndSet', { name: 'counter', expected, value })
      .then(({ swapped }) => {
        if (!swapped) throw new Skip();
      });
    turn.ledger.increments.push(turn.attempt(incremented));
    await turn.call('registers.set', { name: 'latest', value });
  },
} satisfies Actions;
