/** `node raftpad-client.ts DATA_DIRECTORY edits|registers [SEED]`: writes through the control socket of a member, as a script does. */
import { ControlClient } from '../support/members/harness.ts';
import { maxInFlight, registerName, registerValue, serveLoads, type Send } from './load.ts';
import { typedText } from './typed-text.ts';

/** A busy machine should produce a slow result, not an error. */
const timeoutMs = 120_000;

serveLoads(async () => {
  const [, , dataDirectory = '', writes, seed] = process.argv;
  const member = await ControlClient.connect(dataDirectory);
  return writes === 'registers' ? setRegisters(member) : await typeLetters(member, typedText(seed));
});

/** Each slot is a person typing at the end of their own note, and waiting for each keystroke to commit. */
async function typeLetters(member: ControlClient, text: string): Promise<Send> {
  const pages = await Promise.all(
    Array.from({ length: maxInFlight }, async (_, slot) => {
      const { note } = await member.call('notes.create', { title: `Note ${slot}` });
      return { note, length: 0 };
    }),
  );
  return (slot, done) => {
    const page = pages[slot]!;
    const at = page.length++;
    const splices = [{ from: at, to: at, insert: text.charAt(at % text.length) }];
    void member.call('notes.edit', { note: page.note, splices, committed: true, timeoutMs }).then(done);
  };
}

function setRegisters(member: ControlClient): Send {
  const values: string[] = [];
  return (slot, done) => {
    const value = (values[slot] ??= registerValue(slot).toString('base64'));
    void member.call('registers.set', { name: registerName(slot), value, timeoutMs }).then(done);
  };
}
