import { onTestFinished } from 'vitest';
import type { Method, Params, Results, VisitAccess } from '../../../src/api/contract.ts';
import type { Laptop } from '../support/laptop.ts';
import { Office } from '../support/office.ts';
import { Reader } from './reader.ts';
import { Typist } from './typist.ts';

/** Ana shares `#work` with Mia. "Offer" has the tag, and "Salaries" does not. Bo and Chen are Ana's colleagues. */
export async function setUpSharedTag(access: VisitAccess = 'read', laptops = 3) {
  const office = await Office.open({ laptops });
  onTestFinished(() => office.close());
  const { time } = office;
  const [ana, bo, chen] = office.laptops as [Laptop, Laptop, Laptop];
  const call = <M extends Method>(laptop: Laptop, method: M, params: Params<M>): Promise<Results[M]> =>
    time.finish(laptop.call(method, params));
  const offer = await office.createNote('Tents\n\n#work', 'Offer');
  const salaries = await office.createNote('Bo earns 71,000. ', 'Salaries');
  const { visit } = await call(ana, 'visits.create', { scope: { type: 'tag', tag: 'work' }, access });
  const mia = new Reader(ana, visit);
  await time.finish(mia.connect());
  await time.pass(500);
  return {
    office,
    time,
    ana,
    bo,
    chen,
    offer,
    salaries,
    visit,
    mia,
    call,
    /** Opens the note, types at its end, and leaves the cursor there. */
    type: async (laptop: Laptop, note: string, letters: string): Promise<Typist> => {
      const typist = await time.finish(Typist.open(time, laptop, note));
      await time.finish(typist.type(letters));
      return typist;
    },
    restart: async (laptop: Laptop): Promise<void> => {
      laptop.crash();
      await time.finish(laptop.start());
      if (laptop === ana) await time.finish(mia.connect());
    },
  };
}
