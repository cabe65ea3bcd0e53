/** The frame of a web page that is made of notes. The app and the page of a visitor save such pages. */

/** With this start, a page can run no code and load nothing but `images`, a list of sources. */
export const pagePreamble = (images: string): string => `<!doctype html>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; font-src data:; img-src ${images}; base-uri 'none'; form-action 'none'">
`;

/** Splits a page at the addresses of its attachments, and keeps them as parts. */
export const addressInPage = /(?<=<img src="|<a href=")(attachments\/[\w.]+)/;

/** Without this attribute, a page shows only the name of a file. */
export const linkToFile = /(?<=<a) href="attachments\/[\w.]+"/g;
