/** libp2p needs `Promise.withResolvers`, which came with Chrome 119 and Safari 17.4. */
if (!('withResolvers' in Promise)) Object.assign(Promise, { withResolvers });

function withResolvers(): object {
  let resolvers = {};
  const promise = new Promise((resolve, reject) => (resolvers = { resolve, reject }));
  return { promise, ...resolvers };
}
