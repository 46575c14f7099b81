import type { Plugin } from 'vite'
import { virtualModule } from './virtual-module.ts'

const ACCESSORS = 'getFeatureDefinitions, setFeatureDefinitions'
const REGISTRY = `export let featureDefinitions = {}
export const getFeatureDefinitions = () => featureDefinitions
export const setFeatureDefinitions = (next) => { featureDefinitions = next }`
const DECLARATIONS = /^let featureDefinitions = [^]*?return featureDefinitions;\n\}/m

/**
 * Moves framer-motion's registry of features into a module of its own. It shares a file with the renderer, so
 * `LazyMotion` would load the renderer at the start.
 */
export const motionRegistry = (): Plugin => ({
  name: 'netsplit:motion-registry',
  apply: 'build',
  ...virtualModule('motion-registry', () => REGISTRY),
  transform: {
    filter: { id: /motion-dom\/.*\/VisualElement\.mjs$/ },
    handler(code) {
      if (!DECLARATIONS.test(code)) this.error('framer-motion has moved its registry; adapt or delete this plugin')
      const imports = `import { featureDefinitions, ${ACCESSORS} } from 'virtual:motion-registry';`
      // Every line stays, so the source map stays valid.
      return { code: code.replace(DECLARATIONS, (lines) => imports + lines.replaceAll(/.+/g, '')), map: null }
    },
  },
})
