import type { ComponentProps } from 'react'
import { useStore } from '../../core/store.ts'
import { labTitle } from '../../frame/catalogue/entries.ts'
import { Sheet } from '../../frame/catalogue/Sheet.tsx'
import { Logo } from '../../frame/controls/Logo.tsx'
import './course-page.css'

/** The window and header of the course page, for our course or a teacher's. */
export function CourseFrame({ children, ...props }: ComponentProps<typeof Sheet>) {
  const lab = useStore((s) => s.lab?.engine.id)
  const isComparing = useStore((s) => s.mode.type === 'comparison')
  const behind = isComparing ? 'the comparison' : lab === undefined ? 'the lab' : labTitle(lab)
  return (
    <Sheet className="course-page" logo={<Logo />} exit={`Back to ${behind}`} {...props}>
      <div className="course-columns">{children}</div>
    </Sheet>
  )
}
