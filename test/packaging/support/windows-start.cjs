/**
 * Starts a program under Wine: `node.exe windows-start.cjs NODE PROGRAM …`. NODE is ignored. Shims the parts of Windows
 * that Wine lacks, and forwards the TCP port in RAFTPAD_CONTROL_PORT to the member's control socket.
 */
const fs = require('node:fs');
const net = require('node:net');
const os = require('node:os');
const { Writable } = require('node:stream');
const { format } = require('node:util');

os.release = () => '10.0.19045';
os.version = () => 'Windows 10';

// Wine's standard streams accept only synchronous writes.
for (const [name, descriptor] of Object.entries({ stdout: 1, stderr: 2 })) {
  const stream = new Writable({ write: (chunk, _encoding, done) => (fs.writeSync(descriptor, chunk), done()) });
  Object.defineProperty(process, name, { value: stream, configurable: true });
}
for (const name of ['info', 'warn', 'error']) console[name] = (...all) => fs.writeSync(2, `${format(...all)}\n`);
console.log = (...all) => {
  const line = `${format(...all)}\n`;
  const pipe = /control socket: (\\\\\S+)/.exec(line)?.[1];
  const port = process.env.RAFTPAD_CONTROL_PORT;
  if (pipe === undefined || port === undefined) return fs.writeSync(1, line);
  const server = net.createServer((client) => {
    const member = net.connect(pipe);
    client.pipe(member).pipe(client);
    for (const socket of [client, member]) {
      socket.on('error', () => undefined);
      socket.on('close', () => (client.destroy(), member.destroy()));
    }
  });
  // The test connects as soon as this line is printed.
  server.listen(Number(port), '127.0.0.1', () => fs.writeSync(1, line));
};

const [, , , program, ...args] = process.argv;
process.argv = [process.argv[0], program, ...args];
require(program);
