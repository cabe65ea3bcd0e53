/** Simulates days with visitors, and checks everything they are sent. */
import { readCommandLine } from '../../fuzz/command-line.ts';
import { playSharingDay } from './day.ts';
import { playRemarkDay } from './remark-day.ts';
import { playStrandedDay } from './stranded-day.ts';

const { seeds } = readCommandLine('1..200', {});

const totals = { failed: 0, secret: 0, sent: 0 };
for (let seed = seeds.first; seed <= seeds.last; seed++) {
  let hasFailed = false;
  for (const play of [playSharingDay, playRemarkDay, playStrandedDay]) {
    const { problems, words, trace } = await play(seed).catch((error: unknown) => ({
      problems: [String(error)],
      words: { secret: 0, sent: 0 },
      trace: [],
    }));
    if (seeds.isReplay) console.log(trace.join('\n'));
    if (problems.length > 0) console.log(`seed ${seed} fails: ${problems.slice(0, 4).join('; ')}`);
    hasFailed ||= problems.length > 0;
    totals.secret += words.secret;
    totals.sent += words.sent;
  }
  totals.failed += hasFailed ? 1 : 0;
}

const { user, system } = process.cpuUsage();
console.log(`${totals.failed} of ${seeds.count} seeds failed, in ${((user + system) / 1e6).toFixed(0)} s of CPU time.`);
console.log(`Visitors were sent ${totals.sent} words, and ${totals.secret} were secret.`);
if (totals.failed > 0) process.exitCode = 1;
