import type { Micros } from '../../base/units.ts'
import type { JudgedAnswer } from '../../check/answers/judged-answer.ts'
import { hasMistake, withMistake } from '../../features/definition/config.ts'
import type { Cures } from '../../features/definition/cures.ts'
import type { AnyLab } from '../../features/definition/definition.ts'
import { actionsIn } from '../../features/what-if/actions.ts'
import type { Variation } from '../../features/what-if/model.ts'
import { lastActionAt, misfitOf, setupAt } from '../../features/what-if/variation.ts'
import type { Run } from '../../kernel/run.ts'
import type { LabTypes } from '../../kernel/types.ts'
import { withoutDecisions, withoutFaults, withoutSettings } from './omissions.ts'
import type { ModelledLab } from './twin.ts'

/** The changes to try, the most telling first. */
export function candidatesOf(
  { lab, model }: ModelledLab,
  cures: Cures<LabTypes> | undefined,
  run: Run<LabTypes>,
  wrong: JudgedAnswer | undefined,
): Variation[] {
  const valid = (by: Micros, all: readonly Variation[]) =>
    all.map((one) => ({ ...one, by })).filter((one) => misfitOf(lab, run, one) === null)
  const failedAt = wrong?.at ?? Infinity
  const { config } = setupAt(lab, run, failedAt)
  const fixes = valid(failedAt, fixesOf(lab, config))
  // A mistake that is only a bad setting comes last, because the lab has better words for it.
  const isBug = (fix: Variation) => 'mistakes' in (fix.config ?? {})
  const actions = actionsIn(run).map(({ command }) => command)
  const ownAt = (by: Micros) =>
    valid(
      by,
      (model?.variations?.(setupAt(lab, run, by), actions) ?? []).filter((one) => one !== false),
    )
  // A setting that was changed after the last action is tried both ways: in time for that action, and changed back.
  const own = [...ownAt(lastActionAt(run)), ...ownAt(Infinity)]
  const cured = ((wrong && cures?.(config, wrong)) ?? []).map((cure) => own.find((one) => isAlike(one, cure)) ?? cure)
  const changes = [
    ...fixes.filter(isBug),
    ...valid(failedAt, cured),
    ...withoutDecisions(run, model),
    ...own.filter(({ network }) => !network),
    ...fixes.filter((fix) => !isBug(fix)),
    ...withoutFaults(run, model),
    ...own.filter(({ network }) => network),
  ]
  const all = [...changes, ...withoutSettings(lab, run, changes)]
  return all.filter((variation, i) => all.findIndex((one) => isAlike(one, variation)) === i)
}

const isAlike = (a: Variation, b: Variation): boolean =>
  (a.label === b.label && !a.isRemoved === !b.isRemoved) ||
  (a.config !== undefined && JSON.stringify(a.config) === JSON.stringify(b.config))

const fixesOf = (lab: AnyLab, config: object): Variation[] =>
  lab.mistakes
    .filter((mistake) => hasMistake(lab, config, mistake))
    .map((mistake) => ({
      label: mistake.cure ?? `the mistake “${mistake.label}”`,
      isRemoved: mistake.cure === undefined,
      config: withMistake(lab, config, mistake, false),
    }))
