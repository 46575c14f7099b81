import { parseArgs } from 'node:util'
import { changesBetween, isRevision, projectFiles, snapshot } from '../release/check/git.ts'
import { isTest } from './changes/paths.ts'
import { labsIn, select, type Selection } from './changes/select.ts'

const QUICK = ['source', 'unit', 'journeys'] as const
/** In the order in which they run. With `EXHAUSTIVE=1` they hold every deterministic test once. */
const PARTS = [...QUICK, 'package', 'long', 'page'] as const
const UNSHARDED = ['source', 'package']

export type Part = (typeof PARTS)[number]

export interface Options {
  parts: Part[]
  shard: string | undefined
  isBuilt: boolean
  isEveryLab: boolean
  /** With `--changed` or `--lab`: what they select, and the paths of all files. */
  narrowed: { selection: Selection; paths: string[] } | undefined
}

export function refuse(why: string): never {
  console.error(why)
  process.exit(2)
}

/** Reads the command line of `npm test`. */
export function readOptions(): Options {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      changed: { type: 'boolean' },
      lab: { type: 'string' },
      part: { type: 'string' },
      shard: { type: 'string' },
      full: { type: 'boolean' },
      all: { type: 'boolean' },
      built: { type: 'boolean' },
      'every-lab': { type: 'boolean' },
    },
  })
  const { changed = false, lab, part, shard, full, all, built = false } = values
  if ([part, full, all].filter((given) => given !== undefined).length > 1)
    refuse('expected only one of --part, --full and --all')
  if (changed && lab !== undefined) refuse('expected only one of --changed and --lab')
  if (positionals.length > Number(changed))
    refuse(`expected only options, and one commit after --changed, found “${positionals.at(-1)}”`)
  const usual = all ? [...PARTS] : full ? PARTS.slice(QUICK.length) : [...QUICK]
  const parts = part?.split(',').map(readPart) ?? usual
  if (shard !== undefined) checkShard(shard, parts)
  const narrowed = changed || lab !== undefined ? narrow(lab, positionals[0] ?? 'HEAD') : undefined
  return { parts, shard, isBuilt: built, isEveryLab: values['every-lab'] ?? narrowed !== undefined, narrowed }
}

function readPart(name: string): Part {
  return PARTS.find((one) => one === name) ?? refuse(`--part: expected some of ${PARTS.join(', ')}, found “${name}”`)
}

function checkShard(shard: string, parts: readonly Part[]): void {
  const [, index = 0, total = 0] = /^(\d+)\/(\d+)$/.exec(shard)?.map(Number) ?? []
  if (!(index >= 1 && index <= total)) refuse(`--shard: expected a share such as 1/3, found “${shard}”`)
  if (parts.some((name) => UNSHARDED.includes(name)))
    refuse(`--shard: expected a --part other than ${UNSHARDED.join(' and ')}`)
}

/** A lab is checked as if all its files had changed, except the slow tests, which would then count as quick. */
function narrow(lab: string | undefined, base: string): Options['narrowed'] {
  const files = projectFiles()
  const paths = [...files.keys()]
  const labs = labsIn(files)
  if (lab !== undefined && !labs.includes(lab)) refuse(`--lab: expected one of ${labs.join(', ')}, found “${lab}”`)
  if (!isRevision(base)) refuse(`--changed: expected a commit or branch, found “${base}”`)
  const changed =
    lab === undefined
      ? [...changesBetween(base, snapshot()).keys()]
      : paths.filter((path) => path.startsWith(`src/labs/${lab}/`) && !isTest(path))
  return { selection: select(changed, files), paths }
}
