import type { Plugin } from 'vite'

const ANY_LAB = /\/(?:labs|\{labs,comparisons\})\/\*\//g

/**
 * The page finds its labs by `import.meta.glob`. This narrows those patterns to some labs, and leaves out the
 * screenshots of the course and the manual.
 */
export const onlyLabs = (labs: readonly string[]): Plugin => ({
  name: 'netsplit:only-labs',
  enforce: 'pre',
  load: { filter: { id: /\.webp\?url$/ }, handler: () => 'export default undefined' },
  transform: {
    filter: { code: 'import.meta.glob' },
    handler: (code) => ({ code: code.replaceAll(ANY_LAB, `/labs/{${labs.join(',')}}/`), map: null }),
  },
})
