import type { Plugin } from 'vite';

/** KaTeX lists each font in two older formats as well, which no supported browser would load. */
export function woff2Only(): Plugin {
  return {
    name: 'woff2-only',
    enforce: 'pre',
    transform: {
      filter: { id: '**/katex/dist/katex.css' },
      handler: (css) => ({ code: css.replace(/(format\("woff2"\)),[^;]*/g, '$1'), map: null }),
    },
  };
}
