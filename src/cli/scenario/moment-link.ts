import { MAX_LINK, writeLink } from '../../files/saved-runs/link.ts'
import { BadInput } from '../bad-input.ts'
import type { Given } from '../command-list.ts'
import { fileOf, KINDS, nameOf, openFile, readInstant, readSeed, scenarioIn, tellNotes } from '../files.ts'
import { linkAt, pageId } from '../replay.ts'
import { readSaved } from '../verify.ts'

export type MomentOptions = Given<'seed' | 'at'>

/** The URL fragment that opens a saved run at its moment, or a scenario at `--at`. */
export async function momentLink(given: string, options: MomentOptions): Promise<string> {
  const link = await linkOf(fileOf(given), options)
  if (link.length > MAX_LINK)
    throw new BadInput(`${nameOf(given)}: the run is too long for an address; drop the file on the page instead`)
  return link
}

async function linkOf(file: string, { seed, at }: MomentOptions): Promise<string> {
  const opened = await openFile(file)
  if (opened.type === 'run') {
    if (seed !== undefined || at !== undefined)
      throw new BadInput(`${seed === undefined ? '--at' : '--seed'}: expected a scenario, found a saved run`)
    const { lab, shared, besideLab } = await readSaved(opened.data, nameOf(file))
    return `#${writeLink(lab, shared, besideLab === lab ? null : besideLab)}`
  }
  if (opened.type !== 'scenario')
    throw new BadInput(`${nameOf(file)}: expected a saved run or a scenario, found ${KINDS[opened.type]}`)
  const instant = readInstant(at, '--at') ?? 0
  const read = await scenarioIn(opened.text, file, seed === undefined ? {} : { seed: readSeed(seed, '--seed') })
  if (instant > read.scenario.until)
    throw new BadInput(`--at: expected a time up to the scenario’s end (${read.scenario.source?.until}), found “${at}”`)
  tellNotes(file, read)
  return linkAt(read.lab, read.scenario, pageId(file) ?? '', instant)
}
