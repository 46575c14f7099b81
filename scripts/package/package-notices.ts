import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { normalizePath } from 'vite'

const RULE = `\n${'='.repeat(78)}\n\n`
/** Stylesheets bring these in, so they are no modules. */
const FONTS = ['@fontsource-variable/inter', '@fontsource/fraunces', '@fontsource/ibm-plex-mono']
/** Packages whose published file already contains other packages. */
const CONTAINS: Readonly<Record<string, string[]>> = { jszip: ['immediate', 'lie', 'pako', 'setimmediate'] }

/** Concatenates the licences of the packages that these modules belong to. Throws if a package has none. */
export function notices(modules: readonly string[]): string {
  return [...new Set(modules.flatMap(packageFoldersOf))].toSorted().map(noticeOf).join(RULE)
}

/** The page's licence followed by those of its dependencies. MIT and OFL require them in every copy. */
export function pageNotices(root: string, modules: readonly string[]): string {
  const fonts = FONTS.map((name) => join(root, 'node_modules', name, 'package.json'))
  return `Netsplit\n\n${readFileSync(join(root, 'LICENSE'), 'utf8')}${RULE}${notices([...modules, ...fonts])}`
}

function packageFoldersOf(module: string): string[] {
  const [, parent, name] = /(.*\/node_modules\/)((?:@[^/]+\/)?[^/]+)\//.exec(normalizePath(module)) ?? []
  return name === undefined || module.startsWith('\0')
    ? []
    : [name, ...(CONTAINS[name] ?? [])].map((one) => parent + one)
}

/** Says where the source is, as the Mozilla Public License requires (§3.2). */
function noticeOf(folder: string): string {
  const read = (file: string): string => readFileSync(join(folder, file), 'utf8').trim()
  const { name, version, repository } = JSON.parse(read('package.json')) as Manifest
  const licence = readdirSync(folder).find((file) => /^licen[cs]e(\.\w+)?$/i.test(file))
  if (licence === undefined) throw new Error(`${name}: expected a licence, found none`)
  const source = (typeof repository === 'string' ? repository : repository?.url)
    ?.replace(/^git\+/, '')
    .replace(/^(github:)?(?=[\w-]+\/)/, 'https://github.com/')
  return `${name} ${version}\n${source === undefined ? '' : `Source code: ${source}\n`}\n${read(licence)}\n`
}

interface Manifest {
  name: string
  version: string
  repository?: string | { url: string }
}
