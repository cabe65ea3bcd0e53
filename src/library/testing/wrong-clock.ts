/** Runs synchronous code with `Date` set to another time. No other code can run meanwhile, so none notices. */
export function withClockAt<Value>(nowMs: number, run: () => Value): Value {
  const real = Date;
  globalThis.Date = new Proxy(real, {
    get: (target, key): unknown => (key === 'now' ? () => nowMs : Reflect.get(target, key)),
    construct: (target, args: unknown[], subclass): object =>
      Reflect.construct(target, args.length === 0 ? [nowMs] : args, subclass) as object,
  });
  try {
    return run();
  } finally {
    globalThis.Date = real;
  }
}
