import { QuietButton } from '../../../ui/controls/buttons.tsx'
import { Segments } from '../../../ui/controls/Segments.tsx'
import { openManual } from '../../core/pages/open-manual.ts'
import { CourseView } from '../course/CourseView.tsx'
import { MarkView } from './mark/MarkView.tsx'
import { type TeacherTab, useTeacherTab } from '../../core/pages/open-assignments.ts'
import { SetView } from './set/SetView.tsx'
import { StoredSecrets } from './StoredSecrets.tsx'
import { Sheet } from '../../frame/catalogue/Sheet.tsx'
import { sheetElement } from '../../frame/catalogue/sheet-parts.tsx'
import { useAddress } from '../../frame/tools/use-address.ts'

const TABS: readonly { value: TeacherTab; label: string }[] = [
  { value: 'course', label: 'Course' },
  { value: 'set', label: 'Assign' },
  { value: 'mark', label: 'Mark' },
]

// The three tabs share one scrolling sheet, and each begins at its top.
useTeacherTab.subscribe(() => sheetElement()?.scrollTo(0, 0))

/** Where a teacher builds a course, sets an assignment and marks the hand-ins. */
export function TeacherPage() {
  const { tab } = useTeacherTab()
  useAddress(`assignments=${tab}`, tab)
  const tools = (
    <>
      <Segments label="Step" options={TABS} value={tab} onChange={(next) => useTeacherTab.setState({ tab: next })} />
      <QuietButton
        className="sheet-wide"
        onClick={() => openManual('TEACHING', tab === 'course' ? 'your-own-course' : 'assignments')}
      >
        Manual
      </QuietButton>
    </>
  )
  return (
    <Sheet title="Teach" tools={tools}>
      <StoredSecrets />
      {tab === 'course' ? <CourseView /> : tab === 'set' ? <SetView /> : <MarkView />}
    </Sheet>
  )
}
