import { create } from 'zustand'
import { actions } from '../actions.ts'

export type TeacherTab = 'course' | 'set' | 'mark'

export const useTeacherTab = create<{ tab: TeacherTab }>()(() => ({ tab: 'set' }))

/** Opens the teacher's page for building a course, or for setting or marking an assignment. */
export function openAssignments(tab: TeacherTab): void {
  useTeacherTab.setState({ tab })
  actions.pause()
  actions.endWelcome()
  actions.openDialog('teacher')
}

/** The session storage has the assignment that is open in this tab. */
export const TAB_KEY = 'assignment'
