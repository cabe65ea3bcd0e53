import { decodeCommand, encodeCommand } from '../../../src/replica/raft/command-codec.ts';
import type { Command } from '../../../src/notes/types.ts';
import { flushPromises, TestMember, TestWindow } from './app-parts.ts';
import type { LoggedCommand, World } from './app-parts.ts';
import { note } from './commands.ts';
import type { Random } from './random.ts';

/**
 * Simulates several people writing in one note. Windows, members and the log run the app's real code, with no screens,
 * disks or network. Each step is chosen at random, and no time passes.
 */
export class AppSimulation implements World {
  readonly random: Random;
  readonly log: LoggedCommand[];
  readonly members: readonly TestMember[];
  readonly people: readonly Person[];
  /**
   * Whether a member crashed while two people were writing in its windows. Known bug: each window then diffs texts to
   * find its version, and can mistake the other window's change for its own. In 1 in 4,000 runs, this splits a word or
   * duplicates a tick.
   */
  hasCrashedWithTwoWindows = false;
  /** Proposals that are not in the log yet. */
  #proposals: LoggedCommand[] = [];

  /** @param sharing the number of people who write on the first laptop, each in a separate window */
  constructor(random: Random, text: string, agendas: readonly (readonly Task[])[], sharing: number) {
    this.random = random;
    this.log = [
      { command: { type: 'create-note', note, title: 'List' }, member: 'setup' },
      {
        command: {
          type: 'edit-note',
          note,
          base: 0,
          sequence: 1,
          changes: [[0, ...text.split('\n')]],
        },
        member: 'setup',
      },
    ];
    this.members = agendas.slice(sharing - 1).map((_, i) => new TestMember(this, `M${i}`));
    this.people = agendas.map((agenda, i) => new Person(this.members[Math.max(0, i - sharing + 1)]!, `P${i}`, agenda));
  }

  propose(command: Command, member: string): void {
    const decoded = decodeCommand(encodeCommand(command)) as Command;
    this.#proposals.push({ command: decoded, member });
    // Simulate a lost acknowledgement, which makes the member resend the command.
    if (this.random.chance(0.1)) this.#proposals.push({ command: decoded, member });
  }

  /** Runs until all people have finished and all messages are delivered. */
  async write(): Promise<void> {
    while (this.people.some((person) => !person.isDone)) {
      this.#step();
      await flushPromises();
    }
    for (let quiet = 0; quiet < 3; quiet += 1) {
      for (const each of [...this.people, ...this.members]) if (each.takeSome()) quiet = 0;
      if (this.#proposals.length > 0) quiet = 0;
      this.log.push(...this.#proposals.splice(0));
      await flushPromises();
    }
    for (const person of this.people) person.session.close();
    for (const member of this.members) member.noteSync.stop();
  }

  #step(): void {
    const { random } = this;
    const dice = random.next();
    const person = random.pick(this.people);
    const member = random.pick(this.members);
    if (dice < 0.3) person.write();
    else if (dice < 0.5) person.toMember.takeOne();
    else if (dice < 0.7) person.toWindow.takeOne();
    else if (dice < 0.8) member.disk.takeOne();
    else if (dice < 0.9) this.log.push(...this.#proposals.splice(random.below(this.#proposals.length), 1));
    else if (dice < 0.995) member.applyNext();
    else {
      if (member.windows.length > 1) this.hasCrashedWithTwoWindows = true;
      member.restart();
    }
  }
}

/** `word` types keys at the end of a line (or of the text, for line -1). `tick` clicks a task's checkbox. */
export type Task =
  | { readonly type: 'word'; readonly line: number; readonly keys: readonly string[] }
  | { readonly type: 'tick'; readonly task: string };

/** One person with one window. */
export class Person extends TestWindow {
  readonly #agenda: Task[];
  #keys: string[] = [];

  constructor(member: TestMember, clientId: string, agenda: readonly Task[]) {
    super(member, clientId);
    this.#agenda = [...agenda];
  }

  get isDone(): boolean {
    return this.#agenda.length === 0 && this.#keys.length === 0;
  }

  /** Presses the next key or clicks a box. */
  write(): void {
    if (this.session.text === null) return;
    const key = this.#keys.shift();
    if (key !== undefined) return this.dispatch(this.state.replaceSelection(key));
    const task = this.#agenda.shift();
    if (task?.type === 'word') {
      const { doc } = this.state;
      this.dispatch({ selection: { anchor: task.line === -1 ? doc.length : doc.line(task.line).to } });
      this.#keys = [...task.keys];
    } else if (task?.type === 'tick') {
      const from = this.text.indexOf(`[ ] ${task.task}`) + 1;
      if (from > 0) this.dispatch({ changes: { from, to: from + 1, insert: 'x' } });
    }
  }
}
