import { openableUrlAt } from '../markdown/addresses.ts';

/** Word cannot open longer URLs. */
const longestAddress = 2_000;

/**
 * Returns null if the URL is unsafe to open. Word reads a link as the field `HYPERLINK "address"`, in which a quote or
 * backslash would start a switch, so these are percent-encoded along with all other invalid characters.
 */
export function webTarget(written: string): { readonly address: string } | null {
  const complete = openableUrlAt(written);
  if (complete === null) return null;
  try {
    const address = new URL(complete).href.replace(/["\\<>^`{|} ]|%(?![\da-f]{2})/gi, (sign) => encodeURI(sign));
    return address.length > longestAddress ? null : { address };
  } catch {
    return null; // not a valid URL
  }
}
