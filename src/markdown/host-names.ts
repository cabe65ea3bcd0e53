/**
 * Recognises a web address that was written without `https://`. A dot alone makes no host name, because `Node.js` is a
 * title and `docs.en/` a folder, so the name must end in a known top-level domain.
 */

const bestKnown = 'com|org|net|edu|gov|io';
const generic = [
  'academy|aero|agency|app|art|asia|berlin|biz|blog|camp|cat|center|church|city|cloud|club|codes|community|company',
  'coop|design|dev|digital|earth|eco|education|email|eus|events|foundation|fun|gallery|global|google|health|host',
  'info|institute|int|international|jobs|law|life|link|live|london|ltd|media|mil|mobi|museum|network|news|ngo|nyc',
  'online|page|paris|photography|press|pro|pub|school|science|scot|services|shop|site|social|software|solutions',
  'space|store|studio|swiss|systems|team|tech|technology|tokyo|tools|top|travel|university|vip|wales|website|wiki',
  'world|xyz|zone|中国|рф',
].join('|');
const privateUse = 'internal|lan|local';
const countries = [
  'a[cdefgilmoqrstuwxz]|b[abdefghijmnorstwyz]|c[acdfghiklmnoruvwxyz]|d[ejkmoz]|e[cegrstu]|f[ijkmor]',
  'g[adefghilmnpqrstuwy]|h[kmnrtu]|i[delmnqrst]|j[emop]|k[eghimnprwyz]|l[abcikrstuvy]|m[aceghklmnopqrstuvwxyz]',
  'n[acefgilopruz]|om|p[aefghklmnrtw]|qa|r[eouw]|s[abcdegiklmnorstuvxyz]|t[cdfghjklmnortvwz]|u[agksyz]|v[aceginu]',
  'w[fs]|y[et]|z[amw]',
].join('|');
/** These countries' domains are better known as file extensions, so they only count before a path. */
const likeFiles = '(?:md|ps|py|rs|sh)(?=/)';

function addressIn(domains: string): RegExp {
  const name = String.raw`(?:[\p{L}\d-]{1,63}\.){1,8}(?:${domains})`;
  return new RegExp(String.raw`^(?:[Ww]{3}\.|(?:${name}|localhost|\d{1,3}(?:\.\d{1,3}){3})(?::\d+)?(?:[/?#]|$))`, 'u');
}

const inBestKnownDomain = addressIn(bestKnown);
const inAnyDomain = addressIn([bestKnown, generic, privateUse, countries, likeFiles].join('|'));

/** A Markdown file is more often in a folder such as `docs.de` than on the web, so its host must be unmistakable. */
export const startsWithHost = (address: string, isMarkdownFile: boolean): boolean =>
  (isMarkdownFile ? inBestKnownDomain : inAnyDomain).test(address);
