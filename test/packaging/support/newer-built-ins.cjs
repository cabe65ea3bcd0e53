/**
 * Gives Node.js 22 the newer built-ins that `tsconfig.json` allows, without their options and their checks of arguments.
 * Load it with `--require`, so that workers get them too.
 */
function define(target, members) {
  for (const [name, value] of Object.entries(members)) {
    Object.defineProperty(target, name, { value, configurable: true, writable: true });
  }
}

for (const { prototype } of [Map, WeakMap]) {
  define(prototype, {
    getOrInsert(key, value) {
      return this.getOrInsertComputed(key, () => value);
    },
    getOrInsertComputed(key, compute) {
      if (!this.has(key)) this.set(key, compute(key));
      return this.get(key);
    },
  });
}

define(Uint8Array, {
  fromHex: (text) => new Uint8Array(Buffer.from(text, 'hex')),
  fromBase64: (text) => new Uint8Array(Buffer.from(text, 'base64')),
});

define(Uint8Array.prototype, {
  toHex() {
    return Buffer.from(this).toString('hex');
  },
  toBase64() {
    return Buffer.from(this).toString('base64');
  },
});

define(RegExp, { escape: (text) => text.replace(/[$()*+./?[\\\]^{|}]/g, '\\$&') });

define(globalThis, {
  SuppressedError: class SuppressedError extends Error {
    constructor(error, suppressed, message) {
      super(message);
      Object.assign(this, { name: 'SuppressedError', error, suppressed });
    }
  },
});
