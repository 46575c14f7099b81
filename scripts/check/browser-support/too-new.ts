// Finds features by their names in built code, and looks them up in MDN's data. It knows no types, so it misses options,
// and a member of an object if an older interface has one of the same name.
import { createRequire } from 'node:module'
import type { BrowserName, CompatData, Identifier } from '@mdn/browser-compat-data'
import { OLDEST } from '../../vite/browsers.ts'

const { api, css, javascript } = createRequire(import.meta.url)('@mdn/browser-compat-data') as CompatData

type Entry = readonly [name: string, feature: Identifier | undefined]

const childrenOf = (parent: Identifier | undefined): Entry[] =>
  Object.entries(parent ?? {}).filter(([name]) => name !== '__compat') as Entry[]

const descendantsOf = (parent: Identifier | undefined): Entry[] =>
  childrenOf(parent).flatMap((child) => [child, ...descendantsOf(child[1])])

/** The oldest browsers that lack a feature, or have only a part of it. The build adds prefixes to CSS. */
function lacking([, feature]: Entry, takesPrefix: boolean): string[] {
  return Object.entries(OLDEST).flatMap(([browser, version]) => {
    const support = feature?.['__compat']?.support[browser as BrowserName]
    if (support === undefined) return []
    const isReached = (since: unknown) => Number.parseFloat(String(since).replace('≤', '')) <= version
    const has = [support]
      .flat()
      .filter((one) => !one.flags && (takesPrefix || !(one.prefix ?? one.alternative_name)))
      .filter((one) => !one.partial_implementation)
      .some((one) => isReached(one.version_added) && !isReached(one.version_removed))
    return has ? [] : [`${browser} ${version}`]
  })
}

/** The names that are too new in each of their meanings, with the browsers that lack them. */
function tooNew(entries: readonly Entry[], takesPrefix = false): Map<string, string[]> {
  const judged = entries.map((entry) => [entry[0], lacking(entry, takesPrefix)] as const)
  const supported = new Set(judged.flatMap(([name, browsers]) => (browsers.length === 0 ? [name] : [])))
  return new Map(judged.filter(([name]) => !supported.has(name)))
}

const renamed = (entries: readonly Entry[], write: (name: string) => string): Entry[] =>
  entries.map(([name, feature]) => [write(name), feature])

const properties = childrenOf(css['properties'])
const declarations = [
  ...renamed(properties, (name) => `${name}:`),
  ...properties.flatMap(([name, one]) => renamed(childrenOf(one), (value) => `${name}:${value}`)),
]
const functions = descendantsOf(css['types']).flatMap(([name, one]): Entry[] => [
  [`${name}(`, one],
  [`${name}(from`, one?.['relative_syntax']],
])
const interfaces = [...childrenOf(api), ...childrenOf(javascript['builtins'])]
const INSTANCES = new Set(['Document', 'Navigator', 'Window', 'Performance', 'Crypto', 'Screen', 'History'])

const IN_STYLES = tooNew(
  [
    ...declarations,
    ...functions,
    ...renamed(childrenOf(css['selectors']), (name) => `:${name}`),
    ...renamed(childrenOf(css['at-rules']), (name) => `@${name}`),
    ...renamed(childrenOf(css['at-rules']?.['media']), (name) => `(${name}`),
    ...childrenOf(css['types']?.['length']),
  ],
  true,
)

const IN_SCRIPTS = tooNew([
  // A single word, such as `zoom:` or `round(`, is more likely the script's own.
  ...functions.filter(([name]) => /-|\(from/.test(name)),
  ...renamed(
    declarations.filter(([name]) => /^\w+-/.test(name)),
    (name) => name.replaceAll(/-(\w)(?=.*:)/g, (_, letter: string) => letter.toUpperCase()),
  ),
  // The part that iOS lacks is closing on a tap outside, which a manual popover does not use.
  ['popover:auto', api['HTMLElement']?.['popover']],
  ...interfaces,
  ...childrenOf(api['Window']).filter(([name]) => /[A-Z]/.test(name)),
  ...interfaces.flatMap(([owner, one]) => {
    const members = renamed(childrenOf(one), (name) => name.replace(/_static$/, ''))
    const calls = lacking([owner, one], false).length > 0 ? [] : renamed(members, (name) => `.${name}(`)
    const holder = INSTANCES.has(owner) ? owner.toLowerCase() : owner
    return [...renamed(members, (name) => `${holder}.${name}`), ...calls.filter(([name]) => /[A-Z]/.test(name))]
  }),
])

const CSS_NAMES = [
  /(?<=[{;])[a-z-]+:/g,
  /(?<=[{;])[a-z-]+:[a-z-]+/g,
  /[a-z-]+\((?:from\b)?/g,
  /:[a-z-]+(?=[^;{}]*\{)/g,
  /[@(][a-z-]+/g,
  /(?<=[ :(][\d.]+)[a-z]+/g,
]
const SCRIPT_NAMES = [
  /\b[a-z-]+\((?:from\b)?/g,
  /(?<=[{,])\w+:/g,
  /(?<=[{,])\w+:["'`][a-z-]+/g,
  // Shorter names are the minifier's, which may call a class `ML`.
  /(?<![\w.$])[A-Za-z]\w{3,}(?=\(|\.\w)|(?<=new )\w{4,}/g,
  /(?<![\w.$])\w{3,}\.\w+/g,
  /\.\w{4,}\(/g,
]

/** The features in minified code that a supported browser lacks, with those browsers. */
export function tooNewIn(code: string, kind: 'css' | 'js'): Map<string, string[]> {
  const [patterns, known] = kind === 'css' ? [CSS_NAMES, IN_STYLES] : [SCRIPT_NAMES, IN_SCRIPTS]
  const names = patterns.flatMap((pattern) => [...new Set(code.match(pattern))].map((one) => one.replace(/["'`]/, '')))
  return new Map(names.filter((name) => known.has(name)).map((name) => [name, known.get(name) ?? []]))
}
