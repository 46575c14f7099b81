import type { ResolveModulePreloadDependenciesFn, Rolldown } from 'vite'
import { bundles } from './bundles.ts'

/** Of a script's name. A lab's first script names hundreds of others, and hashes do not compress. */
export const HASH_LENGTH = 7

const RARE_PART =
  /(Dialog|Panel|Page|Editor|Maker|Report|Share|Bytes|Calculators|Menu|Present|Guide|Task|Server|CompareView|ToolStage|Timeline)-/
const PLANS = /([^/]+)\/recorded\/earlier-plans\/([^/]+)\.json$/
const SCENARIO = /src\/(?:labs|comparisons)\/([^/]+)\/scenarios\//

/** A module goes to the first group that takes it. Rolldown splits the rest. */
export const chunks: Rolldown.CodeSplittingGroup[] = [
  ...bundles,
  // Hundreds of small files would make the page drop frames while its offline copy is stored.
  { name: (file) => `${SCENARIO.exec(file)?.[1]}-scenarios`, debugName: 'scenarios', test: SCENARIO },
  { name: 'manual-labs', test: /src\/labs\/[^/]+\/\w+\.md\?raw$/ },
]

export function chunkFileNames({ name, facadeModuleId }: Rolldown.PreRenderedChunk): string {
  const plans = PLANS.exec(facadeModuleId ?? '')
  // The package's command line finds these by name (`src/cli/plans.ts`).
  if (plans !== null) return `assets/plans.${plans[1]}.${plans[2]}-[hash:${HASH_LENGTH}].js`
  // GitHub Pages, when it publishes a branch, drops files whose names start with an underscore.
  return `assets/${name.replace(/^[\W_]+/, '').replaceAll(/[^\w.-]/g, '_')}-[hash:${HASH_LENGTH}].js`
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
