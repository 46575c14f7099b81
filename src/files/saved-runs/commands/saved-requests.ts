import type { AnyLab } from '../../../features/definition/definition.ts'
import type { Moment } from '../../../features/run/moment.ts'
import type { SharedRun } from '../shared-run.ts'
import { type BadRequest, badRequests, type PlayedRun } from './bad-requests.ts'
import { isUnknownType } from './request-problem.ts'

/** One of the runs in a file or a link. */
interface SavedRun {
  /** The start of its fields' paths. */
  path: string
  lab: AnyLab
  run: PlayedRun
  /** How many of its first commands are those of the run on screen. */
  shares: number
  /** The fingerprint that it states, if any. */
  end?: { moment: Moment; fingerprint: string | null }
}

/** Why a request in one of the runs of a file or a link is refused, or null. */
export async function savedRequestProblem(lab: AnyLab, besideLab: AnyLab, shared: SharedRun): Promise<string | null> {
  for (const saved of runsIn(lab, besideLab, shared)) {
    const bad = badRequests(saved.lab, saved.run).filter(({ index }) => index >= saved.shares)
    const isWritten = ({ index }: BadRequest) =>
      saved.run === shared.run && shared.fingerprint === null && saved.run.commands[index]?.within === undefined
    const refused = bad.find(isWritten) ?? (await firstRefused(saved, bad))
    if (refused !== undefined) return `${saved.path}commands[${refused.index - saved.shares}].command${refused.problem}`
  }
  return null
}

/** A request that may be recorded stays if the lab survives it. One of an unknown type also needs the fingerprint's proof. */
async function firstRefused({ lab, run, end }: SavedRun, bad: readonly BadRequest[]): Promise<BadRequest | undefined> {
  const last = bad.at(-1)
  // A user's program must not run here, and its lab reports what it throws.
  if (last === undefined || lab.withPrograms !== undefined) return undefined
  const { provenCommands, survives } = await import('./trial-replay.ts')
  const unknown = bad.filter(({ problem }) => isUnknownType(problem))
  if (!survives(lab, run, last.index)) return unknown[0] ?? bad[0]
  const proven = unknown.length > 0 && end?.fingerprint ? provenCommands(lab, run, end.moment, end.fingerprint) : 0
  return unknown.find(({ index }) => index >= proven)
}

function runsIn(lab: AnyLab, besideLab: AnyLab, shared: SharedRun): SavedRun[] {
  const { run: shown, futures, beside, plan } = shared
  const other = (path: string, run: PlayedRun): SavedRun => {
    const shares = run.commands.findLastIndex((one, i) => one === shown.commands[i]) + 1
    return { path, lab, run, shares }
  }
  return [
    { path: '', lab, run: shown, shares: 0, end: shared },
    ...futures.branches.map(({ commands }, i) => other(`branches[${i}].`, { ...shown, commands })),
    ...(beside === undefined ? [] : [{ ...other('beside.', beside.run), lab: besideLab, end: beside }]),
    ...(plan?.scene?.stills ?? []).flatMap((still, i) =>
      still.other === undefined ? [] : other(`scenario.stills[${i}].other.`, still.other.run),
    ),
  ]
}
