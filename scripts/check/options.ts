import { parseArgs } from 'node:util'

const QUICK = ['source', 'unit', 'journeys'] as const
/** In the order in which they run. */
const PARTS = [...QUICK, 'package', 'long', 'page'] as const
const UNSHARDED = ['source', 'package']

export type Part = (typeof PARTS)[number]

export interface Options {
  parts: Part[]
  shard: string | undefined
  isBuilt: boolean
  /** Whether the tests that CI leaves out run too. */
  isRelease: boolean
}

export function refuse(why: string): never {
  console.error(why)
  process.exit(2)
}

/** Reads the command line of `npm test`. */
export function readOptions(): Options {
  const { values } = parseArgs({
    options: {
      part: { type: 'string' },
      shard: { type: 'string' },
      all: { type: 'boolean' },
      built: { type: 'boolean' },
      release: { type: 'boolean' },
    },
  })
  const { part, shard, all, built = false, release = false } = values
  if (part !== undefined && all) refuse('expected only one of --part and --all')
  const parts = part?.split(',').map(readPart) ?? (all || release ? [...PARTS] : [...QUICK])
  if (shard !== undefined) checkShard(shard, parts)
  return { parts, shard, isBuilt: built, isRelease: release }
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
