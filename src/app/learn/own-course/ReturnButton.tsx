import { Button } from '../../../ui/controls/buttons.tsx'
import { Icon } from '../../../ui/icons.tsx'
import { recall } from '../../core/preferences.ts'
import { useOwnCourse } from './current.ts'
import { willOpen } from '../../core/open/pending.ts'

function lastCourse(): { title: string; link: string } | undefined {
  try {
    const { title, link } = JSON.parse(recall('course') ?? '') as Record<string, unknown>
    return typeof title === 'string' && typeof link === 'string' ? { title, link } : undefined
  } catch {
    return undefined
  }
}

/** Leads from our course to the teacher's: the one of this tab, or the one that this browser opened last. */
export function ReturnButton() {
  const course = useOwnCourse((s) => s.course)
  const last = lastCourse()
  const title = (course ?? last)?.title
  if (title === undefined) return null
  const open = async () => {
    if (course === null) await (await import('./open-course.ts')).openKept(last?.link ?? '')
    else useOwnCourse.setState({ isAside: false })
  }
  return (
    <Button className="course-return" onClick={() => willOpen(open())}>
      <Icon name="chevronLeft" />
      <span>Your course{title && `: ${title}`}</span>
    </Button>
  )
}
