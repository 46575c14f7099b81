// What works on Linux and fails on Windows or macOS, as far as names and text show it.
import { readdirSync, readFileSync } from 'node:fs'
import { join, sep } from 'node:path'
import { expect, it } from 'vitest'

const root = join(import.meta.dirname, '../..')
const read = (path: string): string => readFileSync(join(root, path), 'utf8')

const paths = ['bench', 'docs', 'e2e', 'examples', 'public', 'real', 'scripts', 'src']
  .flatMap((folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' }).map((path) => join(folder, path)),
  )
  .map((path) => path.replaceAll(sep, '/'))
  .filter((path) => !/\/(node_modules|test-results)\//.test(path))
const texts = paths
  .filter((path) => /\.(tsx?|m?js|css|html|md|ya?ml)$/.test(path) && !path.endsWith('/portable.test.ts'))
  .map((path) => ({ path, text: read(path) }))

/** `A.tsx` and `a.ts` collide too, because the compiler writes a `.d.ts` file for each. */
function collisions(all: readonly string[]): string[] {
  const folded = all.map((path) => path.toLowerCase().replace(/\.tsx$/, '.ts')).toSorted()
  return folded.filter((path, i) => path === folded[i - 1])
}

it('no two names differ only in case', () => {
  expect(collisions(['a/Plans.tsx', 'a/plans.ts', 'a/plans.css', 'b/plans.ts'])).toEqual(['a/plans.ts'])
  expect(collisions(paths)).toEqual([])
})

it('Windows can check out every path', () => {
  const refused = /[^\w./@+ -]|[. ]$|\/(con|prn|aux|nul|com\d|lpt\d)(\.|$)/i
  expect(paths).toContain('src/app/main.tsx')
  // A whole path may have 260 characters, with the folder of the clone.
  expect(paths.filter((path) => refused.test(path) || path.length > 120)).toEqual([])
})

it('Git checks out text with LF, whatever core.autocrlf says', () => {
  expect(read('.gitattributes')).toMatch(/^\* text=auto eol=lf$/m)
})

it('the scripts of package.json also run in cmd.exe', () => {
  const { scripts } = JSON.parse(read('package.json')) as { scripts: Record<string, string> }
  expect(Object.values(scripts).filter((line) => /[$';`]|(^|&& )(\w+=|(rm|cp|mv|mkdir) )/.test(line))).toEqual([])
})

it.each([
  ['lines end with LF', /\r\n/, 'a\r\n'],
  [
    'a URL becomes a path through fileURLToPath',
    /import\.meta\.url\)\.pathname|(import|Sync|readFile)\(\w+\.pathname/,
    'import(file.pathname)',
  ],
  ['a path becomes a URL through pathToFileURL', /\b(import|goto)\((join\(|resolve\(|`file:)/, 'import(join(a, b))'],
  [
    'npm and installed tools start through tinyexec',
    /node_modules\/\.bin['/]|\b(spawn|execFile)(Sync)?\(\s*'np[mx]'/,
    "spawnSync('npm', [])",
  ],
  ['shortcuts are pressed with ControlOrMeta', /'Control\+/, "press('Control+a')"],
])('%s', (_rule, mistake, example) => {
  expect(example).toMatch(mistake)
  expect(texts.filter(({ text }) => mistake.test(text)).map(({ path }) => path)).toEqual([])
})
