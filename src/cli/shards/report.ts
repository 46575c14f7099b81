import { createHash } from 'node:crypto'
import { readFile, stat } from 'node:fs/promises'
import { jsonIn } from '../../base/formats/json.ts'
import { ENGINE_VERSION } from '../../kernel/version.ts'
import { BadInput } from '../bad-input.ts'
import { packageVersion, writeOutput } from '../files.ts'
import type { Shard } from './shard.ts'

/** One shard's result, as `--report` writes it. */
export interface ShardReport<Data = unknown> {
  command: string
  /** A digest of all that decides the work, such as files, seeds and lab versions. Equal in all shards of one job. */
  job: string
  shard: Shard
  /** False after Ctrl-C. */
  isFinished: boolean
  data: Data
}

interface ReportFile extends ShardReport {
  netsplitReport: number
  version: string
}

const FORMAT = 1
const MAX_BYTES = 500e6

export const digestOf = (value: unknown): string => createHash('sha256').update(JSON.stringify(value)).digest('hex')

export const ownVersion = (): string => `${packageVersion()}, engine ${ENGINE_VERSION}`

export async function writeShardReport(path: string, report: ShardReport): Promise<void> {
  const content: ReportFile = { netsplitReport: FORMAT, version: ownVersion(), ...report }
  await writeOutput(path, '--report', `${JSON.stringify({ ...content, digest: digestOf(content) })}\n`)
}

/** The digest shows that the file is as it was written, so its fields need no further checks. */
export async function readShardReport(path: string): Promise<ReportFile> {
  if ((await stat(path)).size > MAX_BYTES)
    throw new BadInput(`${path}: expected a report of at most ${MAX_BYTES / 1e6} MB; use more shards`)
  const text = await readFile(path, 'utf8')
  if (!text.includes('"netsplitReport"'))
    throw new BadInput(`${path}: expected a file that --report wrote, found other JSON; move it out of the folder`)
  const { digest, ...content } = (jsonIn(text) ?? {}) as Partial<ReportFile> & { digest?: string }
  if (digest !== digestOf(content))
    throw new BadInput(`${path}: the report is damaged or incomplete; run its shard again`)
  return content as ReportFile
}
