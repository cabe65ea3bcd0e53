/** `hold-file.cjs FILE r|exclusively`: keeps a file open, and prints the PID. */
const fs = require('node:fs');

const [, , file, how] = process.argv;
/** The value of libuv's `UV_FS_O_EXLOCK` on Windows. */
const exclusive = 0x1000_0000;
fs.openSync(file, how === 'r' ? 'r' : fs.constants.O_RDWR | exclusive);
console.log(process.pid);
setInterval(() => undefined, 60_000);
