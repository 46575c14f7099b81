import type { Plugin } from 'vite'

const REGISTRY = 'virtual:motion-features'
const FUNCTIONS = 'getFeatureDefinitions, setFeatureDefinitions'

/**
 * framer-motion's `LazyMotion` needs only the registry of features, but that shares a module with the whole renderer.
 * In a module of its own, it leaves 8 kB to load with the features.
 */
export function lazyMotion(): Plugin {
  return {
    name: 'netsplit:lazy-motion',
    apply: 'build',
    resolveId: (id) => (id === REGISTRY ? `\0${REGISTRY}` : null),
    load: (id) =>
      id === `\0${REGISTRY}`
        ? `export let featureDefinitions = {}
export const getFeatureDefinitions = () => featureDefinitions
export const setFeatureDefinitions = (all) => { featureDefinitions = all }`
        : null,
    transform: {
      filter: { id: /motion-dom\/dist\/es\/(index|render\/VisualElement)\.mjs$/ },
      handler(code, id) {
        const [from, to] = id.endsWith('index.mjs')
          ? [
              `export { VisualElement, ${FUNCTIONS} }`,
              `export { ${FUNCTIONS} } from '${REGISTRY}'; export { VisualElement }`,
            ]
          : ['let featureDefinitions = {};', `import { featureDefinitions } from '${REGISTRY}';`]
        if (!code.includes(from)) this.error(`expected “${from}” in ${id}; adapt this plug-in to the new version`)
        return { code: code.replace(from, to).replace('featureDefinitions = definitions;', ''), map: null }
      },
    },
  }
}
