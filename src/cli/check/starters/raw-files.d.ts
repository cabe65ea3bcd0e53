/** The bundler imports these files as strings. */
declare module '*?raw' {
  const text: string;
  export default text;
}
