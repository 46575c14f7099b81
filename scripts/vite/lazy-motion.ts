import type { Plugin } from 'vite'

const HOST = /motion-dom\/dist\/es\/render\/VisualElement\.mjs$/
const REGISTRY = /let featureDefinitions = \{\};[\s\S]*?return featureDefinitions;\n\}/
const EXPORTS = 'export { VisualElement, getFeatureDefinitions, setFeatureDefinitions };'
const ID = '\0motion-registry'

/**
 * framer-motion keeps its registry of features in the same module as its renderer, so `LazyMotion` and `m` would load
 * 10 kB of the renderer at the start. This moves the registry to a module of its own.
 */
export function lazyMotion(): Plugin {
  let registry = ''
  return {
    name: 'lazy-motion',
    apply: 'build',
    resolveId: (id) => (id === ID ? ID : null),
    load: (id) =>
      id === ID ? `${registry}\nexport { featureDefinitions, getFeatureDefinitions, setFeatureDefinitions }` : null,
    transform: {
      filter: { id: HOST },
      handler(code) {
        registry = REGISTRY.exec(code)?.[0] ?? ''
        if (registry === '' || !code.includes(EXPORTS))
          this.error('motion-dom has changed: adapt or delete this plugin')
        const from = `from ${JSON.stringify(ID)};`
        // The lines keep their numbers, so the source map still fits.
        const changed = code
          .replace(registry, `import { featureDefinitions } ${from}${registry.replaceAll(/./g, '')}`)
          .replace(EXPORTS, `export { VisualElement }; export { getFeatureDefinitions, setFeatureDefinitions } ${from}`)
        return { code: changed, map: null }
      },
    },
  }
}
