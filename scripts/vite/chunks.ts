import { createHash } from 'node:crypto'
import type { ResolveModulePreloadDependenciesFn, Rolldown } from 'vite'

/** The modules that load before a lab's first command: the page, the worker, and a lab's engine and view. */
const START = /src\/(app\/main|engine\/worker|labs\/[^/]+\/(?:lab|view\/index))\.tsx?$/
const NEEDS_DOCUMENT = /src\/(app|ui|embed|labs\/[^/]+\/view)\/|virtual:/
const RARE_PART =
  /(Dialog|Panel|Page|Editor|Maker|Report|Share|Bytes|Calculators|Menu|Present|Guide|Practice|Server|CompareView|ToolStage|Timeline)-/
const SCENARIO = /src\/(?:labs|comparisons)\/([^/]+)\/scenarios\//

/**
 * Opening a lab loads `engine` and `page`, which all labs share, the lab's own two files, and the parts of the kit and of
 * `src/ui` that it uses. The page and the worker both import `engine` and the lab's engine, which are fetched once. Rolldown splits
 * the rest.
 */
export const chunks: Rolldown.CodeSplittingGroup[] = [
  { name: startChunk, debugName: 'start', test: /\/src\/|node_modules|^\0v/, includeDependenciesRecursively: false },
  // Nearly every visit loads these soon after its start. Each takes along what it imports, unless a group above has it.
  { name: 'free-play', test: /src\/contract\/situation\// },
  { name: 'commands', test: /\/(saved-runs\/new-command|sites\/named-command|files\/scenario\/(course|limits))\.ts$/ },
  { name: 'scenario-reader', test: /src\/files\/scenario\/scenario\.ts$/ },
  // Hundreds of small files would make the page drop frames while its offline copy is stored.
  { name: (file) => `${SCENARIO.exec(file)?.[1]}-scenarios`, debugName: 'scenarios', test: SCENARIO },
  { name: 'manual-labs', test: /src\/labs\/[^/]+\/\w+\.md\?raw$/ },
]

/** GitHub Pages, when it publishes a branch, drops files whose names start with an underscore. */
export const chunkFileNames = ({ name }: Rolldown.PreRenderedChunk): string =>
  `assets/${name.replace(/^[\W_]+/, '').replaceAll(/[^\w.-]/g, '_')}-[hash].js`

function startChunk(file: string, context: Rolldown.ChunkingContext): string | null {
  const starts = startsImporting(file, context)
  if (starts.length === 0 || file.endsWith('src/engine/worker.ts')) return null
  const library = /.*node_modules\/(?:@[^/]+\/)?([^/]+)/.exec(file)?.[1]
  // Their indexes import every feature. Rolldown sees which are used at the start, and leaves the rest to load lazily.
  if (library !== undefined && /motion|^d3/.test(library)) return null
  if (library !== undefined) return /^(react|scheduler|zustand)/.test(library) ? 'react' : library
  // Raft starts with the codecs, but other labs must be able to load them without Raft.
  if (file.includes('src/wire/')) return 'wire'
  // Decided by folder, because a worker's lazy parts import some modules that only the page starts with.
  const isEngine = !NEEDS_DOCUMENT.test(file)
  const users = [...new Set(starts.map((start) => /^labs\/([^/]+)/.exec(start)?.[1] ?? 'all'))].toSorted()
  if (users.includes('all')) return isEngine ? 'engine' : 'page'
  // A shared part stays out of the lab's own files, or else a lab that loads the part later would load both labs.
  if (users.length === 1 && file.includes('src/labs/')) return isEngine ? `${users[0]}` : `${users[0]}-view`
  // One file for each set of labs, so that no lab loads a stage or a checker that it does not use.
  return `${isEngine ? 'kit' : 'ui'}-${createHash('sha256').update(users.join()).digest('hex').slice(0, 4)}`
}

/** The start modules that import a file statically, directly or not. */
function startsImporting(file: string, context: Rolldown.ChunkingContext): string[] {
  const importers = new Set([file])
  for (const one of importers) for (const next of context.getModuleInfo(one)?.importers ?? []) importers.add(next)
  return [...importers].flatMap((one) => START.exec(one)?.[1] ?? [])
}

/**
 * The files to fetch in parallel with a lazy part. Preloading needs a document, so it is limited to imports by or of
 * the page's code: the engine's code also runs in workers. Dialogs and panels go without, because the lists are part of
 * every first load.
 */
export const preloadedFiles: ResolveModulePreloadDependenciesFn = (part, files, { hostId, hostType }) =>
  hostType === 'html' || (!RARE_PART.test(part) && [hostId, ...files].some((file) => /\/page-|\.css$/.test(file)))
    ? files
    : []
