import type { Assignment } from '../../../assignments/assignment.ts'
import { EarlierVersions } from '../../../ui/keep/EarlierVersions.tsx'
import type { Version } from '../../../ui/keep/kept.ts'
import { isSameJson } from '../../../ui/keep/shapes.ts'
import { allWork, type Answered, isAnswered, pathOf } from './kept-work.ts'
import { record, useWork } from './work.ts'

/** The answers that another tab or a backup has replaced. */
export function EarlierAnswers({ assignment }: { assignment: Assignment }) {
  const variantOf = ({ path }: Version) => path.at(-1) ?? ''
  const taskOf = (version: Version) =>
    assignment.tasks.find(({ key }) => isSameJson(version.path, pathOf(assignment, key, variantOf(version))))
  const titleOf = (version: Version<Answered>) => {
    const task = taskOf(version)
    return task && isAnswered(version.value)
      ? `${task.title}: ${Object.values(version.value.responses).join('; ')}`
      : null
  }
  const restore = (version: Version<Answered>) => {
    const key = taskOf(version)?.key ?? ''
    const answered = useWork.getState().tasks[key]?.answered
    const current = answered?.[variantOf(version)]
    if (current !== undefined) allWork.setAside(version.path, current)
    record(key, { answered: { ...answered, [variantOf(version)]: version.value } })
  }
  return <EarlierVersions kept={allWork} titleOf={titleOf} onRestore={restore} />
}
