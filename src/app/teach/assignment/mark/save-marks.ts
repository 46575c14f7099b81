import { marksCsv, type Row } from '../../../../assignments/marks.ts'
import { fileName, save } from '../../../frame/controls/save.ts'
import { useMarking } from './mark-state.ts'

/** The rows that the last CSV holds. */
let savedRows: ReadonlyMap<number, Row> | null = null

// The table ends with this tab, and the page cannot know beforehand whether it is closed or reloaded.
addEventListener('beforeunload', (event) => {
  const { rows } = useMarking.getState()
  if (rows.size > 0 && rows !== savedRows) event.preventDefault()
})

export function saveCsv(): void {
  const { plan, rows, title } = useMarking.getState()
  if (plan === null) return
  savedRows = rows
  const students = plan.students.flatMap((_, place) => rows.get(place) ?? [])
  save(fileName([title, 'marks'], 'csv'), new Blob([marksCsv({ ...plan, students })], { type: 'text/csv' }))
}

/** Saves the feedback page of one student, or a zip with those of all. */
export async function saveFeedback(only?: number): Promise<void> {
  const { plan, rows, title } = useMarking.getState()
  if (plan === null) return
  const { feedbackHtml, feedbackNames } = await import('../../../../assignments/feedback.ts')
  const names = feedbackNames(plan.students)
  const pages = {} as Record<string, string>
  for (const [place, name] of names.entries()) {
    const row = rows.get(place)
    if (row === undefined || row.isUnreadable || place !== (only ?? place)) continue
    pages[name] = await feedbackHtml(title, plan.tasks, row)
    if (place === only) return save(name, new Blob([pages[name]], { type: 'text/html' }))
    // A large class must not freeze the page.
    await new Promise((resolve) => setTimeout(resolve))
  }
  const { zipOf } = await import('../../../../base/formats/zip.ts')
  save(fileName([title, 'feedback'], 'zip'), new Blob([await zipOf(pages)], { type: 'application/zip' }))
}
