// The blocks that show an algorithm of a lab's rulebook: its promises, its pseudocode and its proof.
import type { Block, Proof, Sheet } from '../../src/app/read/blocks.ts'
import type { Counterexample } from '../../src/app/read/figures/figure.ts'
import type { LabLoaders } from '../../src/features/definition/definition.ts'
import { isBad, type RunResult } from '../../src/features/outcome/result.ts'
import { algorithmsUnder, hasRule, proofOf } from '../../src/features/rules/algorithm.ts'
import { listProcedures } from '../../src/features/rules/opened-server.ts'
import { type Need, tagsOn } from '../../src/features/rules/proof.ts'
import type { StageFile } from '../../src/files/scenario/schema/steps.ts'
import { Played } from './played.ts'
import { clipOf, drawn, fileOf, merged } from './run-figures.ts'

/** @param address `LAB/ID` */
async function algorithmAt(labs: LabLoaders, address: string) {
  const [lab = '', id] = address.split('/')
  const book = await (await labs[lab]?.())?.rulebook?.load()
  const algorithm = book?.algorithms?.find((one) => one.id === id)
  if (book === undefined || algorithm === undefined) throw new Error(`there is no algorithm called ${address}`)
  return { lab, book, algorithm, steps: proofOf(algorithm) }
}

export async function promisesBlock(labs: LabLoaders, address: string): Promise<Block> {
  const { assumes, guarantees } = (await algorithmAt(labs, address)).algorithm
  return { type: 'promises', assumes, guarantees }
}

/** The pseudocode that *Rules* shows in the algorithm's own scenario. */
export async function sheetBlock(labs: LabLoaders, address: string): Promise<Sheet> {
  const { lab, book, algorithm, steps } = await algorithmAt(labs, address)
  const { config, processes } = (await clipOf(labs, await fileOf(labs, lab, algorithm.scenario))).clip.run.setup
  const inUse = algorithmsUnder(book.algorithms, config)
  const blocks = (algorithm.blocks ?? []).map(({ title, code }) => ({
    title,
    rules: [{ id: title, code, mistake: undefined }],
  }))
  const procedures = listProcedures(book, config, processes, new Set()).map(({ title, rules }) => ({
    title,
    rules: rules.filter(({ id }) => hasRule(algorithm, inUse, id)),
  }))
  let number = 0
  const parts = [...blocks, ...procedures].map(({ title, rules }) => ({
    title,
    lines: rules.flatMap(({ id, code, mistake }) => {
      const marks = tagsOn(steps, { id, mistake })
      return statementsOf(code).map((statement, i) => ({
        number: title === NOTATION ? null : ++number,
        code: statement,
        tags: i === 0 ? marks : [],
      }))
    }),
  }))
  const title = algorithm.isExact ? algorithm.title : `${algorithm.title}, in outline`
  return { type: 'pseudocode', title, parts: parts.filter(({ lines }) => lines.length > 0) }
}

/** The block with this title is prose, so its lines have no numbers. */
const NOTATION = 'Notation'

/** A line that is indented by four more spaces than its statement continues that statement. */
function statementsOf(code: string): string[] {
  const statements: string[] = []
  for (const line of code.split('\n')) {
    const last = statements.at(-1)
    const continues = last !== undefined && line.search(/\S/) >= last.search(/\S/) + 4
    statements.push(continues ? `${statements.pop()}\n${line.trim()}` : line)
  }
  return statements
}

/** @param stage The picture in which the counterexamples play. By default, each scenario's own. */
export async function proofBlock(
  labs: LabLoaders,
  address: string,
  stage?: StageFile,
): Promise<Omit<Proof, 'pictures'>> {
  const { lab, algorithm, steps } = await algorithmAt(labs, address)
  if (steps.length === 0) throw new Error(`${address}: expected its why to be a proof in steps`)
  const counterexamples: Counterexample[][] = []
  for (const { check, needs } of steps) {
    const own = []
    for (const need of needs) {
      const found = counterexample(labs, lab, need, check, stage)
      own.push(await found.catch((error: Error) => Promise.reject(new Error(`${need.scenario}: ${error.message}`))))
    }
    counterexamples.push(own)
  }
  return { type: 'proof', id: algorithm.id, steps, counterexamples }
}

/** Holds a switch to its claim: with the rule off, the step is broken; with it on, nothing is. */
async function counterexample(
  labs: LabLoaders,
  lab: string,
  need: Need,
  check?: string,
  stage?: StageFile,
): Promise<Counterexample> {
  const file = await fileOf(labs, lab, need.scenario)
  const { clip } = await clipOf(labs, file, stage)
  const off = await Played.open(labs, clip, [])
  await off.show(clip.until)
  const violation = off.side.violations.find(({ monitor }) => monitor === check)
  const allowed = need.mistake === undefined ? await harmIn(off) : undefined
  const subject = violation ? ({ type: 'event', seq: violation.seq } as const) : allowed?.subject
  if (!subject) throw new Error(`expected “${check ?? 'the outcome'}” to report with the rule off`)
  const figure = await drawn(off, subject, clip)

  const { clip: changed } = await clipOf(labs, switchedOn(file, need), stage)
  // A script waits for conditions, so with the rule on it would make other moves. Only a fault must leave the script.
  const commands = off.side.run.commands.map(({ at, command }) => ({ at, command }))
  const restored = need.fault === undefined ? { ...changed, run: { ...changed.run, commands }, script: [] } : changed
  const on = await Played.open(labs, restored, [])
  await on.show(restored.until)
  const harm = on.side.violations[0]?.text ?? (await harmIn(on))?.says
  if (harm) throw new Error(`expected nothing to break with the rule on, found: ${harm}`)
  const [damage, noDamage] = violation
    ? [`“${violation.monitor}” is broken.`, 'No property is broken.']
    : ENDINGS[allowed?.kind === 'loss' ? 'loss' : 'wrong']
  return {
    ...figure,
    clip: { ...figure.clip, ending: { isBad: true, text: damage } },
    restored: { ...restored, speed: figure.clip.speed, ending: { isBad: false, text: noDamage } },
  }
}

/** With the rule off, and on. The second denies only what the first has shown that the topic looks for. */
const ENDINGS = {
  loss: ['A write is lost.', 'No property is broken, and no write is lost.'],
  wrong: ['An answer is wrong.', 'No property is broken, and no answer is wrong.'],
} as const

/** The worst wrong answer or lost write. */
async function harmIn(played: Played): Promise<RunResult | undefined> {
  const { outcome } = await played.ask({ type: 'outcome' })
  return outcome.find((one) => isBad(one) && (one.kind === 'wrong' || one.kind === 'loss'))
}

function switchedOn(file: Record<string, unknown>, { mistake, restored, fault }: Need): Record<string, unknown> {
  if (fault !== undefined) {
    const parts = file['script'] as { do?: object | object[] }[]
    const script = parts.flatMap((part) => {
      const kept = [part.do ?? []].flat().filter((command) => !(fault in command))
      return kept.length > 0 ? { ...part, do: kept } : []
    })
    return { ...file, script }
  }
  const { mistakes = [] } = (file['setup'] ?? {}) as { mistakes?: string[] }
  if (restored === undefined && !mistakes.includes(mistake ?? ''))
    throw new Error('expected it to make the need’s mistake, or the need to have a fault or settings that are restored')
  return merged(file, { setup: { mistakes: mistakes.filter((one) => one !== mistake), config: restored ?? {} } })
}
